# SPDX-License-Identifier: Apache-2.0
"""Reads the *.mutations files, whose format README.md describes, and applies their edits to text."""

import re
from dataclasses import dataclass, field

GUARANTEES = "doc/guarantees.md"
LIMITS = "tests/mutation/limits"
REQUIRED = ("guarantee", "test")


class Invalid(Exception):
    """A mutation is malformed, or does not fit the source tree."""


@dataclass
class Edit:
    path: str
    old: list = field(default_factory=list)
    new: list = field(default_factory=list)

    def apply(self, text):
        """White space is not compared, so that a mutation survives reformatting."""
        words = " ".join(self.old).split()
        if words == " ".join(self.new).split():
            raise Invalid(f"the edit of {self.path} changes nothing")
        found = list(re.finditer(r"\s*".join(map(re.escape, words)), text))
        if len(found) != 1:
            raise Invalid(f"the old text must occur once in {self.path}, but occurs {len(found)} times")
        return text[:found[0].start()] + "\n".join(self.new).strip() + text[found[0].end():]


@dataclass
class Mutation:
    name: str
    guarantee: str = ""
    test: str = ""
    only: str = ""
    edits: list = field(default_factory=list)

    def mutated_files(self, source):
        """The new text of each file that changes, by its path."""
        texts = {}
        for edit in self.edits:
            if not (source / edit.path).is_file():
                raise Invalid(f"{edit.path} does not exist")
            texts[edit.path] = edit.apply(texts.get(edit.path) or (source / edit.path).read_text())
        return texts

    def check(self, source, tests):
        for key in REQUIRED:
            if not getattr(self, key):
                raise Invalid(f"'{key}:' is missing")
        if not self.edits:
            raise Invalid("'file:' is missing")
        if plain(self.guarantee) not in plain((source / GUARANTEES).read_text()):
            raise Invalid(f"{GUARANTEES} does not say '{self.guarantee}'")
        if self.test not in tests:
            raise Invalid(f".ci/run has no test {self.test}")
        self.mutated_files(source)


def plain(markdown):
    """Without links, emphasis, capitals and line breaks."""
    text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", markdown)
    return " ".join(re.sub(r"[*`]", "", text).lower().split())


def statements_in(markdown):
    """Each paragraph, list item and table row, without comments, headings and the heads of tables."""
    text = re.sub(r"<!--.*?-->", "", markdown, flags=re.DOTALL)
    text = re.sub(r"^#+ .*|^\|.*\n\|[-:| ]+$", "", text, flags=re.MULTILINE)
    parts = re.split(r"\n\s*\n|\n(?= *(?:[-*+] |\d+\. |\|))", text)
    return [plain(part) for part in parts if part.strip()]


def read_limits(source):
    """The quotations of the statements that need no mutation."""
    quotes = []
    for number, line in enumerate((source / LIMITS).read_text().splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        quote, _, reason = line.partition(" => ")
        if not reason.strip():
            raise Invalid(f"{LIMITS}:{number}: expected 'QUOTATION => REASON'")
        quotes.append(quote)
    return quotes


def coverage_problems(known, source):
    """A quotation that occurs in several statements covers none of them."""
    statements = statements_in((source / GUARANTEES).read_text())

    def statement_of(quote):
        found = [statement for statement in statements if plain(quote) in statement]
        return found[0] if len(found) == 1 else None

    covered, problems = {statement_of(mutation.guarantee) for mutation in known}, []
    for quote in read_limits(source):
        statement = statement_of(quote)
        if not statement:
            problems.append(f"{LIMITS}: '{quote}' must occur in exactly one statement")
        elif statement in covered:
            problems.append(f"{LIMITS}: '{quote}' is covered already: remove it")
        covered.add(statement)
    return problems + [f"no mutation quotes '{statement}'" for statement in statements if statement not in covered]


def read_line(line, stem, mutations):
    key, _, value = line.partition(": ")
    if key == "mutation":
        mutations.append(Mutation(f"{stem}/{value}"))
        return
    if not mutations:
        raise Invalid("expected 'mutation: NAME'")
    mutation = mutations[-1]
    if key in (*REQUIRED, "only"):
        setattr(mutation, key, value)
    elif key == "file":
        if value.startswith("/") or ".." in value:
            raise Invalid("the path must be inside the source tree")
        mutation.edits.append(Edit(value))
    elif line[0] not in " -+":
        raise Invalid(f"unknown line '{line}'")
    elif not mutation.edits:
        raise Invalid("expected 'file: PATH' before an edit")
    else:
        if line[0] != "+":
            mutation.edits[-1].old.append(line[1:])
        if line[0] != "-":
            mutation.edits[-1].new.append(line[1:])


def read_file(path):
    mutations = []
    for number, line in enumerate(path.read_text().splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        try:
            read_line(line, path.stem, mutations)
        except Invalid as error:
            raise Invalid(f"{path.name}:{number}: {error}") from error
    return mutations


def read_all(directory):
    by_name = {}
    for path in sorted(directory.glob("*.mutations")):
        for mutation in read_file(path):
            if by_name.setdefault(mutation.name, mutation) is not mutation:
                raise Invalid(f"two mutations are named {mutation.name}")
    return list(by_name.values())
