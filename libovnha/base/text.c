/* SPDX-License-Identifier: Apache-2.0 */
/* Copies texts, and writes them as XML. */
#include <ovnha/text.h>

#include <iconv.h>
#include <string.h>

bool ovnha_text_copy(char *to, size_t size, const char *from)
{
    size_t length = 0;

    /* With link-time optimization, gcc 16 warns of strnlen() on a shorter constant. */
    while (length < size - 1 && from[length] != '\0') {
        length++;
    }
    memmove(to, from, length);
    to[length] = '\0';
    return from[length] == '\0';
}

static bool is_continuation(unsigned char byte)
{
    return (byte & 0xc0) == 0x80;
}

/* mbrtowc() would need a UTF-8 locale to be installed.  This conversion is built into
 * glibc.  It accepts codes beyond Unicode, which JSON and XML do not. */
static size_t decode_multibyte(const char *text, unsigned *code)
{
    constexpr wchar_t last_code = 0x10ffff;
    iconv_t decoder = iconv_open("WCHAR_T", "UTF-8");
    wchar_t wide = 0;
    char *from = (char *)text, *to = (char *)&wide;
    size_t available = strnlen(text, 4), room = sizeof wide;

    if (decoder != (iconv_t)-1) {
        (void)iconv(decoder, &from, &available, &to, &room);
        iconv_close(decoder);
    }
    *code = wide <= last_code ? (unsigned)wide : 0;
    return *code ? (size_t)(from - text) : 1;
}

size_t ovnha_text_decode(const char *text, unsigned *code)
{
    *code = (unsigned char)*text;
    return *code < 0x80 ? 1 : decode_multibyte(text, code);
}

bool ovnha_text_copy_utf8(char *to, size_t size, const char *from)
{
    size_t used = 0;

    while (*from) {
        unsigned code;
        const size_t n = ovnha_text_decode(from, &code);

        if (used + n >= size) {
            break;
        }
        memmove(to + used, code ? from : "?", n);
        used += n;
        from += n;
    }
    to[used] = '\0';
    return *from == '\0';
}

size_t ovnha_text_cut(const char *text, size_t limit)
{
    size_t length = strnlen(text, limit);

    while (length > 0 && is_continuation((unsigned char)text[length])) {
        length--;
    }
    return length;
}

/* In XML; NULL: it stands for itself. */
static const char *entity(char c)
{
    return c == '&'   ? "&amp;"
           : c == '<' ? "&lt;"
           : c == '>' ? "&gt;"
           : c == '"' ? "&quot;"
                      : NULL;
}

void ovnha_text_print_xml(FILE *out, const char *text, size_t limit)
{
    while (limit > 0 && *text) {
        unsigned code;
        const size_t length = ovnha_text_decode(text, &code);
        /* Of control characters XML can have three. */
        const bool is_none = code < ' ' && !strchr("\t\n\r", *text);

        if (length > limit) {
            return;
        }
        if (is_none || entity(*text)) {
            fputs(is_none ? "?" : entity(*text), out);
        } else {
            fwrite(text, 1, length, out);
        }
        text += length;
        limit -= length;
    }
}
