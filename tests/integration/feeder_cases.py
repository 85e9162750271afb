# SPDX-License-Identifier: Apache-2.0
"""The feeder between real servers: one case for each rule of a resume."""

import copy
import json
import os
import pwd
import shutil
import socket
import subprocess
import time

from feeder_lab import (FEEDER, LINKED_SCHEMA, SCHEMA, Node, assert_equal_dumps, change, change_holder, drop, hold,
                        leave_dangling, main, named, optional, put, record, uuid_of)
from gate_lab import DB, HOST, LIMIT, REPLICA_PORT, Refused, Session, case, require_ipv6, run, same, wait_for

TCP_LISTENER, TCP_SOURCE = "--remote=ptcp:%d:%s" % (REPLICA_PORT, HOST), "tcp:%s:%d" % (HOST, REPLICA_PORT)


def counts(status):
    return tuple(status["resume"][key] for key in ("method", "inserted", "updated", "deleted"))


def mutate(name, column, mutator, value):
    return {"op": "mutate", **named(name), "mutations": [[column, mutator, value]]}


def append(node, data):
    node.kill()
    with open(node.file, "ab") as file:
        file.write(data)
    node.restart()


def flip_byte(path, text):
    with open(path, "r+b") as file:
        file.seek(file.read().index(text))
        file.write(b"?")


def schema_with(**columns):
    schema = copy.deepcopy(SCHEMA)
    schema["tables"]["Item"]["columns"].update(columns)
    return schema


def play_replica(feeder):
    """Requests the database as a replica does, and returns the session."""
    replica = Session(feeder.socket)
    replica.call("get_server_id")
    replica.call("get_schema", DB)
    replica.request("monitor", DB, DB, {})
    return replica


def without_replica(lab, *options):
    active, node = lab.pair()
    feeder = node.follow(active, *options)
    feeder.question()
    node.detach()
    feeder.until(lambda status: status["state"] == "idle")
    return active, feeder


@case
def only_the_differences_are_sent(lab):
    active, replica = lab.pair()
    for node in active, replica:
        node.write(*(put("item%d" % i, data="x" * 200) for i in range(500)))
    active.write(put("new"), change("item1", flag=True), drop("item2"))
    replica.write(put("discarded"), change("item3", data=""))
    size = os.path.getsize(replica.file)
    status = replica.follow(active).reach()
    same(counts(status), ("compare", 1, 2, 2))
    same(status["resume"]["fetched"], 3)
    assert os.path.getsize(replica.file) < size + 1000
    assert_equal_dumps(replica, active)


@case
def equal_rows_with_different_histories_are_not_fetched(lab):
    active, replica = lab.pair()
    active.write(put("a", tags=["set", ["x", "y"]], options=["map", [["k", 1], ["l", 2]]], count=1, flag=True))
    active.write(mutate("a", "tags", "delete", "x"), mutate("a", "options", "delete", "k"))
    active.write(change("a", tags=["set", ["y", "z"]], options=["map", [["l", 3]]], count=2, flag=False))
    active.write(change("a", ratio=0.1, data='"/\\\x01\u00e9'), put("gone"))
    active.write(drop("gone"))
    append(replica, record('{"Item": {"%s": {"name": "\\u0061", "count": ["set", [2]], "ratio": 1.0e-1, '
                           '"data": "\\"\\/\\\\\\u0001\\u00E9", "tags": ["set", ["z", "y"]], "flag": false, '
                           '"options": ["map", [["l", 3]]]}}}' % uuid_of("a").upper()))
    status = replica.follow(active).reach()
    same((counts(status), status["resume"]["fetched"], status["resume"]["discards"]),
         (("compare", 0, 0, 0), 0, False))
    assert_equal_dumps(replica, active)


@case
def a_write_between_the_sums_and_the_monitor_arrives(lab):
    active, replica = lab.pair()
    feeder = replica.follow(active)
    sums = feeder.ask(feeder.question())
    active.write(change("common", data="changed"), put("new"))
    feeder.ctl("feeder/answer", sums)
    same(counts(feeder.reach()), ("compare", 1, 1, 0))
    assert_equal_dumps(replica, active)


@case
def a_write_after_the_last_answer_arrives(lab):
    active, replica = lab.pair()
    feeder = replica.follow(active)
    feeder.answer()
    lists = feeder.ask(feeder.question())
    active.write(change("common", data="x" * (3 << 20)), put("new"))
    feeder.ctl("feeder/answer", lists)
    same(counts(feeder.reach()), ("compare", 1, 1, 0))
    assert_equal_dumps(replica, active)


@case
def a_compaction_of_the_active_restarts_the_comparison(lab):
    active, replica = lab.pair()
    for node in active, replica:
        node.write(change("common", data="first"))
        node.ctl("ovsdb-server/compact")
    feeder = replica.follow(active)
    sums = feeder.ask(feeder.question())
    size = os.path.getsize(active.file)
    active.write(change("common", data="later"))
    active.ctl("ovsdb-server/compact")
    same(os.path.getsize(active.file), size)
    feeder.ctl("feeder/answer", sums)
    same(counts(feeder.reach()), ("compare", 0, 1, 0))
    assert_equal_dumps(replica, active)


@case
def endless_compactions_lead_to_fetching_every_row(lab):
    def compact():
        active.write(mutate("common", "ratio", "+=", 1))
        active.ctl("ovsdb-server/compact")
    active, replica = lab.pair()
    replica.write(put("discarded"))
    same(counts(replica.follow(active).reach(between=compact)), ("fetch", 0, 1, 1))
    assert_equal_dumps(replica, active)


@case
def ephemeral_columns_are_fetched(lab):
    active, replica = lab.pair()
    for node in active, replica:
        node.write({"op": "insert", "table": "Link", "uuid": uuid_of("link"), "row": {"status": node.name}})
    same(counts(replica.follow(active).reach()), ("compare", 0, 0, 0))
    assert_equal_dumps(replica, active)


@case
def many_differences_take_several_answers(lab):
    active, replica = lab.pair()
    for node in active, replica:
        append(node, record({"Item": {uuid_of(str(i)): {"name": str(i)} for i in range(9000)}}))
    active.write(*({"op": "delete", "table": "Item", "where": [["_uuid", "==", ["uuid", uuid_of(str(i))]]]}
                   for i in range(1500)), *(put("new%d" % i) for i in range(500)))
    answers = []
    same(counts(replica.follow(active).reach(between=lambda: answers.append(1))), ("compare", 500, 0, 1500))
    assert len(answers) > 4
    assert_equal_dumps(replica, active)


@case
def a_nearly_empty_replica_asks_for_no_lists(lab):
    active, replica = lab.pair()
    append(active, record({"Link": {uuid_of(str(i)): {} for i in range(16000)}}))
    feeder = replica.follow(active, "--hold")
    feeder.answer()
    status = feeder.until(lambda status: status["question"] or status["resume"])
    same(status["question"] or counts(status), ("fetch", 16000, 0, 0))


@case
def without_an_answer_every_row_is_fetched(lab):
    active, replica = lab.pair()
    active.write(put("new"))
    replica.write(put("discarded"))
    feeder = replica.follow(active, "--answer-timeout=1")
    same(counts(feeder.until(lambda status: status["state"] == "replicating")), ("fetch", 1, 0, 1))
    assert_equal_dumps(replica, active)
    feeder = replica.follow(active)
    feeder.answer()
    feeder.question()
    feeder.ctl("feeder/answer")
    same(counts(feeder.reach()), ("fetch", 0, 0, 0))
    assert_equal_dumps(replica, active)


@case
def after_a_question_of_another_format_every_row_is_fetched(lab):
    active, replica = lab.pair()
    active.write(put("new"))
    replica.write(put("discarded"))
    feeder = replica.follow(active)
    feeder.ctl("feeder/answer", feeder.ask(json.dumps({**json.loads(feeder.question()), "format": 1})))
    status = feeder.until(lambda status: status["question"] or status["state"] == "replicating")
    same(counts(status), ("fetch", 1, 0, 1))
    assert_equal_dumps(replica, active)


@case
def the_wait_for_an_answer_can_be_extended(lab):
    active, replica = lab.pair()
    active.write(put("new"))
    feeder = replica.follow(active, "--answer-timeout=3000")
    question = feeder.question()
    # fault: the answer is postponed beyond its timeout.
    until = time.monotonic() + 5
    while time.monotonic() < until:
        feeder.ctl("feeder/postpone")
        time.sleep(0.1)
    same(feeder.question(), question)
    same(counts(feeder.until(lambda status: status["state"] == "replicating")), ("fetch", 1, 0, 0))


@case
def a_late_or_invalid_answer_is_ignored(lab):
    active, replica = lab.pair()
    feeder = replica.follow(active)
    sums = feeder.ask(feeder.question())
    feeder.ctl("feeder/answer", sums)
    question = feeder.question()
    for text in sums, "{", "[]":
        same(json.loads(feeder.ctl("feeder/answer", text))["question"], question)
    same(counts(feeder.reach())[0], "compare")


@case
def another_server_or_file_does_not_answer(lab):
    active, replica = lab.pair()
    other = Node(lab, "other")
    other.write(put("common"))
    shutil.copy(active.file, lab.path("old"))
    active.write(put("new"))
    feeder = replica.follow(other, source="unix:" + active.replication)
    assert "another server" in feeder.reach()["last_error"]
    assert_equal_dumps(replica, active)
    os.rename(lab.path("old"), active.file)
    assert "open files" in replica.follow(active).reach()["last_error"]
    assert_equal_dumps(replica, active)


@case
def a_damaged_file_of_the_active_is_reported(lab):
    active, replica = lab.pair()
    active.write(put("damaged"))
    flip_byte(active.file, b"damaged")
    feeder = replica.follow(active)
    feeder.ctl("feeder/answer", feeder.ask(feeder.question(), code=3))
    same(counts(feeder.reach()), ("fetch", 1, 0, 0))
    assert_equal_dumps(replica, active)


@case
def a_damaged_file_of_the_replica_stays_unchanged(lab):
    active, replica = lab.pair()
    replica.write(put("damaged"))
    flip_byte(replica.file, b"damaged")
    status = replica.follow(active).until(lambda status: status["failure"] or status["resume"])
    same((status["failure"], status["state"]), ("damaged", "idle"))
    same(replica.names(), ["common", "damaged"])


@case
def repeated_members_in_a_file_are_refused(lab):
    active, replica = lab.pair()
    row = '"%s":' % uuid_of("common")
    for text in ('{"Item":{@{"data":"","data":"new"}}}', '{"Item":{@{"flag":true},@{}}}', '{"Item":{@null,@{}}}',
                 '{"Item":{@{"flag":true}},"Item":{}}'):
        active.ctl("ovsdb-server/compact")
        append(active, record(text.replace("@", row)))
        feeder = replica.follow(active)
        feeder.ctl("feeder/answer", feeder.ask(feeder.question(), code=3))
        same(counts(feeder.reach())[0], "fetch")
        assert_equal_dumps(replica, active)


@case
def a_torn_record_of_the_replica_is_no_damage(lab):
    active, replica = lab.pair()
    active.write(put("new"))
    size = os.path.getsize(replica.file)
    append(replica, record({"Item": {uuid_of("new"): {"name": "new", "data": "x" * 500}}})[:-2])
    status = replica.follow(active).reach()
    same((counts(status), status["resume"]["offset"]), (("compare", 1, 0, 0), size))
    assert_equal_dumps(replica, active)


@case
def a_replica_that_skips_rows_never_counts_as_attached(lab):
    active, replica = lab.pair()
    with open(replica.file, "ab") as file:
        file.write(record({"Item": {uuid_of("unloaded"): {"name": "unloaded"}}}))
    feeder = replica.follow(active)
    feeder.answer()
    feeder.answer()
    status = feeder.until(lambda status: status["failure"] or status["state"] == "replicating")
    same((status["failure"], status["resumes"]), ("mismatch", 0))


@case
def with_full_no_hash_is_trusted(lab):
    active, replica = lab.pair()
    for node in active, replica:
        node.write(put("unchanged"))
    with open(replica.file, "rb") as file:
        before = file.read()
    same(counts(replica.follow(active, "--full").reach()), ("full", 0, 0, 0))
    replica.detach()
    replica.write(change("common", data="not in the file"))
    with open(replica.file, "wb") as file:
        file.write(before)
    replica.follow(active, "--full").until(lambda status: status["failure"] or status["resumes"])
    same(replica.dump(), active.dump())


@case
def with_hold_the_previous_file_is_reported_first(lab):
    active, replica = lab.pair()
    replica.write(put("discarded"))
    file = os.stat(replica.file)
    feeder = replica.follow(active, "--hold")
    status = feeder.reach("ready")
    same([status["resume"][key] for key in ("device", "inode", "offset", "rows", "discards")],
         [file.st_dev, file.st_ino, file.st_size, 2, True])
    active.write(put("later"))
    try:
        feeder.ctl("feeder/apply", status["session"] + 1)
        assert False, "[data-loss] another session's ID was accepted"
    except Refused:
        same((replica.names(), feeder.status()["read"]), (["common", "discarded"], 0))
    feeder.ctl("feeder/apply", status["session"])
    feeder.reach()
    assert_equal_dumps(replica, active)


@case
def a_compaction_of_the_replica_voids_the_reported_offset(lab):
    active, replica = lab.pair()
    replica.write(put("discarded"))
    feeder = replica.follow(active, "--hold")
    session = feeder.reach("ready")["session"]
    replica.ctl("ovsdb-server/compact")
    status = json.loads(feeder.ctl("feeder/apply", session))
    same((status["state"], status["failure"], replica.names()), ("idle", None, ["common", "discarded"]))


@case
def the_position_is_what_the_replica_has_read(lab):
    def received():
        port = feeder.status()["stream"].split()[1]
        line = run("ss", "-Htni", "dst", HOST, "sport", "=", ":" + port)
        return int(line.split("bytes_received:")[1].split()[0]), int(line.split()[1])
    lab.certificates("ca", "node")
    tls = lab.tls_options("node")
    active, replica = lab.pair(TCP_LISTENER, "--remote=pssl:%d:%s" % (REPLICA_PORT + 1, HOST), *tls)
    for source in TCP_SOURCE, "ssl:%s:%d" % (HOST, REPLICA_PORT + 1):
        feeder = replica.follow(active, *tls, source=source)
        feeder.reach()
        before = feeder.until(lambda status: status["read"] == received()[0])["read"]
        replica.pause()
        active.write(put(source))
        wait_for(lambda: (now := received())[0] > before and now[1] == 0)
        assert feeder.status()["read"] == before, "[data-loss] an unread update counts as read"
        replica.resume()
        feeder.until(lambda status: status["read"] == received()[0])


@case
def a_stopped_replica_holds_back_the_active(lab):
    active, replica = lab.pair()
    feeder = replica.follow(active)
    before = feeder.reach()["read"]
    replica.pause()
    active.write(change("common", data="x" * (2 << 20)))
    # Each round lets both processes move more than 20 kB.
    for _ in range(100):
        feeder.status()
        assert "backlog" in active.ctl("memory/show")
    same(feeder.status()["read"], before)
    replica.resume()
    assert_equal_dumps(replica, active)


@case
def what_a_dead_active_has_sent_is_delivered(lab):
    active, replica = lab.pair(TCP_LISTENER)
    feeder = replica.follow(active, source=TCP_SOURCE)
    feeder.reach()
    replica.pause()
    active.write(put("last", data="x" * 400000))
    active.dump()
    wait_for(lambda: "backlog" not in active.ctl("memory/show"))
    active.kill()
    replica.resume()
    feeder.until(lambda status: status["state"] == "idle")
    wait_for(lambda: replica.names() == ["common", "last"])
    assert replica.is_replica()


@case
def probes_are_answered_during_a_resume(lab):
    active, feeder = without_replica(lab)
    replica = play_replica(feeder)
    feeder.question()
    replica.request("echo", id="echo")
    same(replica.receive()["id"], "echo")


@case
def the_active_does_not_drop_a_waiting_feeder(lab):
    def outlive_an_idle_client():
        Session((HOST, REPLICA_PORT)).rest()
        Session((HOST, REPLICA_PORT)).rest()
        same(feeder.status()["session"], session)
    schema = schema_with(remotes=optional({"type": "uuid", "refTable": "Remote"}))
    schema["tables"]["Remote"] = {"columns": {"target": {"type": "string"},
                                              "inactivity_probe": optional("integer", max=1)}}
    active, replica = lab.pair("--remote=db:Test,Item,remotes", schema=schema)
    active.write({"op": "insert", "table": "Remote", "uuid-name": "new",
                  "row": {"target": TCP_LISTENER.split("=")[1], "inactivity_probe": 1000}},
                 change("common", remotes=["named-uuid", "new"]))
    active.dump()
    feeder = replica.follow(active, "--hold", source=TCP_SOURCE)
    session = feeder.until(lambda status: status["question"])["session"]
    outlive_an_idle_client()
    feeder.reach("ready")
    outlive_an_idle_client()


@case
def every_wait_has_a_deadline(lab):
    active, replica = lab.pair()
    replica.write(put("kept"))
    active.pause()
    feeder = replica.follow(active, "--timeout=300", "--hold")
    feeder.until(lambda status: "no progress" in status["last_error"])
    replica.attach()
    feeder.until(lambda status: status["last_error"].endswith((" 600 ms", " 1200 ms", " 2400 ms")))
    active.resume()
    feeder = replica.follow(active, "--timeout=1000", "--hold", "--full")
    feeder.until(lambda status: "no progress" in status["last_error"])
    same(replica.names(), ["common", "kept"])


@case
def a_replica_without_exclusions_reloads(lab):
    active, replica = lab.pair()
    replica.write(put("discarded"))
    same(replica.follow(active, excluded=[]).reach()["resume"], None)
    assert_equal_dumps(replica, active)
    status = replica.follow(active, excluded=["Link"]).until(
        lambda status: status["last_error"] or status["state"] == "replicating")
    assert "only some tables" in status["last_error"], status


@case
def a_newer_schema_gets_default_values(lab):
    newer = schema_with(note={"type": "string"}, extra=optional("integer"))
    newer["tables"]["Added"] = {"isRoot": True, "columns": {"name": {"type": "string"}}}
    active, replica = lab.pair(replica_schema=newer)
    for node in active, replica:
        node.write(put("unchanged"))
    active.write(put("new"))
    for options, method in ([], "compare"), (["--answer-timeout=1"], "fetch"):
        replica.detach()
        replica.write(change("common", note="own", extra=1), {"op": "insert", "table": "Added", "row": {}})
        feeder = replica.follow(active, *options)
        status = feeder.reach() if method == "compare" else feeder.until(lambda s: s["resumes"])
        same(counts(status), (method, int(method == "compare"), 1, 1))
        assert_equal_dumps(replica, active, {"Item": {"note": "", "extra": ["set", []]}})


@case
def a_default_that_the_replica_would_reject_is_not_sent(lab):
    active = Node(lab, "active")
    replica = Node(lab, "replica", schema=schema_with(level={"type": {"key": {"type": "integer", "minInteger": 1}}}))
    for operation in put("common"), change("common", data="changed"):
        replica.detach()
        active.write(operation)
        replica.follow(active).reach()
    assert_equal_dumps(replica, active, {"Item": {"level": 0}})
    replica.detach()
    replica.write(change("common", level=5))
    feeder = replica.follow(active, "--full")
    same(feeder.until(lambda status: status["failure"] or not replica.is_replica())["failure"], "unusable")


@case
def wider_column_types_replicate(lab):
    def kinds(*names):
        return optional({"type": "string", "enum": ["set", names]}, max=len(names))
    active, replica = lab.pair(
        schema=schema_with(kind=kinds("a", "b"), networks=optional("string", min=1)),
        replica_schema=schema_with(kind=kinds("a", "b", "c"), networks=optional("string")))
    active.write(put("new", kind="b"))
    replica.write(put("discarded", kind="c"))
    status = replica.follow(active).reach()
    same((counts(status), status["widened"]), (("compare", 1, 1, 1), True))
    active.write(change("common", kind=["set", ["a", "b"]]))
    assert_equal_dumps(replica, active)
    assert replica.follow(active, excluded=[]).reach()["widened"]
    assert_equal_dumps(replica, active)


@case
def only_the_replica_confirms_a_round_of_the_gate(lab):
    lab.certificates("ca", "active", "replica")
    active, replica = lab.pair("--remote=ptcp:%d:%s" % (REPLICA_PORT - 1, HOST))
    gate = lab.start_gate(*lab.tls_options("active"))
    feeder = replica.follow(active, "--hold", *lab.tls_options("replica"),
                            source="ssl:%s:%d" % (HOST, REPLICA_PORT))
    feeder.answer()
    session = gate.new_replica()
    same(str(gate.replica(session)["peer_port"]), feeder.status()["stream"].split()[1])
    gate.ctl("gate/await", session)
    client = lab.write("during")
    gate.holds(client)
    status = feeder.reach("ready")
    gate.holds(client)
    feeder.ctl("feeder/apply", status["session"])
    client.reply()
    assert replica.has_written("during"), "[data-loss] an acknowledged write is missing"
    feeder.reach()
    replica.pause()
    client = lab.write("after")
    gate.holds(client)
    replica.resume()
    client.reply()
    assert replica.has_written("after"), "[data-loss] an acknowledged write is missing"
    assert_equal_dumps(replica, active)


@case
def tls_over_ipv6_checks_the_certificate(lab):
    require_ipv6()
    with socket.socket(socket.AF_INET6) as free:
        free.bind(("::1", 0))
        port = free.getsockname()[1]
    lab.certificates("ca", "active", "replica")
    lab.certificates("other")
    active, replica = lab.pair("--remote=pssl:%d:[::1]" % port, *lab.tls_options("active"))
    active.write(put("large", data="x" * (1 << 20)))
    source = "ssl:[::1]:%d" % port
    feeder = replica.follow(active, *lab.tls_options("replica", "other"), source=source)
    assert "TLS with " + source in feeder.until(lambda s: s["last_error"] or s["question"])["last_error"]
    shutil.copy(lab.path("ca.pem"), lab.path("other.pem"))
    replica.attach()
    same(feeder.reach()["stream"].split()[2:], ["::1", str(port)])
    assert_equal_dumps(replica, active)


@case
def the_probe_tells_servers_apart(lab):
    def probe(program):
        done = subprocess.run([FEEDER, "--probe", program], capture_output=True, text=True, timeout=LIMIT)
        return done.returncode, done.stderr.count("\n")
    same(probe("ovsdb-server"), (0, 0))
    same(probe(lab.path("missing")), (1, 1))
    # The real server, with a file that it does not write to.
    with open(lab.path("other"), "w") as file:
        file.write('#!/bin/sh\ncp "$1" "$1.copy"\nfile=$1.copy\nshift\nexec ovsdb-server "$file" "$@"\n')
    os.chmod(file.name, 0o755)
    same(probe(file.name), (2, 1))


@case
def the_feeder_resumes_without_privileges(lab):
    active, replica = lab.pair()
    active.write(put("new"))
    for path in lab.directory, replica.directory, replica.file, active.directory, active.replication:
        os.chmod(path, 0o777)
    user = pwd.getpwuid(os.geteuid()) if os.geteuid() else pwd.getpwnam("nobody")
    feeder = replica.follow(active, "--user", user.pw_name)
    same(counts(feeder.reach()), ("compare", 1, 0, 0))
    same((int(feeder.field("Uid")[1]), int(feeder.field("CapEff")[0], 16), os.stat(feeder.socket).st_uid),
         (user.pw_uid, 0, user.pw_uid))


@case
def the_options_of_a_daemon_of_1_4_0_are_accepted(lab):
    active, replica = lab.pair()
    same(counts(replica.follow(active, "--replica=" + replica.control).reach())[0], "compare")


@case
def invalid_options_are_explained(lab):
    active, feeder = without_replica(lab)
    for words, message in [(["--active=tcp:node1:6643"], "numeric address"), (["--timeout=0"], "'0'"),
                           (["--active=ssl:127.0.0.1:1"], "--private-key"), (["--what"], "'--what'"),
                           (["--answer={}", "--server=" + active.unix], "invalid question"),
                           (["--detach"], "another feeder"), (["--relay=" + DB], "excludes --database")]:
        done = subprocess.run(feeder.argv + words, capture_output=True, text=True, timeout=LIMIT)
        assert done.returncode == 1 and message in done.stderr, done


def holders(lab):
    nodes = lab.pair(schema=LINKED_SCHEMA)
    for node in nodes:
        node.write(*hold("held"))
    return nodes


@case
def a_dangling_reference_on_the_active_server_is_no_difference(lab):
    active, replica = holders(lab)
    leave_dangling(active, "held")
    replica.write(drop("held"), change_holder(name="changed", items=["set", []]))
    same(counts(replica.follow(active).reach()), ("compare", 0, 0, 0))


@case
def a_resume_removes_a_dangling_reference_that_only_the_files_share(lab):
    active, replica = holders(lab)
    for node in active, replica:
        leave_dangling(node, "held")
    active.ctl("ovsdb-server/compact")
    active.kill()
    active.restart()
    replica.follow(active).reach()
    same(replica.dump()["Holder", uuid_of("holder")]["items"], ["set", []])


@case
def a_replica_reloads_if_the_target_of_a_dangling_reference_returns(lab):
    active, replica = holders(lab)
    leave_dangling(replica, "held")
    feeder = replica.follow(active)
    while (status := feeder.until(lambda s: s["question"] or s["failure"] or s["resume"]))["question"]:
        feeder.answer()
    same((status["failure"], replica.names()), ("reload", ["common"]))


def with_kept_hashes(*nodes):
    for node in nodes:
        node.write(*(put("row %d" % n) for n in range(500)))
        node.keep_hashes()


@case
def a_replica_adds_its_later_changes_to_its_kept_hashes(lab):
    active, replica = lab.pair()
    with_kept_hashes(active, replica)
    replica.write(change("row 1", data="ahead"), drop("row 2"), put("extra"))
    active.write(change("row 3", data="behind"), drop("row 2"), put("new"))
    status = replica.follow(active).reach()
    same((status["resume"]["kept"], counts(status)), (True, ("compare", 1, 2, 1)))
    assert_equal_dumps(replica, active)
    replica.ctl("ovsdb-server/compact")
    same(replica.follow(active).reach()["resume"]["kept"], False)


@case
def kept_hashes_do_not_hide_damage_that_a_server_has_met(lab):
    active, replica = lab.pair()
    with_kept_hashes(active, replica)
    replica.kill()
    with open(replica.file, "r+b") as file:
        file.seek(file.read().index(b"row 7"))
        file.write(b"R")
    replica.restart()
    same(replica.follow(active).until(lambda status: status["failure"])["failure"], "damaged")


@case
def a_replica_scans_if_a_weak_target_returns_that_its_kept_hashes_have(lab):
    active, replica = lab.pair()
    with_kept_hashes(active, replica)
    replica.write(drop("row 2"))
    status = replica.follow(active).reach()
    same((status["resume"]["kept"], counts(status)), (False, ("compare", 1, 0, 0)))


@case
def kept_hashes_do_not_hide_a_dangling_reference(lab):
    active, replica = holders(lab)
    with_kept_hashes(active, replica)
    leave_dangling(replica, "held")
    feeder = replica.follow(active)
    while (status := feeder.until(lambda s: s["question"] or s["failure"] or s["resume"]))["question"]:
        feeder.answer()
    same(status["failure"], "reload")


@case
def a_set_that_left_its_default_is_equal_after_either_server_has_loaded_it(lab):
    active, replica = holders(lab)
    for node in active, replica:
        node.write(change_holder(required="a"))
    for node in replica, active:
        node.kill()
        node.restart()
        replica.follow(active).reach()
        assert_equal_dumps(replica, active)


main()
