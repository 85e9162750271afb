# SPDX-License-Identifier: Apache-2.0
"""What `ovnha salvage` reports and applies after particular failovers."""

import hashlib
import json
import os
import re
import select
import shutil
import socket
import threading

import claim_cases as claims
from salvage_lab import FIRST, OVNHA, Lab, assert_same_rows, load_schema, main, run, same, wait_for

TESTS = []


def case(function):
    def test():
        with Lab() as lab:
            lab.former.nbctl("ls-add", "sw", "--", "lsp-add", "sw", "p1", "--", "lsp-add", "sw", "p2", "--",
                             "acl-add", "sw", "to-lport", "100", "ip4", "allow", "--",
                             "set", "Logical_Switch", "sw", "other_config:a=1", "other_config:b=1", "--",
                             "set", "Logical_Switch_Port", "p2", "type=router", "addresses=x,y")
            function(lab)
    TESTS.append((function.__name__.replace("_", " "), test))


def changes(lab, *options):
    """As "KIND TABLE[.COLUMN][ CONFLICT]", without links."""
    report = lab.report(*options)
    return sorted(" ".join(filter(None, [kind, ".".join(filter(None, [e["table"], e.get("column")])), e["conflict"]]))
                  for kind in ("rows", "changed", "deleted") for e in report[kind])


def set_type(port, value):
    return "set", "Logical_Switch_Port", port, "type=" + value


def names(server, table):
    return sorted(server.nbctl("--bare", "--columns=name", "list", table).split())


def restores_everything(lab):
    other = lab.copy(lab.active, "other")
    lab.run_script(lab.salvage(), other)
    assert_same_rows(lab.dump(other), lab.dump(lab.former))
    lab.apply()
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


def confirm_replica(lab):
    lab.former.nbctl("set", "NB_Global", ".", "external_ids:ovnha-ovndb-token-node2=t")


def append_record(lab, record):
    text = json.dumps(record).encode() + b"\n"
    with open("%s/%s.db" % (lab.aside, lab.name), "ab") as file:
        file.write(b"OVSDB JSON %d %s\n%s" % (len(text), hashlib.sha1(text).hexdigest().encode(), text))


@case
def control_characters_are_escaped_and_restored(lab):
    controls = "\x1b\x7f\x85\x9b\u061c\u200f\u2028\u202e\u2066"
    text = json.dumps("\u00e9\U0001f600'" + controls)
    lab.fork()
    lab.former.nbctl("create", "Logical_Switch", "name=" + text, "--", *set_type("p2", text), "--",
                     "set", "Logical_Switch", "sw", "other_config:%s=%s" % (text, text))
    lab.preserve()
    for output in lab.salvage(), lab.salvage("--json"), lab.salvage("--apply"):
        assert "\u00e9" in output and not set(controls) & set(output), ascii(output)
    restores_everything(lab)


@case
def changes_after_a_promotion_are_no_loss(lab):
    lab.former.nbctl("lsp-del", "p1", "--", "ls-add", "last", "--", *set_type("p2", "localnet"))
    lab.fork()
    lab.promote()
    lab.active.nbctl("ls-del", "last", "--", *set_type("p2", "router"))
    for compacted in False, True:
        if compacted:
            lab.former.ctl("ovsdb-server/compact")
        for kind in "replica", "active":
            lab.preserve(kind=kind)
            same((changes(lab), lab.report()["undecided"]), ([], 0))


@case
def a_deletion_that_is_undone_after_a_promotion_is_no_loss(lab):
    lab.former.nbctl("ls-add", "back")
    uuid = lab.former.nbctl("get", "Logical_Switch", "back", "_uuid")
    lab.former.nbctl("ls-del", "back")
    lab.fork()
    lab.promote()
    lab.active.transact({"op": "insert", "table": "Logical_Switch", "uuid": uuid, "row": {"name": "back"}})
    lab.preserve(kind="active")
    same(changes(lab), [])


@case
def a_dangling_reference_does_not_hide_the_inherited_content(lab):
    lab.former.nbctl("pg-add", "pg", "p1")
    lab.fork()
    lab.former.nbctl("set", "Port_Group", "pg", "external_ids:x=1", "--", "lsp-del", "p1")
    lab.active.nbctl("set", "Port_Group", "pg", "external_ids:x=1")
    lab.active.nbctl("lsp-del", "p1")
    lab.promote()
    lab.active.nbctl("remove", "Port_Group", "pg", "external_ids", "x")
    lab.preserve(kind="replica")
    same(changes(lab), [])


@case
def a_replica_that_was_behind_has_lost_nothing(lab):
    lab.former.nbctl(*set_type("p1", "router"))
    lab.former.nbctl("ls-add", "brief")
    lab.fork()
    lab.active.nbctl("ls-del", "brief")
    lab.promote()
    lab.preserve(kind="replica")
    same(changes(lab), [])


@case
def only_what_follows_the_inherited_content_is_lost(lab):
    lab.former.nbctl("ls-add", "deleted-later")
    lab.fork()
    lab.promote()
    lab.former.nbctl("ls-add", "lost")
    lab.active.nbctl("ls-del", "deleted-later")
    for kind in "replica", "active":
        lab.preserve(kind=kind)
        same(changes(lab), ["rows Logical_Switch"])


def lose_a_write(lab, before="awaits", afterwards=None, heir="intact"):
    """The flags are those of the former active node around the failover, and of its successor."""
    lab.serve(lab.former, FIRST, flags=before)
    lab.fork()
    if afterwards is not None:
        lab.serve(lab.former, FIRST, flags=afterwards)
    lab.former.nbctl("ls-add", "only-here")
    lab.promote(flags=heir)


def is_unacknowledged(lab, kind="active"):
    lab.preserve(kind=kind)
    same(changes(lab), ["rows Logical_Switch"])
    return lab.report()["unacknowledged"]


@case
def a_write_that_no_replica_confirmed_is_not_lost(lab):
    lose_a_write(lab, afterwards="awaits")
    assert is_unacknowledged(lab)
    assert "unacknowledged inserts: 1" in lab.salvage("--apply")
    assert not is_unacknowledged(lab, "doubted")
    assert not is_unacknowledged(lab, "replica")
    pass_generations(lab)
    assert is_unacknowledged(lab)


@case
def a_write_without_a_gate_is_lost(lab):
    lose_a_write(lab, before="")
    assert not is_unacknowledged(lab)


@case
def a_write_of_a_node_that_went_on_alone_is_lost(lab):
    lose_a_write(lab, afterwards="")
    assert not is_unacknowledged(lab)


@case
def a_write_that_the_successor_may_have_dropped_is_lost(lab):
    lose_a_write(lab, heir="")
    assert not is_unacknowledged(lab)


@case
def a_write_that_accept_loss_discarded_is_lost(lab):
    lab.serve(lab.former, FIRST, flags="awaits")
    lab.fork()
    lab.former.nbctl("ls-add", "only-here")
    lab.generation = FIRST
    lab.serve(lab.active, "g3", "chosen", "intact")
    assert not is_unacknowledged(lab)


def fall_behind(lab, rows=20):
    lab.serve(lab.former, FIRST)
    lab.former.nbctl(*set_type("p1", "router"))
    lab.fork()
    lab.active.nbctl(*set_type("p1", "localnet"))
    for number in range(rows):
        lab.active.transact({"op": "insert", "table": "Address_Set", "row": {"name": str(number)}})


def verdict(lab, kind="replica"):
    lab.preserve(kind=kind)
    return "nothing" if not changes(lab) else "doubt" if lab.report()["in_doubt"] else "loss"


def pass_generations(lab):
    for number in range(3, 17):
        lab.serve(lab.active, "g%d" % number, "g%d" % (number - 1), "complete" * (number % 2))


@case
def a_position_outlasts_compactions_and_generations(lab):
    fall_behind(lab)
    lab.serve(lab.active, FIRST)
    for server in lab.former, lab.active:
        server.ctl("ovsdb-server/compact")
    lab.promote()
    pass_generations(lab)
    same([verdict(lab), verdict(lab, "doubted")], ["nothing", "doubt"])


@case
def a_handover_outlasts_generations(lab):
    fall_behind(lab)
    lab.promote(flags="complete")
    pass_generations(lab)
    same(verdict(lab, "active"), "nothing")


@case
def a_replica_that_was_ahead_reports_a_loss_after_many_generations(lab):
    lab.serve(lab.former, FIRST)
    lab.fork()
    lab.former.nbctl(*set_type("p1", "router"))
    lab.promote()
    same(verdict(lab), "loss")
    lab.serve(lab.former, FIRST)
    pass_generations(lab)
    same(verdict(lab), "loss")


@case
def a_difference_without_evidence_is_called_doubt(lab):
    fall_behind(lab)
    lab.active.ctl("ovsdb-server/compact")
    lab.promote()
    same(verdict(lab), "doubt")
    assert "In doubt" in lab.salvage("--apply")
    lab.former.nbctl("ls-add", "stored")
    lab.preserve(kind="replica")
    lab.salvage()
    with open("%s/%s.json" % (lab.aside, lab.name)) as note:
        lab.write(note.name, dict(json.load(note), rows=2))
    assert "2  in doubt" in run(OVNHA, "salvage", env=dict(os.environ, OVNHA_DURABLE_DIR=lab.directory))


@case
def a_compacted_replica_that_was_ahead_is_in_doubt(lab):
    lab.fork()
    lab.former.nbctl("ls-add", "lost")
    lab.former.ctl("ovsdb-server/compact")
    lab.promote()
    same(verdict(lab), "doubt")


@case
def a_repeated_step_does_not_prove_that_a_compacted_file_was_behind(lab):
    for value in "router", "localnet", "localport":
        lab.former.nbctl(*set_type("p1", value))
    lab.fork()
    lab.former.nbctl(*set_type("p1", "vtep"))
    lab.former.ctl("ovsdb-server/compact")
    for value in ("router", "localnet") * 8:
        lab.former.nbctl(*set_type("p1", value))
    lab.promote()
    same(verdict(lab, "active"), "doubt")


def miss_a_deletion(lab):
    lab.former.nbctl("ls-add", "brief")
    lab.fork()
    lab.active.nbctl("ls-del", "brief")
    lab.promote()


@case
def a_return_to_an_earlier_content_is_no_loss(lab):
    miss_a_deletion(lab)
    same(verdict(lab, "active"), "nothing")


@case
def a_return_to_a_compacted_content_is_no_certain_loss(lab):
    lab.former.ctl("ovsdb-server/compact")
    miss_a_deletion(lab)
    same(verdict(lab, "active"), "doubt")


@case
def a_return_many_generations_ago_is_no_loss(lab):
    miss_a_deletion(lab)
    pass_generations(lab)
    same(verdict(lab), "nothing")


@case
def a_repeated_return_is_no_loss(lab):
    for value in "router", '""', "router":
        lab.former.nbctl(*set_type("p1", value))
    lab.fork()
    lab.active.nbctl(*set_type("p1", '""'))
    lab.promote()
    same(verdict(lab, "active"), "nothing")
    pass_generations(lab)
    same(verdict(lab, "active"), "nothing")


def play(lab, server, steps):
    """A letter or digit is a port's new type, "|" begins the generation, and "/" compacts."""
    for step in steps:
        if step == "|":
            server.nbctl("set", "NB_Global", ".", "external_ids:ovnha-ovndb-generation=" + FIRST,
                         'external_ids:ovnha-ovndb-inherited="%s:open@1"' % FIRST)
        elif step == "/":
            server.ctl("ovsdb-server/compact")
        else:
            server.transact({"op": "update", "table": "Logical_Switch_Port", "where": [["name", "==", "p1"]],
                             "row": {"type": step}})


def pass_a_busy_generation(lab):
    lab.serve(lab.active, "g3", "g2")
    play(lab, lab.active, "xy" * 510 + "b")
    lab.serve(lab.active, "g4", "g3")


def history(name, preserved, promoted, as_active, as_replica, later=None):
    def test(lab):
        lab.fork()
        play(lab, lab.former, preserved)
        play(lab, lab.active, promoted)
        lab.promote()
        same([verdict(lab, "active"), verdict(lab)], [as_active, as_replica])
        if later:
            later(lab)
            assert "loss" not in [verdict(lab, "active"), verdict(lab)]
    test.__name__ = name
    case(test)


LONG = "abcdefghijklmnopqrst"
history("a node that was far behind has lost nothing", "|ab", "|ab" + "xy" * 400, "nothing", "nothing")
history("nor has one with a compacted file", "|/" + LONG, "|" + LONG + "u", "nothing", "nothing")
history("nor has one whose steps were merged", "|abc", "|acd", "nothing", "nothing")
history("writes to the promoted node hide no loss", "|ab", "|axyz", "doubt", "doubt")
history("a distant return is no loss", "|abc", "|abc" + "xy" * 10 + "ab", "nothing", "nothing", pass_generations)
history("nor is it after a busy generation", "|abc", "|abc" + "xy" * 10 + "ab", "nothing", "nothing",
        pass_a_busy_generation)
history("nor is a return through a merged step", "|abc", "|bcab", "nothing", "nothing", pass_generations)
history("a return past a merged step is no certain loss", "|abc", "|abdab", "doubt", "doubt")
history("a return to an earlier generation's content is no loss", "ab|c", "ab|cab", "nothing", "nothing")
history("a write that is lost twice is reported", "ab|c", "abcxb|", "loss", "loss")
history("a lost return is reported", "|abcb", "|abc", "loss", "loss")
history("a lost repetition is reported", "|ababa", "|abab", "doubt", "doubt")
history("a lost return is reported after a merge", "|adbc", "|abcd", "doubt", "doubt")
history("a lost return is reported after a compaction", "|aba/", "|ab", "doubt", "doubt")
history("so is a long lost repetition", "|" + "xy" * 10 + "zx/" + "yx" * 8, "|" + "xy" * 10 + "z", "doubt", "doubt")


@case
def a_loss_after_merged_transactions_is_certain(lab):
    lab.fork()
    lab.active.nbctl(*set_type("p1", "localnet"))
    for value in "router", "localnet", '""':
        lab.former.nbctl(*set_type("p1", value))
    lab.promote()
    same(verdict(lab, "active"), "loss")


@case
def a_loss_after_a_compaction_is_certain(lab):
    lab.former.nbctl("ls-add", "replicated")
    lab.fork()
    lab.former.ctl("ovsdb-server/compact")
    lab.former.nbctl("ls-add", "lost")
    lab.promote()
    same(verdict(lab, "active"), "loss")


@case
def the_list_and_the_report_agree_on_a_stored_result(lab):
    lab.fork()
    lab.former.nbctl("ls-add", "lost")
    lab.promote()
    lab.preserve(kind="active")
    lab.salvage()
    with open("%s/%s.json" % (lab.aside, lab.name)) as note:
        lab.write(note.name, dict(json.load(note), rows=1))
    with open("%s/%s.lost.json" % (lab.aside, lab.name)) as file:
        stored = json.load(file)
    del stored["in_doubt"]
    for head, expected in ({"in_doubt": True}, True), ({}, False):
        lab.write(file.name, {**head, **stored})
        listed = json.loads(run(OVNHA, "salvage", "--json", env=dict(os.environ, OVNHA_DURABLE_DIR=lab.directory)))
        same([listed["copies"][0]["in_doubt"], lab.report()["in_doubt"]], [expected] * 2)
        assert "undone on purpose" in lab.salvage("--apply")


@case
def a_former_active_node_can_be_behind_after_a_power_loss(lab):
    fall_behind(lab, rows=2)
    lab.promote()
    same(verdict(lab, "active"), "nothing")


def repeat_a_uuid(lab, name):
    for number in range(3):
        uuid = lab.former.nbctl("create", "Address_Set", "name=lost%d" % number)
    lab.active.transact({"op": "insert", "table": "Address_Set", "uuid": uuid, "row": {"name": name}})


@case
def a_uuid_that_was_issued_again_proves_nothing(lab):
    lab.serve(lab.former, FIRST)
    lab.fork()
    lab.promote()
    repeat_a_uuid(lab, "other")
    lab.preserve(kind="active")
    same(changes(lab), ["changed Address_Set.name uncertain"] + ["rows Address_Set uncertain"] * 2)
    lab.apply("--force")
    same(names(lab.active, "Address_Set"), ["lost0", "lost1", "lost2"])


@case
def an_insert_that_a_client_repeats_proves_nothing(lab):
    lab.fork()
    repeat_a_uuid(lab, "lost2")
    lab.preserve()
    same(changes(lab), ["rows Address_Set uncertain"] * 2)


@case
def the_position_of_a_reverted_active_node_proves_nothing(lab):
    fall_behind(lab)
    lab.serve(lab.active, FIRST)
    lab.promote()
    lab.former.nbctl("create", "Address_Set", "name=lost")
    lab.preserve(kind="active")
    assert "rows Address_Set" in changes(lab)


@case
def a_later_daemon_finishes_the_hashing(lab):
    fall_behind(lab, rows=2)
    lab.promote(flags="killed")
    same(verdict(lab), "doubt")
    lab.serve(lab.active, "g3", "g2")
    same(verdict(lab), "nothing")


@case
def a_pending_entry_of_version_1_0_is_finished(lab):
    fall_behind(lab, rows=2)
    lab.active.nbctl("set", "NB_Global", ".", 'external_ids:ovnha-ovndb-inherited="%s:pending g0:pending g:"' % FIRST)
    lab.promote()
    same(verdict(lab), "nothing")
    assert "pending" not in lab.active.nbctl("get", "NB_Global", ".", "external_ids")


def end_every_other_session(listener, server):
    """Passes the other sessions on to the server."""
    while True:
        listener.accept()[0].close()
        with listener.accept()[0] as client, socket.socket(socket.AF_UNIX) as backend:
            backend.connect(server.method.removeprefix("unix:"))
            while data := (source := select.select([client, backend], [], [])[0][0]).recv(65536):
                (backend if source is client else client).sendall(data)


@case
def the_inheritance_is_recorded_although_the_server_ends_sessions(lab):
    lab.former.nbctl("ls-add", "deleted-later")
    lab.fork()
    listener = socket.create_server(lab.directory + "/unsteady", family=socket.AF_UNIX)
    threading.Thread(target=end_every_other_session, args=(listener, lab.active), daemon=True).start()
    lab.promote("unix:" + listener.getsockname())
    lab.active.nbctl("ls-del", "deleted-later")
    lab.preserve(kind="replica")
    same(changes(lab), [])


@case
def a_lost_return_to_an_earlier_content_is_a_loss(lab):
    for value in "a", "b", "a", "b":
        lab.former.nbctl("set", "Logical_Switch", "sw", "other_config:a=" + value)
    lab.fork()
    lab.promote()
    for compacted in False, True:
        if compacted:
            lab.former.nbctl("set", "Logical_Switch", "sw", "other_config:a=b")
            lab.former.ctl("ovsdb-server/compact")
        lab.former.nbctl("set", "Logical_Switch", "sw", "other_config:a=a")
        for kind in "replica", "active":
            lab.preserve(kind=kind)
            same(changes(lab), ["changed Logical_Switch.other_config"])


@case
def the_inheritance_of_another_generation_hides_nothing(lab):
    lab.fork()
    lab.promote()
    for server in lab.former, lab.active:
        server.nbctl(*set_type("p1", "router"))
    lab.former.nbctl(*set_type("p1", '""'))
    lab.generation = "g2"
    lab.preserve(kind="replica")
    same([change.split()[:2] for change in changes(lab)], [["changed", "Logical_Switch_Port.type"]])


@case
def updates_and_deletions_are_reported_and_restored(lab):
    lab.fork()
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled", "--", "acl-del", "sw")
    lab.former.nbctl("remove", "Logical_Switch", "sw", "other_config", "a", "--",
                     "set", "Logical_Switch_Port", "p2", 'type=""', "addresses=x")
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch.other_config", "changed Logical_Switch_Port.addresses",
                        "changed Logical_Switch_Port.enabled", "changed Logical_Switch_Port.type", "deleted ACL"])
    before = lab.dump(lab.active)
    assert '"p1" enabled: (unset) -> false' in lab.salvage("--apply")
    same([lab.report("--apply")[key] for key in ("result", "applied")], ["preview", 0])
    same(lab.dump(lab.active), before)
    restores_everything(lab)
    same([lab.report("--apply", "--yes")[key] for key in ("result", "applied")], ["done", 0])


@case
def a_row_with_only_defaults_is_restored(lab):
    lab.fork()
    lab.former.nbctl("ls-add")
    lab.preserve()
    restores_everything(lab)


@case
def later_changes_are_neither_reported_nor_reverted(lab):
    lab.former.nbctl("lsp-set-enabled", "p2", "disabled")
    confirm_replica(lab)
    lab.fork()
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled", "--", "set", "Logical_Switch", "sw", "other_config:a=2")
    lab.active.nbctl("ls-add", "later", "--", "lsp-add", "sw", "p3", "--", "acl-del", "sw", "--",
                     "clear", "Logical_Switch_Port", "p2", "enabled", "--",
                     "set", "Logical_Switch", "sw", "other_config:b=3", "other_config:c=3")
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch.other_config", "changed Logical_Switch_Port.enabled"])
    lab.apply()
    same(lab.active.nbctl("get", "Logical_Switch", "sw", "other_config", "acls"), '{a="2", b="3", c="3"}\n[]')
    same(names(lab.active, "Logical_Switch_Port"), ["p1", "p2", "p3"])
    same(lab.active.nbctl("get", "Logical_Switch_Port", "p2", "enabled"), "[]")
    assert "rows ACL" in changes(lab, "--all")


@case
def a_marker_proves_that_earlier_updates_were_replicated(lab):
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled")
    confirm_replica(lab)
    lab.fork()
    lab.active.nbctl("clear", "Logical_Switch_Port", "p1", "enabled")
    lab.preserve()
    same(changes(lab), [])


@case
def an_update_before_a_visible_one_is_uncertain(lab):
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled")
    lab.former.nbctl("lsp-set-enabled", "p2", "disabled")
    lab.fork()
    lab.active.nbctl("clear", "Logical_Switch_Port", "p1", "enabled")
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch_Port.enabled uncertain"])


@case
def conflicts_are_skipped_unless_forced(lab):
    lab.fork()
    lab.former.nbctl("set", "Logical_Switch", "sw", "other_config:a=2", "other_config:b=2", "--", "lsp-del", "p2")
    lab.active.nbctl("set", "Logical_Switch", "sw", "other_config:a=3", "--", *set_type("p2", "localnet"))
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch.other_config", "changed Logical_Switch.other_config changed",
                        "deleted Logical_Switch_Port changed"])
    other = lab.copy(lab.active, "other")
    lab.run_script(lab.salvage(), other)
    assert "CONFLICT, skipped" in lab.apply(code=1)
    for server in other, lab.active:
        same(server.nbctl("get", "Logical_Switch", "sw", "other_config"), '{a="3", b="2"}')
        same(names(server, "Logical_Switch_Port"), ["p1", "p2"])
    lab.apply("--force")
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


@case
def a_deletion_spares_rows_that_were_added_below_it(lab):
    lab.fork()
    lab.former.nbctl("ls-del", "sw")
    lab.active.nbctl("lsp-add", "sw", "p3")
    lab.preserve()
    before = lab.dump(lab.active)
    lab.apply(code=1)
    same(lab.dump(lab.active), before)


@case
def impossible_changes_do_not_block_the_others(lab):
    lab.former.nbctl("ls-add", "gone")
    lab.former.nbctl("ls-add", "stays")
    lab.fork()
    lab.former.nbctl("lsp-add", "gone", "orphan", "--", "set", "Logical_Switch_Port", "p1", "name=taken", "--",
                     "lsp-add", "sw", "fine", "--", "lsp-add", "sw", "elsewhere")
    lab.active.nbctl("ls-del", "gone", "--", "lsp-add", "stays", "taken", "--", "lsp-add", "stays", "elsewhere")
    lab.preserve()
    lab.apply("--force", code=1)
    same(re.findall(r"\((.*)\)", lab.active.nbctl("lsp-list", "sw")), ["fine", "p1", "p2"])


@case
def recreated_rows_are_not_duplicated(lab):
    lab.fork()
    rule = ["to-lport", "1", "arp", "drop"]
    lab.former.nbctl("ls-add", "again", "--", "lsp-add", "again", "p3", "--", "acl-add", "again", *rule, "--",
                     "acl-add", "sw", *rule)
    lab.active.nbctl("ls-add", "again", "--", "acl-add", "again", *rule)
    lab.preserve()
    same(changes(lab), ["rows ACL", "rows Logical_Switch_Port"])
    lab.apply()
    same([len(lab.active.nbctl("acl-list", name).splitlines()) for name in ("again", "sw")], [1, 2])
    assert "(p3)" in lab.active.nbctl("lsp-list", "again")


@case
def a_partial_apply_does_not_hide_the_conflicts(lab):
    lab.fork()
    lab.former.nbctl(*set_type("p1", "a"))
    lab.former.nbctl("ls-add", "new")
    lab.active.nbctl(*set_type("p1", "b"))
    lab.preserve()
    lab.apply(code=1)
    same(changes(lab), ["changed Logical_Switch_Port.type changed"])


@case
def a_compacted_file_reverts_nothing_and_says_why(lab):
    lab.fork()
    lab.former.nbctl("acl-del", "sw", "--", "lsp-set-enabled", "p1", "disabled", "--", "ls-add", "new")
    lab.former.ctl("ovsdb-server/compact")
    lab.active.nbctl("ls-add", "later")
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch_Port.enabled uncertain", "rows Logical_Switch"])
    same([lab.report()[key] for key in ("base_known", "undecided")], [False, 2])
    assert "point of divergence is unknown" in lab.apply(code=1)
    same(names(lab.active, "Logical_Switch"), ["later", "sw"])


@case
def changes_after_a_compaction_are_exact(lab):
    lab.former.ctl("ovsdb-server/compact")
    lab.fork()
    lab.active.ctl("ovsdb-server/compact")
    lab.former.nbctl("acl-del", "sw", "--", "lsp-set-enabled", "p1", "disabled")
    lab.preserve()
    restores_everything(lab)


@case
def an_interrupted_resync_deletes_nothing(lab):
    lab.fork()
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled")
    lab.preserve()
    reset = {}
    for table, uuid in lab.dump(lab.former):
        reset.setdefault(table, {})[uuid] = None
    append_record(lab, reset)
    same(changes(lab), ["changed Logical_Switch_Port.enabled"])


@case
def a_damaged_file_is_an_error(lab):
    lab.fork()
    lab.former.nbctl("ls-add", "new")
    lab.preserve()
    with open("%s/%s.db" % (lab.aside, lab.name), "r+b") as file:
        file.seek(file.read().index(b'"p1"') + 1)
        file.write(b"q")
    assert "checksum" in lab.apply(code=2)


@case
def another_schema_version_loses_nothing_silently(lab):
    confirm_replica(lab)
    schema = load_schema("nb")
    del schema["cksum"], schema["tables"]["BFD"]["columns"]["options"]
    schema["tables"]["Logical_Switch_Port"]["columns"]["added"] = {"type": "boolean"}
    del schema["tables"]["Logical_Switch_Port"]["columns"]["type"], schema["tables"]["Chassis_Template_Var"]
    run("ovsdb-tool", "convert", lab.former.path, lab.write("new", schema), lab.directory + "/converted")
    lab.active = lab.start("converted")
    lab.former.nbctl(*set_type("p1", "x"), "--", "lsp-set-enabled", "p1", "disabled", "--", "acl-del", "sw", "--",
                     "create", "Chassis_Template_Var", "chassis=c", "--",
                     "create", "BFD", "logical_port=p", "dst_ip=i", "options:k=v")
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch_Port.enabled", "changed Logical_Switch_Port.type schema",
                        "deleted ACL", "rows BFD partial", "rows Chassis_Template_Var schema"])
    lab.apply("--force", code=1)
    same(changes(lab), ["changed BFD.options schema", "changed Logical_Switch_Port.type schema",
                        "rows Chassis_Template_Var schema"])


@case
def a_result_stored_by_0_2_0_hides_only_what_it_could_see(lab):
    lab.fork()
    lab.former.nbctl("ls-add", "deleted_later")
    lost = lab.former.nbctl("create", "Logical_Switch", "name=lost", "--",
                            "lsp-set-enabled", "p1", "disabled", "--", *set_type("p2", "undone_later"))
    lab.former.nbctl("acl-del", "sw")
    lab.preserve()
    lab.write("%s/%s.lost.json" % (lab.aside, lab.name), {
        "rows": [{"table": "Logical_Switch", "uuid": lost, "row": {"name": "lost"}}], "links": [], "changed": []})
    same(changes(lab), ["changed Logical_Switch_Port.enabled", "deleted ACL", "rows Logical_Switch"])


@case
def a_restored_row_does_not_make_later_records_look_lost(lab):
    prod = lab.former.nbctl("create", "Logical_Switch", "name=prod")
    for command in ("ls-del prod", "ls-add keep", "ls-add gone", "set Logical_Switch keep other_config:x=1",
                    "ls-add last"):
        lab.former.nbctl(*command.split())
    lab.fork()
    lab.active.nbctl("ls-del", "gone", "--", "clear", "Logical_Switch", "keep", "other_config")
    lab.active.transact({"op": "insert", "table": "Logical_Switch", "uuid": prod, "row": {"name": "prod"}})
    lab.preserve()
    same(changes(lab), ["changed Logical_Switch.other_config uncertain", "deleted Logical_Switch uncertain",
                        "rows Logical_Switch uncertain"])
    before = lab.dump(lab.active)
    lab.apply(code=1)
    same(lab.dump(lab.active), before)


def resync(lab):
    """Replaces the former active with a server that started empty and replicated from it."""
    run("ovsdb-tool", "create", lab.directory + "/synced", lab.directory + "/schema")
    lab.former = lab.start("synced", "--sync-from=" + lab.former.method)
    wait_for(lambda: "replicating" in lab.former.ctl("ovsdb-server/sync-status"))
    lab.former.ctl("ovsdb-server/disconnect-active-ovsdb-server")


@case
def a_resync_may_hide_a_deletion(lab):
    lab.fork()
    lab.former.nbctl("acl-del", "sw")
    resync(lab)
    lab.preserve(kind="active")
    same([lab.report()[key] for key in ("base_known", "undecided")], [False, 1])


@case
def a_replica_that_only_missed_later_changes_has_nothing(lab):
    resync(lab)
    lab.fork()
    lab.active.nbctl("ls-add", "later", "--", "lsp-set-enabled", "p1", "disabled")
    for _ in "as it is", "compacted":
        lab.preserve(kind="replica")
        same([changes(lab), lab.report()["undecided"]], [[], 0])
        lab.former.ctl("ovsdb-server/compact")


@case
def a_reference_to_a_recreated_row_is_a_conflict(lab):
    lab.former.nbctl("pg-add", "deny")
    lab.fork()
    lab.former.nbctl("pg-set-ports", "deny", "p1")
    lab.active.nbctl("lsp-del", "p1")
    lab.active.nbctl("lsp-add", "sw", "p1")
    lab.preserve()
    same(changes(lab), ["changed Port_Group.ports recreated"])
    lab.apply("--force")
    same(lab.active.nbctl("--bare", "--columns=ports", "list", "Port_Group"),
         lab.active.nbctl("get", "Logical_Switch_Port", "p1", "_uuid"))


@case
def an_update_that_a_replica_merged_with_the_insert_is_uncertain(lab):
    lab.fork()
    uuid = lab.active.nbctl("create", "Logical_Router", "name=r")
    lab.active.nbctl("set", "Logical_Router", "r", "options:later=1")
    lab.preserve(kind="replica")
    append_record(lab, {"Logical_Router": {uuid: {"name": "r", "enabled": False}}})
    same(changes(lab), ["changed Logical_Router.enabled uncertain"])


def script_refuses(lab, *later):
    script = lab.salvage().replace("--timeout=60", "--timeout=1")
    other = lab.copy(lab.active, "other%d" % len(lab.servers))
    other.nbctl(*later)
    before = lab.dump(other)
    lab.run_script(script, other, code=142)
    same(lab.dump(other), before)


@case
def the_script_spares_rows_that_changed_after_it_was_printed(lab):
    lab.fork()
    lab.former.nbctl("ls-del", "sw")
    lab.preserve()
    script_refuses(lab, "lsp-add", "sw", "newport")
    script_refuses(lab, *set_type("p1", "localnet"))
    restores_everything(lab)


@case
def the_script_checks_map_keys(lab):
    lab.fork()
    lab.former.nbctl("set", "Logical_Switch", "sw", "other_config:c=2")
    lab.preserve()
    script_refuses(lab, "set", "Logical_Switch", "sw", "other_config:c=3")
    script = lab.salvage()
    lab.active.nbctl("set", "Logical_Switch", "sw", "other_config:b=3")
    lab.run_script(script, lab.active)
    same(lab.active.nbctl("get", "Logical_Switch", "sw", "other_config"), '{a="1", b="3", c="2"}')


@case
def unverified_rows_are_applied_only_if_forced(lab):
    lab.former.ctl("ovsdb-server/compact")
    lab.fork()
    lab.active.nbctl("acl-del", "sw")
    lab.preserve()
    assert "insert ACL" in lab.apply(code=1)
    same(lab.active.nbctl("acl-list", "sw"), "")
    assert "create ACL" in lab.salvage()
    lab.apply("--force")
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


@case
def only_address_sets_are_merged(lab):
    lab.former.nbctl("create", "Address_Set", "name=set")
    lab.fork()
    for server, value in (lab.former, "a"), (lab.active, "b"):
        server.nbctl("set", "Logical_Switch_Port", "p1", "addresses=" + value, "--",
                     "add", "Address_Set", "set", "addresses", value)
    lab.preserve()
    same(changes(lab), ["changed Address_Set.addresses", "changed Logical_Switch_Port.addresses changed"])
    lab.apply(code=1)
    same(lab.active.nbctl("get", "Address_Set", "set", "addresses", "--", "lsp-get-addresses", "p1"), "[a, b]\nb")
    other = lab.copy(lab.active, "other")
    lab.run_script(lab.salvage("--force"), other)
    lab.apply("--force")
    same([server.nbctl("lsp-get-addresses", "p1") for server in (other, lab.active)], ["a", "a"])


@case
def a_second_apply_reverts_nothing(lab):
    lab.fork()
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled", "--", "ls-add", "x", "--", "ls-add", "y")
    lab.former.nbctl("set", "Logical_Switch", "y", "other_config:k=1")
    lab.preserve()
    lab.apply()
    lab.active.nbctl("clear", "Logical_Switch_Port", "p1", "enabled", "--", "ls-del", "x", "--",
                     "clear", "Logical_Switch", "y", "other_config")
    same(changes(lab), ["changed Logical_Switch.other_config changed", "changed Logical_Switch_Port.enabled changed",
                        "rows Logical_Switch changed"])
    before = lab.dump(lab.active)
    lab.apply(code=1)
    same(lab.dump(lab.active), before)
    lab.apply("--force")
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


@case
def a_router_is_restored_without_its_learned_routes(lab):
    lab.fork()
    lab.former.nbctl("lr-add", "r", "--", "lr-route-add", "r", "10.1.0.0/16", "10.0.0.1", "--",
                     "--id=@learned", "create", "Logical_Router_Static_Route", "ip_prefix=learned", "nexthop=n",
                     "external_ids:ic-learned-route=x", "--", "add", "Logical_Router", "r", "static_routes", "@learned")
    lab.preserve()
    other = lab.copy(lab.active, "other")
    lab.run_script(lab.salvage(), other)
    lab.apply()
    for server in other, lab.active:
        same(server.nbctl("--bare", "--columns=ip_prefix", "list", "Logical_Router_Static_Route"), "10.1.0.0/16")


def write_large(lab):
    addresses = ["10.%d.%d.1" % divmod(number, 256) for number in range(12000)]
    ports = [["named-uuid", "p%d" % number] for number in range(1500)]
    lab.former.transact(
        {"op": "insert", "table": "Address_Set", "row": {"name": "large", "addresses": ["set", addresses]}},
        {"op": "insert", "table": "Port_Group", "row": {"name": "all", "ports": ["set", ports]}},
        {"op": "insert", "table": "Logical_Switch", "row": {"name": "large", "ports": ["set", ports]}},
        *({"op": "insert", "table": "Logical_Switch_Port", "uuid-name": port[1],
           "row": {"name": "port-" + port[1], "enabled": False}}
          for port in ports))


@case
def large_values_and_groups_fit(lab):
    lab.fork()
    write_large(lab)
    lab.preserve()
    restores_everything(lab)


@case
def large_deletions_fit(lab):
    write_large(lab)
    lab.fork()
    lab.former.nbctl("ls-del", "large", "--", "pg-del", "all", "--", "destroy", "Address_Set", "large")
    lab.preserve()
    restores_everything(lab)


@case
def a_replica_applies_on_the_active_over_tls(lab):
    key, certificate = lab.directory + "/key", lab.directory + "/certificate"
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
        "-nodes", "-subj", "/CN=test", "-keyout", key, "-out", certificate)
    tls = ["--private-key=" + key, "--certificate=" + certificate, "--ca-cert=" + certificate]
    log = lab.directory + "/log"
    lab.fork("--remote=pssl:0:127.0.0.1", "--log-file=" + log, *tls)
    with open(log) as file:
        port = re.search(r"listening on port (\d+)", file.read()).group(1)
    replica = lab.copy(lab.active, "replica", "--sync-from=ssl:127.0.0.1:" + port, *tls)
    wait_for(lambda: "replicating" in replica.ctl("ovsdb-server/sync-status"))
    write_large(lab)
    lab.former.nbctl("lsp-set-enabled", "p1", "disabled")
    lab.preserve(replica)
    lab.apply()
    lab.apply()
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


@case
def a_concurrent_change_is_not_overwritten(lab):
    """The comparison sees the old value on one server, and the write goes to another."""
    lab.fork()
    stale = lab.copy(lab.active, "stale")
    lab.former.nbctl(*set_type("p1", "lost"), "--", "ls-add", "new")
    lab.active.nbctl(*set_type("p1", "concurrent"))
    replica = lab.copy(lab.active, "replica", "--sync-from=" + lab.active.method)
    wait_for(lambda: "replicating" in replica.ctl("ovsdb-server/sync-status"))
    replica.method = stale.method
    lab.preserve(replica)
    before = lab.dump(lab.active)
    assert "nothing was changed" in lab.apply(code=2)
    same(lab.dump(lab.active), before)
    lab.run_script(lab.salvage().replace("--timeout=60", "--timeout=1"), lab.active, code=142)
    same(lab.active.nbctl("lsp-get-type", "p1"), "concurrent")


@case
def what_another_row_has_taken_is_not_restored(lab):
    claims.write(lab.former, claims.SETUP)
    lab.fork()
    claims.step(lab.former, claims.ALL_TAKEN, claims.CREATE)
    claims.step(lab.active, claims.ALL_TAKEN, claims.TAKE)
    lab.preserve()
    before = lab.dump(lab.active)
    same(claims.refused(lab.report()), claims.TAKEN_TABLES)
    lab.run_script(lab.salvage(), lab.active)
    lab.apply(code=1)
    assert_same_rows(lab.dump(lab.active), before)
    lab.apply("--force")
    same(lab.active.nbctl("lr-nat-list", "gw").count("192.0.2.7"), 2)


@case
def a_key_of_another_parent_or_one_that_was_shared_is_no_conflict(lab):
    claims.write(lab.former, claims.SETUP + " -- " + claims.FREE_SETUP)
    lab.fork()
    claims.step(lab.former, claims.FREE, claims.CREATE)
    claims.step(lab.active, claims.FREE, claims.TAKE)
    lab.preserve()
    report = lab.report()
    same((report["conflicts"], len(report["rows"]), len(report["changed"])), (0, 4, 1))


def insert_namesakes(server):
    server.transact(*({"op": "insert", "table": table, "uuid": FIRST, "row": {"name": "same"}}
                      for table in ("Logical_Switch", "Logical_Router")))


@case
def equal_rows_with_one_uuid_do_not_cancel_out(lab):
    lab.serve(lab.former, FIRST)
    insert_namesakes(lab.former)
    lab.fork()
    lab.former.transact(*({"op": "update", "table": table, "where": [["name", "==", "same"]], "row": {"name": "new"}}
                          for table in ("Logical_Switch", "Logical_Router")))
    lab.promote()
    lab.preserve(kind="active")
    same(changes(lab), ["changed Logical_Router.name", "changed Logical_Switch.name"])
    same(lab.report()["in_doubt"], False)


@case
def a_switch_and_a_router_with_one_uuid_are_restored(lab):
    lab.fork()
    insert_namesakes(lab.former)
    lab.preserve()
    restores_everything(lab)


@case
def an_applied_change_does_not_stand_for_that_of_a_namesake(lab):
    insert_namesakes(lab.former)
    lab.fork()
    for table in "Logical_Switch", "Logical_Router":
        lab.former.nbctl("set", table, "same", "external_ids:key=lost")
    lab.preserve()
    lab.active.nbctl("set", "Logical_Router", "same", "external_ids:key=later")
    lab.apply(code=1)
    lab.active.nbctl("clear", "Logical_Router", "same", "external_ids")
    lab.apply()
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


@case
def a_script_refuses_one_uuid_twice_in_a_transaction(lab):
    lab.fork()
    lab.former.nbctl("ls-add", "first")
    insert_namesakes(lab.former)
    lab.former.nbctl("lb-add", "lb", "192.0.2.1", "192.0.2.2")
    lab.former.nbctl("ls-lb-add", "same", "lb")
    lab.former.nbctl("lr-lb-add", "same", "lb")
    lab.preserve()
    assert "run 'ovnha salvage --apply'" in lab.salvage()
    lab.run_script(lab.salvage(), lab.active, code=1)
    same(names(lab.active, "Logical_Switch"), ["sw"])
    lab.apply()
    assert_same_rows(lab.dump(lab.active), lab.dump(lab.former))


@case
def a_child_of_a_namesake_is_not_the_lost_row(lab):
    lab.former.transact({"op": "insert", "table": "Port_Group", "row": {"name": "pg"},
                         "uuid": lab.former.nbctl("get", "Logical_Switch", "sw", "_uuid")})
    lab.fork()
    lab.former.nbctl("acl-add", "sw", "to-lport", "7", "ip6", "drop")
    lab.active.nbctl("acl-add", "pg", "to-lport", "7", "ip6", "drop")
    lab.preserve()
    same(changes(lab), ["rows ACL"])


@case
def an_error_names_the_file_once(lab):
    lab.fork()
    lab.preserve()
    append_record(lab, {"Logical_Switch": {FIRST: None}})
    same(lab.salvage(code=2).count(lab.name), 1)


@case
def previous_files_are_listed(lab):
    lab.fork()
    lab.preserve()
    path = lab.directory + "/ovndb/previous/nb.0001-01.20260101T000000Z.5.none.db"
    os.mkdir(os.path.dirname(path))
    shutil.copy(lab.former.path, path)
    environment = dict(os.environ, OVNHA_DURABLE_DIR=lab.directory)
    assert path in run(OVNHA, "salvage", env=environment)
    same(json.loads(run(OVNHA, "salvage", "--json", env=environment))["previous"],
         [{"db": "nb", "path": path, "time": "20260101T000000Z", "rows": 5,
           "size": os.path.getsize(path)}])


@case
def options_that_make_no_sense_are_refused(lab):
    lab.fork()
    lab.preserve()
    assert "--yes requires --apply" in lab.salvage("--yes", code=3)
    assert "cannot be combined" in lab.salvage("--apply", "--done", code=3)


main(TESTS)
