/* SPDX-License-Identifier: Apache-2.0 */
/* Units of the distribution that would start servers of their own. */
#include "units.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/base/params.h"
#include "libovnha/base/earlier.h"
#include "libovnha/base/text_match.h"

/* It is there when systemd runs the host (sd_booted(3)). */
#define SYSTEMD_RUNS "/run/systemd/system"

#define ANSWER_MAX 16384
#define ASK_MS     5000

/* Debian's and Ubuntu's, then those of the RPM packages, whose ovn-northd starts the
 * databases, too. */
static const char *const central[] = {"ovn-central.service",
                                      "ovn-ovsdb-server-nb.service",
                                      "ovn-ovsdb-server-sb.service",
                                      "ovn-northd.service",
                                      "ovn-db@nb.service",
                                      "ovn-db@sb.service",
                                      NULL};
static const char *const interconnection[] = {"ovn-ic-db.service",
                                              "ovn-ovsdb-server-ic-nb.service",
                                              "ovn-ovsdb-server-ic-sb.service",
                                              "ovn-db@ic_nb.service",
                                              "ovn-db@ic_sb.service",
                                              NULL};

#define ASK_WORDS 24 /* systemctl's, and all units */

struct unit {
    char id[64];
    bool enabled, active;
};

static void add(char *text, size_t size, const char *gap, const char *word)
{
    const size_t used = strlen(text);

    snprintf(text + used, size - used, "%s%s", used ? gap : "", word);
}

/* "UnitFileState=enabled-runtime" is enabled, too; a masked one is not. */
static void take_property(struct unit *unit, const char *line)
{
    const char *value = strchr(line, '=');

    if (!value) {
        return;
    }
    value++;
    if (ovnha_starts_with(line, "Id=")) {
        ovnha_text_copy(unit->id, sizeof unit->id, value);
    } else if (ovnha_starts_with(line, "UnitFileState=")) {
        unit->enabled = ovnha_starts_with(value, "enabled") ||
                        strcmp(value, "generated") == 0;
    } else if (ovnha_starts_with(line, "ActiveState=")) {
        unit->active = strcmp(value, "active") == 0 || strcmp(value, "activating") == 0 ||
                       strcmp(value, "reloading") == 0;
    }
}

enum ovnha_ocf ovnha_units_judge(const char *text, struct ovnha_err *err)
{
    char *copy = strdup(text), *rest = copy;
    char names[256] = "",
         arguments[256] = ""; /* "a.service, b.service", without commas */
    struct unit unit = {.enabled = false};
    bool enabled = false;
    size_t n = 0;

    while (rest) {
        const char *line = strsep(&rest, "\n");

        take_property(&unit, line);
        if (line[0] && rest) {
            continue; /* of the same unit */
        }
        if (unit.enabled || unit.active) {
            add(names, sizeof names, ", ", unit.id);
            add(arguments, sizeof arguments, " ", unit.id);
            enabled = enabled || unit.enabled;
            n++;
        }
        memset(&unit, 0, sizeof unit);
    }
    free(copy);
    if (n == 0) {
        return OVNHA_OCF_SUCCESS;
    }
    (void)ovnha_fail(err, OVNHA_ERR_MISSING,
                     "%s %s %s OVN's databases outside the cluster: systemctl mask "
                     "--now %s",
                     names, n == 1 ? "is" : "are",
                     enabled ? "enabled and would start" : "active and running",
                     arguments);
    return OVNHA_OCF_ERR_INSTALLED;
}

static void name_units(const char *const *units, const char *argv[ASK_WORDS])
{
    size_t n = 0;

    while (argv[n]) {
        n++;
    }
    for (size_t i = 0; units[i] && n + 1 < ASK_WORDS; i++) {
        argv[n++] = units[i];
    }
}

enum ovnha_ocf ovnha_units_check(const struct ovnha_settings *settings,
                                 ovnha_msec deadline, struct ovnha_err *err)
{
    const char *argv[ASK_WORDS] = {"systemctl", "show", "--no-pager",
                                   "--property=Id,UnitFileState,ActiveState"};
    const struct ovnha_spawn spawn = {.argv = argv};
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), ASK_MS);
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;
    struct ovnha_err not_said;
    char *text = NULL;

    if (access(SYSTEMD_RUNS, F_OK) != 0) {
        return OVNHA_OCF_SUCCESS;
    }
    if (ovnha_settings_have(settings, "nb") || ovnha_settings_have(settings, "sb")) {
        name_units(central, argv);
    }
    if (ovnha_settings_have(settings, "ic-nb") ||
        ovnha_settings_have(settings, "ic-sb")) {
        name_units(interconnection, argv);
    }
    if (ovnha_spawn_capture(&spawn, &text, ANSWER_MAX,
                            ovnha_deadline_earlier(limit, deadline), &not_said) == OVNHA_OK) {
        code = ovnha_units_judge(text, err);
    } else {
        ovnha_log(LOG_INFO, "cannot query systemd for conflicting units: %s",
                  not_said.text);
    }
    free(text);
    return code;
}
