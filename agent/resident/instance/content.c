/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the summary of the local rows, by which the first promotion chooses a node. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

/* Rows that clients keep changing count as known while they are read again.  A database
 * that was empty does not. */
void ovnha_instance_update_content(struct resident *r)
{
    struct resident_instance *instance = r->instance;
    const struct ovnha_summary *summary = &instance->content_reader.summary;

    if (ovnha_repl_exists(ovnha_sync_record(r))) {
        ovnha_summary_reader_reset(&instance->content_reader);
        return;
    }
    const bool known =
        ovnha_instance_summarize(r, &instance->content_reader, "", NULL) == OVNHA_YES ||
        summary->populated;
    const char *content = known ? summary->content : "";

    if (known != instance->content_known || strcmp(content, instance->content) != 0) {
        instance->content_known = known;
        instance->populated = summary->populated;
        ovnha_text_copy(instance->content, sizeof instance->content, content);
        ovnha_resident_tell(r);
    }
}
