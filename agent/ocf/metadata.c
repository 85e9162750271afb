/* SPDX-License-Identifier: Apache-2.0 */
/* The metadata, from the table of parameters. */
#include "metadata.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include <ovnha/text.h>

static void print_attribute(FILE *out, const char *name, const char *value)
{
    fprintf(out, " %s=\"", name);
    ovnha_text_print_xml(out, value, SIZE_MAX);
    fputc('"', out);
}

static void print_descriptions(FILE *out, const char *longdesc, const char *shortdesc)
{
    fputs("<longdesc lang=\"en\">", out);
    ovnha_text_print_xml(out, longdesc, SIZE_MAX);
    fputs("</longdesc>\n<shortdesc lang=\"en\">", out);
    ovnha_text_print_xml(out, shortdesc, SIZE_MAX);
    fputs("</shortdesc>\n", out);
}

/* OCF 1.1 knows boolean, integer, string and select. */
static const char *type_to_ocf(const struct ovnha_param *param)
{
    const enum ovnha_param_type type = param->type;

    if (type == OVNHA_PARAM_PORT || type == OVNHA_PARAM_PROBE ||
        type == OVNHA_PARAM_THREADS) {
        return "integer";
    }
    return type == OVNHA_PARAM_BOOLEAN    ? "boolean"
           : ovnha_param_option(param, 0) ? "select"
                                          : "string";
}

static void print_param(FILE *out, const struct ovnha_param *param, bool required)
{
    fputs("<parameter", out);
    print_attribute(out, "name", param->name);
    if (param->unique_group) {
        print_attribute(out, "unique-group", param->unique_group);
    }
    print_attribute(out, "required", required ? "1" : "0");
    print_attribute(out, "reloadable", param->reloadable ? "1" : "0");
    fputs(">\n", out);
    print_descriptions(out, param->longdesc, param->shortdesc);
    fputs("<content", out);
    print_attribute(out, "type", type_to_ocf(param));
    print_attribute(out, "default", param->fallback);
    if (ovnha_param_option(param, 0)) {
        fputc('>', out);
        for (int i = 0; ovnha_param_option(param, i); i++) {
            fprintf(out, "<option value=\"%s\"/>", ovnha_param_option(param, i));
        }
        fputs("</content>\n</parameter>\n", out);
    } else {
        fputs("/>\n</parameter>\n", out);
    }
}

static void print_action(FILE *out, const struct ovnha_ocf_action *action)
{
    fputs("<action", out);
    print_attribute(out, "name", action->name);
    print_attribute(out, "timeout", action->timeout);
    if (action->interval) {
        print_attribute(out, "interval", action->interval);
        print_attribute(out, "depth", "0");
    }
    if (action->role) {
        print_attribute(out, "role", action->role);
    }
    fputs("/>\n", out);
}

const struct ovnha_param *ovnha_metadata_param(const struct ovnha_metadata *metadata,
                                               size_t i)
{
    size_t n = metadata->n_params;

    if (i < n) {
        return &metadata->param[i];
    }
    for (const char *const *name = metadata->shared; name && *name; name++) {
        for (size_t k = 0; k < ovnha_n_params; k++) {
            if (strcmp(ovnha_params_table[k].name, *name) == 0 && n++ == i) {
                return &ovnha_params_table[k];
            }
        }
    }
    return NULL;
}

void ovnha_metadata_print(FILE *out, const struct ovnha_metadata *metadata)
{
    const struct ovnha_param *param;
    const struct ovnha_ocf_action *action;

    fputs("<?xml version=\"1.0\"?>\n", out);
    fprintf(out, "<resource-agent name=\"%s\" version=\"%s\">\n", metadata->name,
            PACKAGE_VERSION);
    fputs("<version>1.1</version>\n", out);
    print_descriptions(out, metadata->longdesc, metadata->shortdesc);
    fputs("<parameters>\n", out);
    for (size_t i = 0; (param = ovnha_metadata_param(metadata, i)); i++) {
        print_param(out, param, i < metadata->n_required);
    }
    fputs("</parameters>\n<actions>\n", out);
    for (action = metadata->actions; action->name; action++) {
        print_action(out, action);
    }
    fputs("</actions>\n</resource-agent>\n", out);
}
