/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the local rows with the digests of a switchover. */
#include "private.h"

enum ovnha_tristate ovnha_resident_holds_tails(struct resident *r,
                                               struct ovnha_summary_reader *reader,
                                               const char *barrier,
                                               const struct ovnha_tails *tails)
{
    const size_t n = ovnha_instance_settings(r)->n_dbs;
    enum ovnha_tristate holds = tails->known && tails->rows[n - 1]
                                    ? ovnha_instance_summarize(r, reader, barrier, tails)
                                    : OVNHA_NO;

    for (size_t i = 0; i < n && holds == OVNHA_YES; i++) {
        if (!ovnha_row_digest_equal(&reader->summary.digest[i], &tails->digest[i])) {
            holds = OVNHA_NO;
        }
    }
    return holds;
}
