/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the CIB file, for the time when Pacemaker no longer answers. */
#include "saved_cib.h"

#include <sys/stat.h>

#include <crm_config.h>

#include "agent/base/log.h"
#include "agent/cib/managed.h"
#include "agent/cib/xml.h"

#define SAVED_CIB CRM_CONFIG_DIR "/cib.xml"

uint64_t ovnha_saved_cib_version(void)
{
    struct stat status;

    if (stat(SAVED_CIB, &status) != 0) {
        return 0;
    }
    return (uint64_t)status.st_mtim.tv_sec * 1000000000 +
           (uint64_t)status.st_mtim.tv_nsec + status.st_ino;
}

bool ovnha_saved_cib_is_unmanaged(const char *resource, const char *node)
{
    struct ovnha_err err;
    xmlDoc *doc = ovnha_xml_read(SAVED_CIB, &err);
    struct ovnha_config config;

    if (!doc) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
    ovnha_config_open(&config, xmlDocGetRootElement(doc), time(NULL));
    const bool unmanaged = !ovnha_managed_in_cib(&config, resource, node);

    ovnha_config_close(&config);
    xmlFreeDoc(doc);
    return unmanaged;
}
