#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""printed_commands.py OVNHA DATA NAME: gives NAME to the nodes, resources and constraints of
faulty configurations, and checks what ovnha prints about them.  See test_printed_commands.sh."""

import json
import re
import subprocess
import sys
from xml.sax.saxutils import escape, unescape

ovnha, data, name = sys.argv[1:]
MARK = "qz"  # begins each name, so that a word with a part of one can be found
PROGRAMS = "pcs crm crm_resource crm_attribute cibadmin ovnha fence_ovnha_delay echo".split()
COMMAND = re.compile(r"(?:^|(?<=: )|(?<=, or ))(?:\{ )?(?:%s) " % "|".join(PROGRAMS))
# The prose that can follow a command, up to the next one.
PROSE = re.compile(r", or:? |; (?!pcs |crm |cibadmin |echo |\})| \((?=[a-z/]+[ .])")

LOCATION = '<rsc_location id="prefer" rsc="ovndb-clone" node="node2" score="50"/>'
FAULTS = [
    ("plain", []),
    ("busy", []),
    ("away", []),
    ("unfenced", []),
    ("bundle", [(r'options="--[^"]*"', 'options="--label=node2"'), (r"<storage-mapping [^>]*>", "")]),
    ("bundle", [(r'(?s)<clone id="ovndb-proxy.*?</clone>', "")]),
    ("plain", [(r"<rsc_colocation [^>]*>", LOCATION), (r'timeout="\d+s"', 'timeout="1s" on-fail="ignore"')]),
    ("plain", [(r'<op [^>]*name="monitor"[^>]*>', ""), (r'<nvpair [^>]*name="notify"[^>]*>', "")]),
    ("plain", [(r'<node id="3"[^>]*/>', ""), (r'("stonith-enabled" value=)"false"', r'\1"true"'),
               ("</resources>", '<primitive id="fence" class="stonith" type="fence_x"/></resources>')]),
]


def write_cib(state, edits):
    with open(f"{data}/{state}.cib.xml", encoding="utf-8") as file:
        text = file.read()
    for old, new in edits:
        text = re.sub(old, new, text)
    # The schema would refuse such IDs, but not such names of nodes.
    text = re.sub(r'validate-with="[^"]*"', 'validate-with="none"', text)
    xml = escape(MARK + name, {'"': "&quot;", "\n": "&#10;"})
    text = re.sub(r'(?<=")(node\d|ovndb(?!-servers)|vip|prefer|fence(?="))|(?<==)node\d',
                  lambda match: xml + match[0], text)
    with open("cib.xml", "w", encoding="utf-8") as file:
        file.write(text)


def run(*arguments):
    text = subprocess.run([ovnha, *arguments], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, timeout=120, check=False).stdout.decode()
    if not text.replace("\n", "").replace("\t", "").isprintable():
        sys.exit(f"ovnha {arguments} prints a control character: {text!r}")
    return text


def cut_prose(command):
    """Prose begins only outside of quotes."""
    masked = re.sub(r"'[^']*'|\\'", lambda match: "x" * len(match[0]), command)
    end = PROSE.search(masked)
    return command[:end.start()] if end else command


def find_commands(text):
    while start := COMMAND.search(text):
        command = cut_prose(text[start.start():])
        text = text[start.start() + len(command):]
        yield command


def find_remedies(value):
    if isinstance(value, list):
        for member in value:
            yield from find_remedies(member)
    elif isinstance(value, dict):
        for key, member in value.items():
            if key in ("pcs", "crm", "advice", "next") and isinstance(member, str):
                yield member
            else:
                yield from find_remedies(member)


def check(command):
    """Each argument has the whole name, or none of it, and no other program runs."""
    functions = "".join(f"{one}() {{ printf '%s\\0' \"$@\" >&2; }}; " for one in PROGRAMS)
    script = f"PATH=/nonexistent; enable -n true; {functions}{command}"
    shell = subprocess.run(["bash", "-c", script], capture_output=True, timeout=60, check=False)
    words = shell.stderr.decode().split("\0")
    if shell.returncode or words[-1] or any("not found" in word for word in words):
        sys.exit(f"the shell fails in: {command}\n{words}")
    for word in words:
        plain = unescape(word, {"&quot;": '"', "&apos;": "'", "&#39;": "'"}).replace("'\\''", "'")
        plain = plain.replace("\\n", "\n")  # as crm_mon escapes it
        if plain.count(MARK) != plain.count(MARK + name) and not re.fullmatch(r"id=[-\w]+", word):
            sys.exit(f"the shell reads {word!r} in: {command}")


commands = set()
for fault in FAULTS:
    write_cib(*fault)
    for arguments in ["doctor", "--cib", "cib.xml"], ["status", "--all"]:
        run(*arguments)
        for remedy in find_remedies(json.loads(run(*arguments, "--json"))):
            commands.update(find_commands(remedy))
write_cib("busy", [])
for command in "switchover", "standby", "unstandby", "ban", "clear", "reinit":
    for line in run(command, "--dry-run", MARK + name + "node2").splitlines():
        commands.update(find_commands(line.strip()))

named = [one for one in sorted(commands) if MARK in one or "UNPRINTABLE" in one]
if len(named) < 30:
    sys.exit(f"only these commands have the name: {named}")
for one in named:
    check(one)
