/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ANSWER_H
#define OVNHA_FEEDER_ANSWER_H

#include "question.h"

/* The active node's side of a comparison, and the uses of kept hashes. */

/* Answers from `file`, which was opened with the question's key after the question was
 * asked.  If the file has failed or fails now, the answer is a refusal. */
json_t *feeder_answer(const struct feeder_question *question, struct feeder_file *file);

/* Renews the hashes in `file->kept` if necessary.  `file` was opened with `key`, and gets
 * the error. */
enum ovnha_result feeder_keep_hashes(struct feeder_file *file,
                                     const uint8_t key[FEEDER_KEY_SIZE]);

/* Fills the empty `rows` from `file->kept` instead of by a scan, and returns the number
 * that exist, or 0 if the file must be scanned.  The rows that have changed since are
 * uncertain. */
size_t feeder_rows_from_kept(struct feeder_file *file, const uint8_t key[FEEDER_KEY_SIZE],
                             struct feeder_rows *rows);

/* With `retry`, the feeder starts again.  Otherwise it fetches every row. */
json_t *feeder_refusal(const struct feeder_question *question, const char *reason,
                       bool retry);

#endif
