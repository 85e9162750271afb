# SPDX-License-Identifier: Apache-2.0
"""What `ovnha undo` lists and applies after particular histories, and `ovnha salvage` of a backup."""

import json
import os
import re
import shutil
import time

import claim_cases as claims
from salvage_lab import assert_same_rows, main, run, same
from undo_lab import RECORD, Lab, now

TESTS = []


def case(function):
    def test():
        with Lab() as lab:
            lab.former.nbctl(*"lr-add r -- lrp-add r rp 00:00:00:00:00:01 10.0.0.1/24 -- ls-add sw -- lsp-add sw p1 "
                             "-- lsp-add sw p2 -- acl-add sw to-lport 100 ip4 allow -- ls-add other -- "
                             "set Logical_Switch other other_config:a=1 other_config:b=1".split())
            lab.former.nbctl("pg-add", "pg", "p1")
            function(lab, lab.former)
    TESTS.append((function.__name__.replace("_", " "), test))


def mistake(node, commands="lr-del r -- ls-del sw"):
    since = now()
    node.nbctl(*commands.split())
    return since, now()


def conflicts(report):
    return sorted({entry["conflict"] for kind in ("rows", "links", "changed", "deleted", "unlinks")
                   for entry in report[kind] if entry["conflict"]})


def says(text, *parts):
    for part in parts:
        assert part in text, (part, text)


@case
def a_deletion_is_reverted_in_one_transaction_after_a_backup(lab, node):
    before = lab.dump(node)
    window = mistake(node)
    node.nbctl("ls-add", "later")
    broken, n = lab.dump(node), node.count_records()
    preview = node.undo(*window)
    says(preview, 'deleted Logical_Router "r"', 'deleted Logical_Switch_Port "p1"', "lr-del r -- ls-del sw")
    assert "later" not in preview, preview
    says(preview, "Transactions selected: 1 of 1.")
    same((node.count_records(), node.backups()), (n, []))
    node.nbctl("ls-add", "after-the-preview")
    node.ovnha(*preview.splitlines()[-1].split()[1:])
    same(node.count_records(), n + 2)
    same(node.names("Logical_Switch"), ["after-the-preview", "later", "other", "sw"])
    assert_same_rows({key: row for key, row in lab.dump(node).items() if key in before}, before)
    with open(node.backups()[0] + "/manifest.json") as file:
        same(json.load(file)["databases"][0]["rows"]["Logical_Router"], 0)
    says(node.undo(*window, "--yes"), "Nothing to undo")
    since = now()
    node.nbctl("ls-del", "after-the-preview")
    undone = [t for t in node.undo_json(window[1], since)["transactions"] if "ovnha undo" in t["comment"]]
    node.undo(window[1], None, "--yes", undone[0]["id"])
    assert_same_rows(lab.dump(node), broken)


@case
def single_transactions_are_selected(lab, node):
    since = now()
    for name in "abc":
        node.nbctl("ls-add", name)
    listed = node.undo_json(since)["transactions"]
    same([[(row["action"], row["name"]) for row in t["rows"]] for t in listed], [[("inserted", name)] for name in "abc"])
    node.compact()
    says(node.undo(since, None, "--yes", "0badcafe", codes=[2]), "no transaction '0badcafe'")
    node.undo(since, None, "--yes", listed[0]["id"], listed[2]["id"])
    same(node.names("Logical_Switch"), ["b", "other", "sw"])


@case
def transactions_are_selected_by_table_and_action(lab, node):
    since = now()
    for command in ("lsp-del p1", "lsp-add other new", "lr-del r", "lsp-del p2", "acl-del sw"):
        node.nbctl(*command.split())
    says(node.undo(since, None, "--table", "ACL,Port", codes=[2]), "no table 'Port'")
    says(node.undo(since, None, "--action", "deleted,", codes=[2]), "invalid --action ''")
    says(node.undo(since, None, "--table", "ACL", "--action", "inserted,updated"), "no client has made such a change")
    preview = node.undo(since, None, "--table", "logical_switch_port,ACL", "--action", "deleted")
    node.ovnha(*preview.splitlines()[-1].split()[1:])
    same((node.names("Logical_Switch_Port"), node.names("Logical_Router")), (["new", "p1", "p2"], []))
    says(node.nbctl("acl-list", "sw"), "ip4")


@case
def the_printed_times_are_accepted(lab, node):
    since, _ = mistake(node)
    window = re.search("Window: (.*) to (.*)", node.undo(since, TZ="CET-1")).groups()
    says(node.undo(*window), 'deleted Logical_Router "r"')


@case
def later_changes_of_the_same_value_are_conflicts(lab, node):
    window = mistake(node, "set Logical_Switch other other_config:a=2 other_config:b=2 -- lsp-set-addresses p1 router")
    node.nbctl("set", "Logical_Switch", "other", "other_config:a=3")
    node.nbctl(*"set Logical_Switch other other_config:a=2 -- add Logical_Switch_Port p1 addresses unknown".split())
    says(node.undo(*window), "CONFLICT, skipped: changed by a later transaction")
    node.undo(*window, "--yes", codes=[1])
    same(node.nbctl("get", "Logical_Switch", "other", "other_config"), '{a="2", b="1"}')
    same(node.nbctl("get", "Logical_Switch_Port", "p1", "addresses"), "[router, unknown]")
    node.undo(*window, "--yes", "--force")
    same(node.nbctl("get", "Logical_Switch", "other", "other_config"), '{a="1", b="1"}')
    same(node.nbctl("get", "Logical_Switch_Port", "p1", "addresses"), "[]")


@case
def a_row_that_was_created_again_is_not_duplicated(lab, node):
    window = mistake(node)
    node.nbctl("lr-add", "r", "--", "lsp-add", "other", "p1")
    same(conflicts(node.undo_json(*window, "--yes", codes=[1])), ["depends", "duplicate", "recreated"])
    same((node.names("Logical_Router"), node.names("Logical_Switch_Port")), (["r"], ["p1"]))


def reuse(node, cases):
    """The window in which the rows were removed."""
    claims.step(node, cases, claims.CREATE)
    since = now()
    claims.step(node, cases, claims.REMOVE)
    until = now()
    claims.step(node, cases, claims.TAKE)
    return since, until


@case
def what_another_row_has_taken_is_not_restored(lab, node):
    claims.write(node, claims.SETUP)
    window = reuse(node, claims.ALL_TAKEN)
    before = lab.dump(node)
    same(claims.refused(node.undo_json(*window, "--yes", codes=[1])), claims.TAKEN_TABLES)
    assert_same_rows(lab.dump(node), before)
    says(node.undo(*window, "--yes", "--force"), "forced: another row now has the same address")
    same(node.nbctl("lr-nat-list", "gw").count("192.0.2.7"), 2)


@case
def a_key_of_another_parent_or_one_that_was_shared_is_no_conflict(lab, node):
    claims.write(node, claims.SETUP + " -- " + claims.FREE_SETUP)
    report = node.undo_json(*reuse(node, claims.FREE), "--yes")
    same((report["conflicts"], len(report["rows"]), len(report["changed"])), (0, 4, 1))


@case
def a_key_returns_if_the_undo_releases_it(lab, node):
    claims.write(node, claims.SETUP)
    claims.step(node, claims.ALL_TAKEN, claims.CREATE)
    before, since = lab.dump(node), now()
    claims.step(node, claims.ALL_TAKEN, claims.REMOVE)
    claims.step(node, claims.ALL_TAKEN, claims.TAKE)
    node.undo(since, None, "--yes")
    assert_same_rows(lab.dump(node), before)


@case
def only_one_of_the_former_owners_of_an_address_returns(lab, node):
    since = now()
    for address in ("10.0.0.1", "10.0.0.2"):
        node.nbctl("lr-nat-add", "r", "dnat_and_snat", "192.0.2.7", address)
        node.nbctl("lr-nat-del", "r")
    deletions = [t["id"] for t in node.undo_json(since)["transactions"][1::2]]
    node.undo(since, None, "--yes", *deletions, codes=[1])
    same(node.nbctl("lr-nat-list", "r").count("192.0.2.7"), 1)


@case
def a_row_that_is_deleted_again_stays_deleted(lab, node):
    window = mistake(node, "lr-del r")
    node.undo(*window, "--yes")
    node.nbctl("lr-del", "r")
    node.undo(*window, "--yes", codes=[1])
    same(node.names("Logical_Router"), [])


@case
def a_child_that_lost_its_other_parent_is_not_collected(lab, node):
    acl = node.nbctl("--bare", "--columns=_uuid", "list", "ACL")
    window = mistake(node, "add Logical_Switch other acls " + acl)
    node.nbctl("acl-del", "sw")
    node.undo(*window, "--yes", codes=[1])
    same(node.nbctl("--bare", "--columns=_uuid", "list", "ACL"), acl)


@case
def what_daemons_write_is_left_alone(lab, node):
    since = now()
    node.mark("generation")
    node.nbctl(*"set NB_Global . nb_cfg=5 options:mac_prefix=0a options:max_tunid=9 -- "
               "set Logical_Switch_Port p1 up=true".split())
    node.nbctl(*"--id=@c create Connection target=x external_ids:ovnha-owner=ovndb -- "
               "add NB_Global . connections @c".split())
    same(node.undo_json(since)["transactions"], [])
    before = node.dump(list(lab.schema["tables"]))
    node.nbctl("set", "NB_Global", ".", "external_ids:mine=1")
    node.undo(since, None, "--yes")
    assert_same_rows(node.dump(list(lab.schema["tables"])), before)


@case
def ports_keep_their_dynamic_addresses_unless_those_were_reused(lab, node):
    node.nbctl("set", "Logical_Switch_Port", "p1", 'dynamic_addresses="0a:00:00:00:00:01 10.0.0.2"', "tag_request=0",
               "tag=7", "--", "set", "Logical_Switch_Port", "p2", 'dynamic_addresses="0a:00:00:00:00:02 10.0.0.3"')
    window = mistake(node, "lsp-del p1 -- lsp-del p2")
    node.nbctl("lsp-add", "sw", "p3", "--", "set", "Logical_Switch_Port", "p3",
               'dynamic_addresses="0a:00:00:00:00:03 10.0.0.3"')
    node.undo(*window, "--yes")
    same([node.nbctl("get", "Logical_Switch_Port", port, "dynamic_addresses", "tag").split("\n")
          for port in ("p1", "p2")], [['"0a:00:00:00:00:01 10.0.0.2"', "7"], ["[]", "[]"]])


@case
def a_tag_returns_with_the_request_that_replaced_it(lab, node):
    node.nbctl("set", "Logical_Switch_Port", "p1", "tag=3")
    window = mistake(node, "set Logical_Switch_Port p1 tag_request=5")
    node.nbctl("set", "Logical_Switch_Port", "p1", "tag=5")  # as ovn-northd does
    node.undo(*window, "--yes")
    same(node.nbctl("get", "Logical_Switch_Port", "p1", "tag_request", "tag").split(), ["[]", "3"])


def race(node, window, command):
    """The command follows the backup, which asks for the version at its end, and lies between the plan and the transaction."""
    os.mkdir(node.home + "/bin")
    with open(os.open(node.home + "/bin/ovsdb-client", os.O_WRONLY | os.O_CREAT, 0o700), "w") as file:
        file.write('#!/bin/sh\n%s "$@" && if [ "$1" = --version ]; then ovn-nbctl --no-leader-only --db=%s %s; fi\n'
                   % (shutil.which("ovsdb-client"), node.method, command))
    node.undo(*window, "--yes", codes=[1], PATH=node.home + "/bin:" + os.environ["PATH"])


@case
def a_weak_reference_that_races_with_the_undo_is_kept(lab, node):
    node.nbctl("pg-add", "group")
    window = mistake(node, "lb-add lb 192.0.2.1 192.0.2.2 -- lsp-add other port")
    race(node, window, "ls-lb-add other lb -- pg-set-ports group port")
    says(node.nbctl("ls-lb-list", "other"), "192.0.2.1")
    says(node.nbctl("get", "Port_Group", "group", "ports"), node.nbctl("get", "Logical_Switch_Port", "port", "_uuid"))


@case
def a_write_that_races_with_the_undo_is_kept(lab, node):
    window = mistake(node, "set Logical_Switch other other_config:a=2 -- ls-add new -- lr-del r")
    race(node, window, "set Logical_Switch other other_config:a=3 -- lsp-add new raced")
    same(node.nbctl("get", "Logical_Switch", "other", "other_config:a"), '"3"')
    same((node.names("Logical_Router"), node.names("Logical_Switch_Port")), (["r"], ["p1", "p2", "raced"]))


@case
def nothing_changes_without_a_backup_or_out_of_sync(lab, node):
    window = mistake(node)
    os.symlink("missing", node.state + "/backups")
    says(node.undo(*window, "--yes", codes=[2]), "no backup was made")
    node.report("may not be promoted", False)
    says(node.undo(*window, "--yes", codes=[2]), "out of sync")
    same(node.names("Logical_Router"), [])


@case
def the_history_of_a_replica_survives_resyncs_and_compactions(lab, node):
    replica = lab.add()
    replica.follow(node)
    before, since = lab.dump(node), now()
    node.nbctl("lr-del", "r", "--", "ls-del", "sw")
    replica.catch_up(node)
    for keep in ("stored", "both", "pinned"):
        replica.promote()
        replica.follow(node)
        replica.compact(keep)
    replica.promote()
    same([t["comment"] for t in replica.undo_json(since)["transactions"]], [None])
    replica.undo(since, None, "--yes")
    assert_same_rows(lab.dump(replica), before)


def check_merged(node, outer, inner):
    """The node has missed the insertion of "a" before `inner`, and that of "b" after it."""
    says(node.undo(inner, None, "--yes", codes=[1]), "merged: all changes since", "A merged transaction is kept")
    says(node.undo(outer, inner, "--yes", codes=[1]), "A merged transaction is kept")
    same(node.names("Logical_Switch"), ["a", "b", "other", "sw"])
    node.undo(outer, None, "--yes")
    same(node.names("Logical_Switch"), ["other", "sw"])


@case
def changes_that_arrive_in_a_resync_are_reverted_only_as_a_whole(lab, node):
    replica = lab.add()
    replica.follow(node)
    outer = now()
    replica.catch_up(node)
    replica.promote()
    node.nbctl("ls-add", "a")
    inner = now()
    node.nbctl("ls-add", "b")
    replica.follow(node)
    replica.promote()
    check_merged(replica, outer, inner)


@case
def even_if_the_replica_compacted_while_it_was_away(lab, node):
    replica = lab.add()
    replica.follow(node)
    outer = now()
    replica.catch_up(node)
    replica.promote()
    node.nbctl("ls-add", "a")
    inner = now()
    replica.compact()
    node.nbctl("ls-add", "b")
    replica.follow(node)
    replica.promote()
    check_merged(replica, outer, inner)


@case
def so_are_those_of_a_file_that_was_not_kept(lab, node):
    outer = now()
    node.mark("barrier")
    node.compact()
    node.nbctl("ls-add", "a")
    inner = now()
    node.nbctl("ls-add", "b")
    node.compact(None)
    check_merged(node, outer, inner)


@case
def so_are_those_of_a_resumed_session(lab, node):
    """A replica's records have no comment.  The marker arrives with the differences, or after them."""
    inserts = [{"op": "insert", "table": "Logical_Switch", "row": {"name": name}} for name in "ab"]
    for key, is_separate in (("generation", False), ("token-node1", True)):
        marker = {"op": "mutate", "table": "NB_Global", "where": [],
                  "mutations": [["external_ids", "insert", ["map", [["ovnha-ovndb-" + key, "1"]]]]]}
        outer = now()
        node.mark("barrier")
        inner = now()
        for operations in [inserts, [marker]] if is_separate else [inserts + [marker]]:
            node.attempt(operations)
        check_merged(node, outer, inner)


@case
def without_periods_every_record_before_a_token_may_be_the_resume(lab, node):
    """The history of 0.4.0, in which the token is late because Southbound resumed later."""
    outer = now()
    node.mark("barrier")
    inner = now()
    node.receive("a", "b")
    time.sleep(1.1)  # fault: the token is late
    node.attempt([{"op": "mutate", "table": "NB_Global", "where": [],
                   "mutations": [["external_ids", "insert", ["map", [["ovnha-ovndb-token-node1", "1"]]]]]}])
    check_merged(node, outer, inner)


@case
def a_record_between_periods_is_as_old_as_the_gap(lab, node):
    outer = now()
    node.record_period(outer, outer, outer, outer)
    with open(node.state + "/undo/periods", "a") as file:
        file.write("1 0 9999999999999 9999999999999 9")  # torn by a power failure
    node.record_period(outer, outer, outer, outer)
    inner = now()
    node.receive("a", "b")
    node.record_period(*4 * [now()])
    check_merged(node, outer, inner)


@case
def a_record_that_arrived_late_is_as_old_as_its_period_says(lab, node):
    begins, outer, inner = now(), now(), now()
    node.receive("a", "b")
    node.record_period(begins, now(), outer, now())
    check_merged(node, outer, inner)


@case
def the_date_is_exact_only_in_a_generation_of_this_node(lab, node):
    for generation, name in (("00000000-0000-0000-0000-000000000000", "a"), (RECORD["generation"], "b")):
        begins = now()
        node.record_period(begins, begins, begins, begins, generation)
        since = now()
        node.receive(name)
        if name == "a":
            node.record_period(*4 * [now()])
        node.undo(since, None, "--yes", codes=[int(name == "a")])
    same(node.names("Logical_Switch"), ["a", "other", "sw"])


@case
def a_record_from_before_the_first_period_is_selected_only_by_its_id(lab, node):
    since = now()
    node.receive("a")
    node.record_period(*4 * [now()])
    report = node.undo_json(since, None, "--yes", codes=[1])
    node.undo(since, None, "--yes", report["transactions"][0]["id"])
    same((report["applied"], node.names("Logical_Switch")), (0, ["other", "sw"]))


def rejoin_after_divergence(node, other):
    os.mkdir(node.state + "/aside")
    shutil.copy(node.file, time.strftime(node.state + "/aside/nb-none-%Y%m%dT%H%M%SZ.db", time.gmtime()))
    node.follow(other)
    node.promote()


@case
def a_discarded_write_that_a_client_has_repeated_is_kept(lab, node):
    other = lab.add()
    other.follow(node)
    other.promote()
    window = mistake(node, "set Logical_Switch other external_ids:v=1")
    other.nbctl("set", "Logical_Switch", "other", "external_ids:v=1")
    rejoin_after_divergence(node, other)
    says(node.undo(*window, "--yes", codes=[1]), "may have discarded")
    same(node.nbctl("get", "Logical_Switch", "other", "external_ids:v"), '"1"')


@case
def a_resync_that_discarded_writes_is_not_reverted(lab, node):
    other = lab.add()
    other.follow(node)
    other.promote()
    node.nbctl("ls-add", "discarded")
    since = now()
    node.mark("barrier")
    rejoin_after_divergence(node, other)
    node.undo(since, None, "--yes", codes=[1])
    same(node.names("Logical_Switch"), ["other", "sw"])


@case
def a_window_beyond_the_history_is_refused_with_the_earliest_time(lab, node):
    since, _ = mistake(node)
    node.compact(None)
    node.nbctl("ls-add", "later")
    refusal = node.undo(since, None, "--yes", codes=[2])
    same(node.names("Logical_Switch"), ["later", "other"])
    node.undo(re.search(r"use --since (\S+),", refusal)[1], None, "--yes")
    same(node.names("Logical_Switch"), ["other"])


def run_command_of_kept(node):
    words = re.search(r"ovnha (undo .*)", node.ovnha("kept"))[1].split()
    same({file["command"] for file in json.loads(node.ovnha("kept", "--json"))["files"]}, {" ".join(["ovnha", *words])})
    return node.ovnha(*words, codes=[0, 1])


@case
def kept_prints_a_window_with_the_whole_history(lab, node):
    mistake(node)
    node.compact()
    node.nbctl("ls-add", "later")
    node.compact()
    says(run_command_of_kept(node), "deleted Logical_Router", "ls-add later")


@case
def kept_prints_a_window_that_begins_after_another_database(lab, node):
    node.nbctl("ls-add", "foreign")
    node.compact()
    os.utime(node.state + "/undo/nb.00000001.db", (time.time() - 60,) * 2)
    other = lab.add()
    other.transact({"op": "insert", "table": "NB_Global", "row": {}})
    node.follow(other)
    node.promote()
    now()
    node.nbctl("ls-add", "later")
    says(run_command_of_kept(node), "ls-add later")


@case
def kept_prints_a_window_that_begins_after_a_damaged_file(lab, node):
    node.compact()
    os.truncate(node.state + "/undo/nb.00000001.db", 100)
    os.utime(node.state + "/undo/nb.00000001.db", (time.time() - 60,) * 2)
    node.nbctl("ls-add", "later")
    says(run_command_of_kept(node), "ls-add later")


@case
def a_damaged_old_file_does_not_hide_the_rest(lab, node):
    since, _ = mistake(node)
    node.compact()
    os.truncate(node.state + "/undo/nb.00000001.db", os.path.getsize(node.state + "/undo/nb.00000001.db") - 9)
    says(node.undo(since), "merged", 'deleted Logical_Router "r"')


@case
def a_preview_shows_names_in_any_script(lab, node):
    since, names = now(), ["交换机", "сеть", "שלום", "é😀"]
    # One of the long names is cut at each byte of a character.
    for name in names + ["x" * n + "😀" * 60 for n in range(4)] + ["a\x7f\x9b\u202e"]:
        node.nbctl("ls-add", name)
    text = node.undo(since)
    for name in names:
        says(text, 'ls-add %s"' % name, 'inserted Logical_Switch "%s"' % name, '{"name":"%s"}' % name)
    says(text, "😀...", r'"a\u007F\u009B\u202E"')


@case
def a_backup_may_have_one_uuid_in_two_tables(lab, node):
    shared, backup = node.nbctl("get", "Logical_Switch", "sw", "_uuid"), lab.directory + "/backup"
    node.transact({"op": "insert", "table": "Logical_Router", "uuid": shared, "row": {"name": "twin"}})
    before = lab.dump(node)
    node.ovnha("backup", "--to", backup)
    for command in "lr-del twin", "ls-del sw":
        mistake(node, command)
        node.ovnha("salvage", "--apply", "--yes", backup)
        assert_same_rows(lab.dump(node), before)
        node.undo(*mistake(node, command), "--yes")
        assert_same_rows(lab.dump(node), before)


@case
def times_are_echoed_with_their_zone(lab, node):
    says(node.undo("2020-01-31 14:03", "2020-01-31T13:05Z", codes=[2], TZ="CET-1"),
         "Window: 2020-01-31 14:03:00 CET (+01:00) to 2020-01-31 14:05:00 CET (+01:00)")
    says(node.undo("20 min ago", codes=[2]), "earliest time")
    says(node.undo("noon", codes=[3]), "invalid --since 'noon'")
    says(node.undo("2999-01-01", codes=[3]), "in the future")
    says(node.undo("1h", "2h", codes=[3]), "is empty")
    says(node.ovnha("undo", "--yes", codes=[3]), "requires --since")


@case
def salvage_restores_the_missing_rows_of_a_backup(lab, node):
    before, backup = lab.dump(node), lab.directory + "/backup"
    node.ovnha("backup", "--to", backup)
    mistake(node)
    node.nbctl("ls-add", "later", "--", "set", "Logical_Switch", "other", "other_config:a=2")
    for source in (backup, backup + "/manifest.json", backup + "/ovnnb_db.db"):
        says(node.ovnha("salvage", source), "create Logical_Router")
    run("tar", "-czf", backup + ".tgz", "-C", backup, ".")
    says(node.ovnha("salvage", backup + ".tgz", codes=[2]), "the directory of a backup", "unpack an archive")
    says(node.ovnha("salvage", "--apply", "--yes", backup, codes=[1]), "changed since the backup")
    same(node.nbctl("get", "Logical_Switch", "other", "other_config:a"), '"2"')
    node.ovnha("salvage", "--apply", "--yes", "--force", backup)
    node.nbctl("ls-del", "later")
    assert_same_rows(lab.dump(node), before)
    same(sorted(os.listdir(backup)), ["manifest.json", "ovnnb_db.db"])


main(TESTS)
