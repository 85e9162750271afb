#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""interface.py AGENT OVNHA HELPER OVERVIEW SOURCES: what people and programs use of these, one thing
a line: parameters with defaults, commands, options, exit codes, keys of JSON, metrics, attributes."""

import json
import os
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

agent, ovnha, helper, overview, sources = sys.argv[1:]
nothing = tempfile.TemporaryDirectory()
environment = {
    "PATH": "/nonexistent",
    "OCF_ROOT": "/usr/lib/ocf",
    "OVNHA_STATE_DIR": nothing.name,
    "OVNHA_DURABLE_DIR": f"{sources}/tests/released/host/var/lib/ovnha",
    "LD_LIBRARY_PATH": os.environ.get("LD_LIBRARY_PATH", ""),
}


def run(*command, **more):
    return subprocess.run(command, env={**environment, **more}, text=True, timeout=300,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL)


def describe_agent(program):
    data = xml.fromstring(run(program, "meta-data").stdout)
    for one in data.iter("parameter"):
        content = one.find("content")
        words = " ".join(option.get("value") for option in content.iter("option"))
        yield f"parameter {one.get('name')}: {content.get('type')} '{content.get('default')}' {words}".rstrip()
    required = [one.get("name") for one in data.iter("parameter") if one.get("required") == "1"]
    yield f"required parameters: {required}"
    for one in data.iter("action"):
        yield f"action {one.get('name')} {one.get('role') or ''}"


def print_agents():
    print(*describe_agent(agent), sep="\n")
    for name in "ovn-northd", "ovn-relay", "cluster-proxy":
        for line in describe_agent(os.path.join(os.path.dirname(agent), name)):
            print(f"{line.rstrip()} ({name})")


def print_exit_codes():
    for action, more in (("meta-data", {}), ("nonsense", {}),
                         ("validate-all", {"OCF_RESKEY_master_ip": "192.0.2.1"}),
                         ("validate-all", {"OCF_RESKEY_master_ip": "nowhere"})):
        print("exit code of the agent's", action, *more.values(), run(agent, action, **more).returncode)
    for words in "--help", "--version", "nonsense", "--nonsense", "status", "doctor --list", "metrics":
        print(f"exit code of ovnha {words}:", run(ovnha, *words.split()).returncode)


def print_words():
    text = run(ovnha, "--help").stdout
    for name in re.findall(r"^  ([a-z][a-z-]*) ", text, re.M):
        print("command", name)
        own = run(ovnha, name, "--help").stdout.split("\nExample:")[0]
        for option, letter in re.findall(r"^  (--[a-z-]+) .*\((-.)\)$", own, re.M):
            if option not in ("--help", "--version", "--resource"):
                print("option", option, letter, "of", name)
        text += own
    for option in re.findall(r"--[a-z-]+", text):
        print("option", option)
    for line in run(ovnha, "doctor", "--list").stdout.splitlines():
        print("doctor's check", line.split()[0])


def print_keys(name, value):
    if isinstance(value, dict):
        for key, inner in value.items():
            print_keys(f"{name}.{key}", inner)
    elif isinstance(value, list):
        for inner in value:
            print_keys(f"{name}[]", inner)
    elif value is not None:
        print(f"json {name}: {'number' if type(value) in (int, float) else type(value).__name__}")
    if name.endswith(".schema"):
        print(f"json {name} = {value}")


def print_json():
    data = f"{sources}/tests/data"
    for name, words in (
            ("doctor", f"doctor --cib {data}/pacemaker/busy.cib.xml"),
            ("timeline", f"timeline {data}/journal/failover.jsonl"),
            ("salvage", "--resource ovndb salvage")):
        print_keys(name, json.loads(run(ovnha, "--json", *words.split()).stdout))
    durable = f"{sources}/tests/released/0.3.0/host/var/lib/ovnha"
    for name in "history", "salvage", "kept":
        print_keys(name, json.loads(run(ovnha, "--json", name, OVNHA_DURABLE_DIR=durable).stdout))


def print_overview(*changes):
    status, metrics = run(overview, *changes).stdout.split("\n", 1)
    print_keys("status", json.loads(status))
    for name, kind in re.findall(r"^# TYPE (\S+) (\S+)", metrics, re.M):
        print("metric", name, kind)
    for name, labels in re.findall(r"^(\w+)\{(.*)\}", metrics, re.M):
        print("sample", name, *re.findall(r"(\w+)=", labels))


def print_strings():
    """What they say only in a cluster is in the programs as it is."""
    inside = open(helper, "rb").read()
    for name in ("ovnha-%s-record", "ovnha-%s-%s", "in-sync", "awaits", "set-aside", "certificate-ends",
                 "synchronous", "ended", "held-since", "disk-trouble", "rejected", "not-served"):
        if name.encode() + b"\0" in inside:
            print("attribute", name)
    if b"tls-trouble\0" in open(agent, "rb").read():
        print("attribute tls-trouble")
    inside = open(os.path.join(os.path.dirname(agent), "ovn-relay"), "rb").read()
    for name in "degraded", "no-database", "replaced":
        if name.encode() + b"\0" in inside:
            print("attribute", name)
    # A compiler keeps a text that ends another one there.
    for text in set(re.findall(rb"[a-z-]+(?=\0)", open(ovnha, "rb").read())):
        for start in range(len(text)):
            print("word", text[start:].decode())


print_agents()
print_exit_codes()
print_words()
print_json()
print_overview()
print_overview("synchronous; node1 backup 1")
print_strings()
