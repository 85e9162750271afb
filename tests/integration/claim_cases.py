# SPDX-License-Identifier: Apache-2.0
"""Changes that would duplicate what ovn-nbctl keeps unique, for the tests of undo and salvage."""

SETUP = ("ls-add s -- ls-add s2 -- lr-add gw -- lr-add gw2 -- lsp-add s x -- lsp-add s y -- lsp-add s2 z -- "
         "pg-add group -- ha-chassis-group-add ha -- ls-add old-name")

# TABLE: (the commands that create a row, remove it, and give its key to another row).  "+" stands for a blank.
TAKEN = {
    "NAT": [
        ("lr-nat-add gw dnat_and_snat 192.0.2.7 10.0.0.1", "lr-nat-del gw dnat_and_snat 192.0.2.7",
         "lr-nat-add gw dnat_and_snat 192.0.2.7 10.0.0.2"),
        ("lr-nat-add gw dnat_and_snat 192.0.2.11 10.0.0.6", "lr-nat-del gw dnat_and_snat 192.0.2.11",
         "lr-nat-add gw2 dnat_and_snat 192.0.2.11 10.0.0.7"),
        ("lr-nat-add gw snat 192.0.2.8 10.1.0.0/24", "lr-nat-del gw snat 10.1.0.0/24",
         "lr-nat-add gw snat 192.0.2.9 10.1.0.0/24"),
        ("lr-nat-add gw dnat 192.0.2.10 10.0.0.3", "lr-nat-del gw dnat 192.0.2.10",
         "--stateless lr-nat-add gw dnat_and_snat 192.0.2.10 10.0.0.4")],
    "Logical_Switch_Port": [
        ("lsp-add s a -- lsp-set-addresses a 02:00:00:00:00:01+10.0.0.1", "lsp-del a",
         "lsp-add s b -- lsp-set-addresses b 02:00:00:00:00:02+10.0.0.9+10.0.0.1"),
        ("lsp-set-addresses x 02:00:00:00:00:03+2001:db8::1", "lsp-set-addresses x unknown",
         "lsp-set-addresses y 02:00:00:00:00:04+2001:DB8:0::1"),
        ("lsp-add s c -- lsp-set-addresses c 02:00:00:00:00:05+10.0.0.5", "lsp-del c",
         'lsp-add s d -- set Logical_Switch_Port d addresses=dynamic dynamic_addresses="02:00:00:00:00:06+10.0.0.5"')],
    "Logical_Router_Port": [("lrp-add gw r1 02:00:00:00:01:01 10.2.0.1/24", "lrp-del r1",
                             "lrp-add gw r2 02:00:00:00:01:02 10.2.0.1/16")],
    "Logical_Router_Static_Route": [("lr-route-add gw 10.3.0.0/16 10.2.0.2", "lr-route-del gw 10.3.0.0/16",
                                     "--policy=dst-ip lr-route-add gw 10.3.0.0/16 10.2.0.3")],
    "Logical_Router_Policy": [("lr-policy-add gw 5 ip4 drop", "lr-policy-del gw 5 ip4", "lr-policy-add gw 5 ip4 allow")],
    "ACL": [("acl-add s to-lport 5 ip4 drop", "acl-del s to-lport 5 ip4", "acl-add s to-lport 5 ip4 allow"),
            ("acl-add group to-lport 6 ip4 drop", "acl-del group to-lport 6 ip4", "acl-add group to-lport 6 ip4 allow")],
    "QoS": [("qos-add s to-lport 5 ip4 dscp=1", "qos-del s to-lport 5 ip4", "qos-add s to-lport 5 ip4 dscp=2")],
    "HA_Chassis": [("ha-chassis-group-add-chassis ha c1 1", "ha-chassis-group-remove-chassis ha c1",
                    "ha-chassis-group-add-chassis ha c1 2")],
    "Logical_Switch": [("set Logical_Switch old-name name=wanted", "set Logical_Switch wanted name=old-name",
                        "ls-add wanted")],
}

# The same steps, after which the first row can return.
FREE = [
    ("lr-nat-add gw dnat 192.0.2.7 10.0.0.1", "lr-nat-del gw dnat 192.0.2.7", "lr-nat-add gw2 dnat 192.0.2.7 10.0.0.2"),
    ("lr-nat-add gw snat 192.0.2.8 10.1.0.0/24", "lr-nat-del gw snat 10.1.0.0/24",
     "lr-nat-add gw snat 192.0.2.8 10.1.0.0/16"),
    ("lsp-set-addresses x 02:00:00:00:00:01+10.0.0.1", "lsp-set-addresses x",
     "lsp-set-addresses z 02:00:00:00:00:01+10.0.0.1"),
    ("--ecmp lr-route-add gw 10.4.0.0/16 10.2.0.3", "lr-route-del gw 10.4.0.0/16 10.2.0.3",
     "--policy=src-ip lr-route-add gw 10.4.0.0/16 10.2.0.4"),
    ("acl-add s from-lport 5 ip4 drop", "acl-del s from-lport 5 ip4", "--apply-after-lb acl-add s from-lport 5 ip4 allow"),
]
FREE_SETUP = "lr-route-add gw 10.4.0.0/16 10.2.0.2"

CREATE, REMOVE, TAKE = range(3)
ALL_TAKEN = [steps for cases in TAKEN.values() for steps in cases]
TAKEN_TABLES = sorted(table for table, cases in TAKEN.items() for _ in cases)


def write(server, commands):
    server.nbctl("--", *(word.replace("+", " ") for word in commands.split()))


def step(server, cases, number):
    write(server, " -- ".join(steps[number] for steps in cases))


def refused(report):
    """The tables of the rows whose changes were skipped because of another row's key."""
    return sorted(entry["table"] for kind in ("rows", "changed") for entry in report[kind]
                  if entry["skipped"] and entry["conflict"] in ("taken", "recreated"))
