# SPDX-License-Identifier: Apache-2.0
"""The records of a real server, written in random other ways.  If ovsdb-tool loads the same rows, every
reader must arrive at the same result.  If it rejects a record, the readers must name that record.

OVNHA_FUZZ_SEED=N chooses other spellings, and OVNHA_FUZZ_ROUNDS=N their number."""

import contextlib
import hashlib
import json
import os
import random
import re
import subprocess

import salvage_lab
import undo_lab
from salvage_lab import main, run, same

FIRST_SEED = int(os.environ.get("OVNHA_FUZZ_SEED", 1))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("OVNHA_FUZZ_ROUNDS", 12)))
UUID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
NEW = "aaaaaaaa-aaaa-4aaa-8aaa-aaaaaaaaaaaa"

# Texts are in Latin-1, so that they can have any byte.
COMMENTS = ['"caf\xe9"', '"\xed\xb0\x80\xff\xc3"', r'"\udc00 \\udc00 \ud83d\ude00\uDFFF"', "null", "1e-999",
            "123456789012345678901234567890", '{"\xe9":{"a":{"b":[-0.0]}},"NB_Global":1}', "[" * 999 + "]" * 999]
REJECTED = ['"_comment":' + text for text in (r'"\ud800"', r'"\u0000"', '"\t"', "1e999", "01.0", "1.",
                                              "[" * 1000 + "]" * 1000)]
REJECTED += ['"_date":1.5', '"_is_diff":1', '"_other":1', '"Other":{"%s":{}}' % NEW, '"Address_Set":{"x":{}}',
             '"Address_Set":{"%s":null}' % NEW]
REJECTED += ['"Address_Set":{"%s":{%s}}' % (NEW, column) for column in (
    '"addresses":["10.0.0.1"]', '"addresses":["set",["a","a"]]', '"name":"caf\xe9"', r'"name":"\udc00"',
    '"name":["set",[]]', '"name":1', '"other":1', '"external_ids":["map",[["a"]]]')]
REJECTED += ['"BFD":{"%s":{"min_rx":%s}}' % (NEW, number) for number in ("1.5", "9223372036854775808")]


class Speller(random.Random):
    def __init__(self, seed):
        super().__init__(seed)
        self.repeats = seed % 3 == 0

    def space(self):
        return self.choice(["", "", "", " ", "\n\t\r"])

    def string(self, text):
        if self.random() < 0.1:
            return '"%s"' % "".join("\\u%04x" % ord(c) for c in text)
        return json.dumps(text, ensure_ascii=False).encode().decode("latin-1")

    def value(self, value):
        if isinstance(value, dict):
            return self.members([(key, self.value(member)) for key, member in value.items()])
        if isinstance(value, list):
            return "[%s]" % ",".join(self.space() + self.value(element) for element in value)
        if isinstance(value, str):
            return self.string(value.upper() if UUID.fullmatch(value) and self.random() < 0.5 else value)
        if type(value) is int and value:
            return self.choice(["%d", "%d.0", "%d0e-1", "%d.00E+0"]) % value
        return json.dumps(value)

    def members(self, members):
        self.shuffle(members)
        members = [(key.upper() if UUID.fullmatch(key) and self.random() < 0.5 else key, text)
                   for key, text in members]
        if self.repeats and members:
            key, text = self.choice(members)
            members.insert(0, (key, self.choice([text, "{}"]) if text[0] == "{" else "null"))
        return "{%s}" % ",".join(self.string(key) + self.space() + ":" + self.space() + text for key, text in members)

    def record(self, record):
        comment = record.get("_comment", "")
        if comment.startswith("ovnha barrier"):
            return json.dumps(record)
        members = [(key, self.value(value)) for key, value in record.items() if key != "_comment"]
        return self.members(members + [("_comment", self.choice(COMMENTS))])

    def frame(self, text):
        return frame(self.space() + text + self.space(), self.choice(["%d", "+%d", "  00%d"]),
                     self.choice([str.lower, str.upper]))


def frame(text, length="%d", case=str.lower):
    body = text.encode("latin-1")
    return ("OVSDB JSON %s %s\n" % (length % len(body), case(hashlib.sha1(body).hexdigest()))).encode() + body


def read(path):
    with open(path, "rb") as file:
        return file.read()


def write(path, data):
    with open(path, "wb") as file:
        file.write(data)


def records_of(data):
    return [json.loads(line) for line in data.splitlines()[1::2]]


def respell(data, seed):
    """The framed records."""
    speller = Speller(seed)
    return [speller.frame(speller.record(record) if i else speller.value(record))
            for i, record in enumerate(records_of(data))]


def tool_rows(path):
    """{UUID: ROW}, or None if ovsdb-tool fails."""
    tables = salvage_lab.load_schema("nb")["tables"]
    query = ["OVN_Northbound", *({"op": "select", "table": table, "where": []} for table in tables)]
    done = subprocess.run(["ovsdb-tool", "query", path, json.dumps(query)], capture_output=True, timeout=600)
    return None if done.returncode else {
        row["_uuid"][1]: {column: value for column, value in row.items()
                          if column != "_version" and not tables[table]["columns"].get(column, {}).get("ephemeral")}
        for table, result in zip(tables, json.loads(done.stdout)) for row in result["rows"]}


def write_history(server):
    server.attempt([{"op": "insert", "table": "Address_Set", "row": {"name": "marker"}},
                    {"op": "comment", "comment": "ovnha barrier b"}])
    server.nbctl("ls-add", "s", "--", "lsp-add", "s", "p1", "--", "lsp-add", "s", "p2", "p1", "7")
    server.nbctl("pg-add", "g", "p1", "p2")
    server.nbctl("acl-add", "s", "to-lport", "1000", 'inport == "é/"', "drop")
    server.nbctl("create", "BFD", "logical_port=p", "dst_ip=a", "min_rx=-9223372036854775807")
    server.nbctl("lsp-del", "p2", "--", "set", "Logical_Switch", "s", "other_config:a=b")


@contextlib.contextmanager
def failover():
    """Yields the lab and the path of its preserved file."""
    with salvage_lab.Lab() as lab:
        lab.former.nbctl("ls-add", "old")
        lab.fork()
        write_history(lab.former)
        lab.preserve()
        yield lab, "%s/%s.db" % (lab.aside, lab.name)


def readers(path, appended):
    found = json.loads(run(os.environ["OVNHA_BUILDDIR"] + "/tests/lib/read_database", path, str(appended)))
    if isinstance(found["tail"], dict):
        found["tail"] = {table: sorted({uuid.lower() for uuid in uuids}) for table, uuids in found["tail"].items()}
    return found


def unordered(value):
    """The order of changes follows that of the members."""
    if isinstance(value, dict):
        return {key: unordered(member) for key, member in value.items()}
    return sorted(map(unordered, value), key=lambda v: json.dumps(v, sort_keys=True)) if isinstance(value, list) else value


def changes(report):
    return unordered({key: report[key] for key in ("rows", "links", "changed", "deleted", "unlinks")})


def readers_agree_with_the_tool():
    with failover() as (lab, path):
        former = lab.former
        former.transact({"op": "delete", "table": "NB_Global", "where": []})  # looks like a resync
        former.transact({"op": "insert", "table": "NB_Global", "row": {}})
        former.nbctl("set", "NB_Global", ".", "external_ids:ovnha-ovndb-token=x")
        data = read(former.path)
        expected = readers(former.path, data.rindex(b"OVSDB JSON"))
        same((len(expected["resyncs"]), expected["client wrote"]), (1, False))
        same([name for name, result in expected.items() if isinstance(result, str)], [])
        for seed in SEEDS:
            records = respell(data, seed)
            write(path, b"".join(records))
            same((seed, tool_rows(path)), (seed, expected["rows"]))
            found = readers(path, len(b"".join(records[:-1])))
            # What only steps through the text counts each of the members with one name.
            for name in found.keys() - ({"hash", "resyncs"} if Speller(seed).repeats else set()):
                same((seed, name, found[name]), (seed, name, expected[name]))


def salvage_reads_every_spelling():
    with failover() as (lab, path):
        data, expected = read(path), changes(lab.report())
        assert expected
        for seed in SEEDS:
            write(path, b"".join(respell(data, seed)))
            same((seed, changes(lab.report())), (seed, expected))


def undo_and_restore_read_every_spelling():
    with undo_lab.Lab() as lab:
        node, since = lab.former, undo_lab.now()
        write_history(node)
        data, expected = read(node.file), changes(node.undo_json(since))
        assert expected
        for seed in SEEDS:
            write(node.file, b"".join(respell(data, seed)))
            same((seed, changes(node.undo_json(since))), (seed, expected))
        write(lab.directory + "/copy.db", read(node.file))
        assert "no row count changes" in node.ovnha("restore", lab.directory + "/copy.db", codes=(1,))


def a_command_line_in_latin_1_is_undone():
    with undo_lab.Lab() as lab:
        node, since = lab.former, undo_lab.now()
        node.nbctl("ls-add", "s", "--", "--if-exists", "ls-del", b"caf\xe9")
        assert "ls-del caf?" in node.undo(since, None, "--yes")
        same(node.names("Logical_Switch"), [])


def a_rejected_record_is_named():
    with failover() as (lab, path), undo_lab.Lab() as other:
        node, since = other.former, undo_lab.now()
        data, own = read(path), read(node.file)
        for members in REJECTED:
            record = frame('{%s,"Logical_Switch":{"b%s":{}}}' % (members, NEW[1:]))
            write(path, data + record)
            write(node.file, own + record)
            assert "b" + NEW[1:] not in (tool_rows(path) or {}), members
            for offset, said in ((len(data), readers(path, 0)["rows"]), (len(data), lab.salvage(code=2)),
                                 (len(own), node.undo(since, codes=(1, 2)))):
                assert "record at offset %d" % offset in " ".join(str(said).split()), (members, said)


main([(test.__name__.replace("_", " "), test) for test in (
    readers_agree_with_the_tool, salvage_reads_every_spelling, undo_and_restore_read_every_spelling,
    a_command_line_in_latin_1_is_undone, a_rejected_record_is_named)])
