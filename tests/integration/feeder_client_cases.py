# SPDX-License-Identifier: Apache-2.0
"""Clients that resume on another relay, with real servers and relays.

OVNHA_FUZZ_SEED and OVNHA_FUZZ_ROUNDS select the random failovers."""

import copy
import json
import os
import random
import shutil

from feeder_lab import LINKED_SCHEMA, Node, Relay, change, drop, hold, leave_dangling, main, optional, put, uuid_of
from feeder_writes import NAMES, Writer, random_operations
from gate_lab import BACKEND_PORT, CLIENT_PORT, DB, HOST, Session, case, same, wait_for

MARKED = "RBAC_Permission"
SCHEMA = copy.deepcopy(LINKED_SCHEMA)
SCHEMA["tables"][MARKED] = {"isRoot": True, "columns": {"table": {"type": "string"}, "update": optional("string")}}
NO_ID = "00000000-0000-0000-0000-000000000000"
FLAGGED = [["flag", "==", True]]


def elements(value):
    """A column's value as a dictionary.  Each element of a set has the value None."""
    kind, items = value if isinstance(value, list) and value[0] != "uuid" else ("set", [value])
    return {json.dumps(item[0] if kind == "map" else item): item[1] if kind == "map" else None for item in items}


def default(column):
    kind = column["type"] if isinstance(column["type"], dict) else {"key": column["type"], "min": 1}
    return elements({"string": "", "boolean": False}.get(kind["key"], 0)) if kind["min"] else {}


class Client:
    """Keeps its rows and its last transaction ID as an IDL does, but accepts no inconsistent update."""

    def __init__(self, server=None, where=(True,)):
        self.rows, self.last_id, self.where, self.session = {}, NO_ID, list(where), None
        if server:
            self.connect(server)

    def connect(self, server):
        """Returns whether the client has resumed."""
        self.session, self.server = Session(server.unix), server
        tables = {name: [{"columns": list(table["columns"]), "where": self.where if name == "Item" else [True]}]
                  for name, table in SCHEMA["tables"].items()}
        found, self.last_id, updates = self.call("monitor_cond_since", DB, None, tables, self.last_id)
        if not found:
            self.rows = {}
        self.apply(updates)
        return found

    def disconnect(self):
        """Unread updates are lost."""
        self.session = None

    def call(self, method, *params):
        self.session.request(method, *params)
        return self.reply()

    def reply(self):
        while "method" in (message := self.session.receive()):
            _, self.last_id, updates = message["params"]
            self.apply(updates)
        same(message["error"], None)
        return message["result"]

    def read(self):
        self.call("echo")
        return self.rows

    def monitor_only(self, where):
        self.where = where
        self.call("monitor_cond_change", None, None, {"Item": [{"where": where}]})

    def apply(self, updates):
        for table, rows in updates.items():
            columns = SCHEMA["tables"][table]["columns"]
            for uuid, update in rows.items():
                (kind, values), = update.items()
                assert ((table, uuid) in self.rows) == (kind in ("modify", "delete")), "[data-loss] %r" % update
                if kind == "delete":
                    del self.rows[table, uuid]
                    continue
                row = self.rows.setdefault((table, uuid), {name: default(one) for name, one in columns.items()})
                for name, value in values.items():
                    old, new = row[name], elements(value)
                    if kind == "modify" and "unlimited" in str(columns[name]):
                        new = {key: one for key, one in {**old, **new}.items()
                               if not (key in old and key in new and old[key] == new[key])}
                    row[name] = new

    def check(self, active):
        """Compares the rows with those of a new monitor on the active server."""
        found, expected = real_rows(self.read()), Client(active, self.where).rows
        different = [(key, found.get(key), expected.get(key)) for key in found.keys() | expected.keys()
                     if found.get(key) != expected.get(key)]
        assert not different, "[data-loss] %d rows differ, such as %.1000r" % (len(different), different[0])


def real_rows(rows):
    return {key: row for key, row in rows.items() if key[0] != MARKED}


def catch_up(active, *relays):
    for relay in relays:
        wait_for(lambda: real_rows(relay.dump()) == active.dump())


def settle(active, *relays):
    """Also waits until the marker is gone."""
    for relay in relays:
        wait_for(lambda: relay.dump() == active.dump())


def take_turns(process, command):
    """Each turn of its loop handles at least one waiting message."""
    for _ in range(100):
        process.ctl(command)


def new_server(lab, name, schema=SCHEMA):
    """A relay's history has no more values than its database, hence the ballast."""
    node = Node(lab, name, schema=schema)
    node.write(put("common"), put("ballast", tags=["set", ["%d" % i for i in range(5000)]]))
    return node


def new_relay(lab, active, name, **options):
    return Relay(lab, active, "--client-resume", name=name, **options)


def start(lab, n_relays=2):
    active = new_server(lab, "active")
    return [active] + [new_relay(lab, active, "relay%d" % i) for i in range(n_relays)]


def copy_of(active, name):
    """A replica that receives no more writes.  It lacks the ephemeral columns, as after a restart."""
    node = Node(active.lab, name, schema=active.schema)
    node.kill()
    shutil.copy(active.file, node.file)
    node.restart()
    return node


@case
def without_the_option_a_client_reloads(lab):
    active = new_server(lab, "active")
    relay = Relay(lab, active)
    client = Client(relay)
    active.write(put("new"))
    catch_up(active, relay)
    same((client.read(), client.last_id), (Client(active).rows, NO_ID))
    assert not client.connect(relay)


@case
def a_canceled_write_is_marked_for_a_chassis_and_counted_for_others(lab):
    active = new_server(lab, "active")
    relay = Relay(lab, active)
    comments = "ovn-controller", "ovn-controller\nmore", "ovn-controller-vtep", '"comment":"ovn-controller"'
    clients = [Session(relay.unix) for _ in comments]
    clients[0].call("monitor", DB, None, {MARKED: {}})
    active.pause()
    for client, comment in zip(clients, comments):
        client.request("transact", DB, put("a"), {"op": "comment", "comment": comment})
    take_turns(relay, "version")
    take_turns(relay.feeder, "feeder/status")
    active.kill()
    inserted, *rest = (clients[0].receive() for _ in range(3))
    same([list(row) for row in inserted["params"][1][MARKED].values()], [["new"]])
    assert any(message.get("error") == "canceled" for message in rest)
    same(relay.feeder.status()["canceled"], 2)
    assert not any(table == MARKED for table, _ in relay.dump())


@case
def a_client_resumes_on_a_relay_that_has_loaded_the_same_rows(lab):
    active, first = start(lab, 1)
    client = Client(first)
    active.write(put("new", tags=["set", ["b", "c"]], options=["map", [["k", 1]]]))
    active.write(change("new", tags=["set", ["a", "b"]], options=["map", [["k", 2]]], flag=True))
    catch_up(active, first)
    second = new_relay(lab, active, "second")
    settle(active, first, second)
    client.read()
    assert client.connect(second)


@case
def an_idle_relay_has_exactly_the_rows_of_the_server(lab):
    active, relay = start(lab, 1)
    active.write(put("new"), {"op": "insert", "table": MARKED, "row": {"table": "Chassis"}})
    settle(active, relay)


@case
def the_status_tells_whether_the_relay_serves(lab):
    active, relay = start(lab, 1)
    for action, condition in ((relay.pause, "busy"), (relay.resume, "ready"), (active.pause, "stale"),
                              (active.resume, "ready"), (relay.lose_source, "loading"), (relay.kill, "cut-off"),
                              (lambda: (relay.find_source(active), relay.restart()), "ready")):
        before = relay.feeder.until(lambda status: status["relay"] != condition)
        action()
        assert relay.feeder.until(lambda status: status["relay"] == condition)["serial"] > before["serial"]


@case
def a_client_resumes_after_many_transactions_that_it_cannot_see(lab):
    active, first, second = start(lab)
    client = Client(first, FLAGGED)
    for i in range(150):
        second.write(put("unseen%d" % i))
    settle(active, first, second)
    client.read()
    assert client.connect(second)


@case
def a_change_of_conditions_without_rows_hides_no_row(lab):
    """Open vSwitch sends no transaction ID with such a change."""
    active, first, second = start(lab)
    client = Client(first, [["name", "==", "seen"]])
    active.write(put("seen"), put("returns", flag=True))
    catch_up(active, first, second)
    client.read()
    active.write(change("returns", flag=False))
    catch_up(active, first, second)
    client.monitor_only(client.where + FLAGGED)
    client.disconnect()
    active.write(change("returns", flag=True))
    catch_up(active, second)
    client.connect(second)
    client.check(active)


@case
def a_busy_relay_keeps_its_history(lab):
    active, relay = start(lab, 1)
    active.write(put("seen"))
    catch_up(active, relay)
    client = Client(relay)
    client.disconnect()
    relay.pause()
    for i in range(300):
        active.write(change("seen", tags=["set", ["%d" % i, "%d" % (i % 7 + 300)]], options=["map", [["k", i % 3]]]),
                     put("item%d" % i), drop("item%d" % (i - 2)))
    relay.resume()
    catch_up(active, relay)
    assert client.connect(relay)
    client.check(active)


@case
def a_reply_follows_its_update_at_a_busy_relay(lab):
    active, relay = start(lab, 1)
    client = Client(relay)
    relay.feeder.pause()
    client.session.request("transact", DB, put("written"))
    take_turns(relay, "version")  # It forwards the write.
    relay.pause()
    for i in range(50):
        active.write(put("item%d" % i))
    relay.feeder.resume()
    wait_for(lambda: "written" in active.names())
    take_turns(relay.feeder, "feeder/status")
    relay.feeder.pause()
    relay.resume()
    take_turns(relay, "version")
    relay.feeder.resume()
    client.reply()
    assert ("Item", uuid_of("written")) in client.rows


@case
def the_last_rows_of_a_session_have_an_id_at_a_busy_relay(lab):
    active, first, second = start(lab)
    replica, client = copy_of(active, "replica"), Client(first)
    second.pause()
    for i in range(50):
        active.write(put("lost%d" % i))
    catch_up(active, first)
    first.lose_source()
    wait_for(lambda: client.read() == Client(active).rows)
    replica.write(put("later"))  # Otherwise the relay would have the replica's rows before it reads anything.
    second.move_to(replica).reach()
    second.resume()
    catch_up(replica, second)
    assert client.connect(second)
    client.check(replica)


@case
def a_client_reloads_if_its_relay_was_ahead(lab):
    active, first, second = start(lab)
    replica, client = copy_of(active, "replica"), Client(first)
    second.move_to(replica).reach()
    first.feeder.reach()
    active.write(put("lost"))
    catch_up(active, first)
    client.read()
    assert not client.connect(second)
    client.check(replica)


@case
def a_client_reloads_if_the_schemas_differ(lab):
    schema = copy.deepcopy(SCHEMA)
    schema["tables"]["Item"]["columns"]["added"] = optional("string")
    _, first = start(lab, 1)
    second = new_relay(lab, new_server(lab, "other", schema), "second")
    client = Client(first)
    wait_for(lambda: all(real_rows(rows) == rows for rows in (client.read(), second.dump())))
    assert not client.connect(second)


@case
def a_client_reloads_while_a_reference_dangles(lab):
    active, first, second = start(lab)
    active.write(*hold("held"))
    leave_dangling(active, "held")
    for relay in first, second:
        wait_for(lambda: (rows := relay.dump()) == real_rows(rows) and "'changed'" in str(rows))
    client = Client(first)
    assert not client.connect(second)
    assert "dangling" in second.feeder.status()["last_error"]

    active.write({"op": "delete", "table": "Holder", "where": []})
    settle(active, first, second)
    client.read()
    assert client.connect(first)


@case
def behind_a_gate_a_relay_reveals_only_confirmed_writes(lab):
    lab.active = active = Node(lab, "active", "--remote=ptcp:%d:%s" % (BACKEND_PORT, HOST), schema=SCHEMA)
    lab.start_gate().ctl("gate/await")
    replica = lab.add_replica(schema=lab.path("active.schema"))
    client = Client(new_relay(lab, active, "relay", source="tcp:%s:%d" % (HOST, CLIENT_PORT)))
    wait_for(lambda: not client.read())
    replica.pause()
    active.write(put("local"))
    client.session.request("transact", DB, put("forwarded"))
    wait_for(lambda: "forwarded" in active.names())
    lab.gate.holds(client.session)
    same(client.server.names(), [])
    replica.resume()
    client.reply()
    client.check(active)


def random_condition(rng):
    clauses = [["flag", "==", True], ["count", "==", rng.randrange(3)], ["tags", "includes", "a"],
               *(["name", "==", rng.choice(NAMES)] for _ in range(3))]
    return rng.choice([[True], rng.sample(clauses, 1), rng.sample(clauses, 3)])


class Site:
    """Three relays, and clients that do random things."""

    def __init__(self, lab, seed):
        self.rng = rng = random.Random(seed)
        self.active = new_server(lab, "server")
        self.active.write(*map(put, NAMES[1:]))
        self.relays = [new_relay(lab, self.active, "relay%d" % i) for i in range(3)]
        self.clients = [Client(rng.choice(self.relays), random_condition(rng)) for _ in range(8)]
        self.n_resumed = 0

    def connect(self, client):
        self.n_resumed += (found := client.connect(self.rng.choice(self.relays)))
        return found

    def work(self, n):
        rng = self.rng
        for _ in range(n):
            client = rng.choice(self.clients)
            self.active.transact(*random_operations(rng))
            if not client.session:
                self.connect(client)
            else:
                rng.choice([client.read, client.disconnect, lambda: client.monitor_only(random_condition(rng)),
                            lambda: client.call("transact", DB, *random_operations(rng))])()

    def block_a_relay(self):
        relay = self.rng.choice(self.relays)
        relay.pause()
        for _ in range(80):
            self.active.transact(*random_operations(self.rng))
        relay.resume()

    def fail_over(self, replica):
        """Every client that had the last rows must resume."""
        self.active.write(change("common", data=replica.name))
        catch_up(self.active, *self.relays)
        current = [client for client in self.clients if client.session and client.read()]
        for client in self.rng.sample(current, len(current) // 2):
            client.disconnect()
        for relay in self.relays:
            relay.move_to(replica)
        self.active.kill()
        self.active = replica
        for relay in self.relays:
            relay.feeder.reach()
        catch_up(replica, *self.relays)
        for client in current:
            assert self.connect(client), "a client has not resumed"

    def crash(self, replica):
        """The relays stop at different rows, and the clients move while the relays resume."""
        for relay in self.relays:
            self.active.transact(*random_operations(self.rng))
            relay.move_to(replica)
        self.active.kill()
        self.active = replica
        for relay in self.rng.sample(self.relays, 3):
            self.connect(self.rng.choice(self.clients))
            relay.feeder.reach(between=lambda: replica.transact(*random_operations(self.rng)))

    def restart_a_relay(self):
        relay = self.rng.choice(self.relays)
        for client in self.clients:
            if client.server is relay:
                client.disconnect()
        relay.kill()
        relay.restart()
        wait_for(relay.has_loaded)

    def check(self):
        catch_up(self.active, *self.relays)
        for client in self.clients:
            if not client.session:
                self.connect(client)
            client.check(self.active)


@case
def random_failovers_leave_each_client_with_the_right_rows(lab):
    """The seed fixes the actions, but not the timing of the other writers, or which updates the relays merge."""
    site = Site(lab, int(os.environ.get("OVNHA_FUZZ_SEED", 1)))
    rng, n_rounds = site.rng, int(os.environ.get("OVNHA_FUZZ_ROUNDS", 12))
    for i in range(n_rounds):
        with Writer(site.active, rng.random()), Writer(site.active, rng.random()):
            site.work(40)
        rng.choice([site.block_a_relay, site.restart_a_relay, lambda: None])()
        replica = copy_of(site.active, "server%d" % i)
        site.work(rng.choice([0, 3, 20]))  # These writes are lost.
        rng.choice([site.fail_over, site.crash])(replica)
        site.check()
    print("# clients resumed %d times in %d failovers" % (site.n_resumed, n_rounds))
    same([relay.feeder.status()["resumes"] for relay in site.relays], [n_rounds] * 3)


main()
