# SPDX-License-Identifier: Apache-2.0
"""TLS through the gate (clients) and to the gate (replicas)."""

import os
import shutil
import ssl
import subprocess

from gate_lab import (BACKEND_PORT, GATE, HOST, REPLICA_PORT, Refused, Server, Session, case,
                      insert, main, run, same, wait_for)

SB, SB_SCHEMA = "OVN_Southbound", "/usr/share/ovn/ovn-sb.ovsschema"
SOURCE = "ssl:%s:%d" % (HOST, REPLICA_PORT)


def start(lab, *options):
    lab.certificates("ca", "active", "replica")
    lab.start_active()
    return lab.start_gate(*lab.tls_options("active"), *options)


def is_served(tls):
    try:
        return Session((HOST, REPLICA_PORT), tls).call("echo") == []
    except (OSError, EOFError):
        return False


def presented_name(tls):
    session = Session((HOST, REPLICA_PORT), tls)
    return session.socket.getpeercert()["subject"][0][0][1]


def cipher(tls):
    session = Session((HOST, REPLICA_PORT), tls)
    return session.socket.cipher()[:2]


def read(lab, *names):
    texts = []
    for name in names:
        with open(lab.path(name)) as file:
            texts.append(file.read())
    return texts


@case
def a_replica_confirms_over_tls(lab):
    gate = start(lab)
    lab.active.transact(*(insert("initial", 100000) for _ in range(10)))
    replica = lab.add_replica(*lab.tls_options("replica"), source=SOURCE)
    replica.pause()
    client = lab.write("large", 2 << 20)
    gate.holds(client)
    replica.resume()
    client.reply()
    assert replica.has_written("initial") and replica.has_written("large")


@case
def only_certificates_of_the_ca_are_accepted(lab):
    gate = start(lab)
    lab.certificates("other", "stranger")
    shutil.copy(lab.path("replica.key"), lab.path("expired.key"))
    with open(lab.path("ca.cnf"), "w") as file:
        file.write("[ca]\ndefault_ca=c\n[c]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\n"
                   "default_md=sha256\npolicy=p\n[p]\ncommonName=supplied\n")
    open(lab.path("index"), "w").close()
    run("openssl", "ca", "-batch", "-config", "ca.cnf", "-cert", "ca.pem", "-keyfile", "ca.key",
        "-startdate", "20200101000000Z", "-enddate", "20200102000000Z", "-in", "replica.csr",
        "-out", "expired.pem", cwd=lab.directory)
    for tls, reason in [(lab.tls("stranger"), "issuer"), (lab.tls("expired"), "expired"),
                        (lab.tls(None), "did not return a certificate"), (None, "TLS with")]:
        before = gate.status()["last_error"]
        assert not is_served(tls)
        wait_for(lambda: gate.status()["last_error"] != before)
        assert reason in gate.status()["last_error"], gate.status()
    assert is_served(lab.tls("replica"))


@case
def replicas_need_a_certificate_of_the_control_plane(lab):
    lab.certificates("ca", "active", "replica")
    lab.certificates("switchca", "chassis")
    lab.certificates("next", "renewed")
    lab.certificates("northbound", "neutron")
    # A CA that has the name of the control plane's, but not its key.
    os.mkdir(lab.path("twin"))
    run("bash", "-c", '. "$OVNHA_SRCDIR/tests/lib/certificates.sh"; make_ca ca; '
        'make_certificate replica ca', cwd=lab.path("twin"))
    for name, parts in [("all", ["ca", "switchca", "next", "twin/ca"]),
                        ("control", ["next", "northbound"])]:
        with open(lab.path(name + ".pem"), "w") as file:
            file.write("".join(read(lab, *(part + ".pem" for part in parts))))
    lab.start_active()
    gate = lab.start_gate(*lab.tls_options("active", "all"),
                          "--control-ca-cert=" + lab.path("control.pem"))

    def served():
        return [name for name in ("replica", "renewed", "chassis", "neutron", "twin/replica")
                if is_served(lab.tls(name))]
    same(served(), ["replica", "renewed"])
    try:
        gate.ctl("gate/load-tls", *read(lab, "active.key", "active.pem", "all.pem"))
        assert False
    except Refused:
        same(served(), ["replica", "renewed"])
    shutil.copy(lab.path("ca.pem"), lab.path("control.pem"))
    gate.ctl("gate/load-tls", *read(lab, "active.key", "active.pem", "all.pem", "control.pem"))
    same(served(), ["replica"])


@case
def protocols_and_ciphers_are_restricted(lab):
    start(lab, "--ssl-protocols=TLSv1.2", "--ssl-ciphers=ECDHE-ECDSA-AES128-GCM-SHA256")
    tls = lab.tls("replica")
    same(cipher(tls), ("ECDHE-ECDSA-AES128-GCM-SHA256", "TLSv1.2"))
    tls.minimum_version = ssl.TLSVersion.TLSv1_3
    assert not is_served(tls)
    lab.gate.kill()
    lab.start_gate(*lab.tls_options("active"), "--ssl-ciphersuites=TLS_AES_128_GCM_SHA256")
    same(cipher(tls)[0], "TLS_AES_128_GCM_SHA256")


@case
def weak_keys_are_refused_whatever_the_system_allows(lab):
    def check(*options):
        return subprocess.run([GATE, "--check-tls", *lab.tls_options("weak", "weak"), *options],
                              env={**os.environ, "OPENSSL_CONF": file.name}, capture_output=True)
    with open(lab.path("lax.cnf"), "w") as file:
        file.write("openssl_conf=a\n[a]\nssl_conf=b\n[b]\nsystem_default=c\n"
                   "[c]\nCipherString=DEFAULT:@SECLEVEL=1\n")
    run("openssl", "req", "-x509", "-newkey", "rsa:1024", "-nodes", "-subj", "/CN=weak",
        "-keyout", "weak.key", "-out", "weak.pem", cwd=lab.directory)
    assert b"too small" in check().stderr
    same(check("--ssl-ciphers=HIGH").returncode, 0)


@case
def invalid_settings_are_logged_and_ignored(lab):
    start(lab, "--ssl-protocols=SSLv3", "--ssl-ciphers=none", "--ssl-ciphersuites=none")
    for option in "protocols", "ciphers", "ciphersuites":
        assert "invalid --ssl-%s '" % option in lab.gate_log()
    tls = lab.tls("replica")
    same(cipher(tls)[1], "TLSv1.3")
    tls.maximum_version = ssl.TLSVersion.TLSv1_2
    assert is_served(tls) and not is_served(lab.tls(None))


@case
def readable_files_are_renewed_by_the_gate(lab):
    gate = start(lab)
    lab.certificates("next", "renewed", "newcomer")
    os.chmod(lab.directory, 0o755)
    for name in "active.key", "active.pem", "ca.pem":
        os.chmod(lab.path(name), 0o644)
    same(gate.status()["tls"], "files")
    old, new = lab.tls("replica"), lab.tls("newcomer", "next")
    established = Session((HOST, REPLICA_PORT), old)
    established.call("echo")
    shutil.copyfile(lab.path("renewed.pem"), lab.path("active.pem"))
    same(presented_name(old), "active")
    assert "previous credentials stay in use" in lab.gate_log()
    shutil.copyfile(lab.path("renewed.key"), lab.path("active.key"))
    shutil.copyfile(lab.path("next.pem"), lab.path("ca.pem"))
    same(presented_name(new), "renewed")
    established.call("echo")
    # Last, because Python 3.13 can report the reset of this session again on another one.
    assert is_served(new) and not is_served(lab.tls("replica", "next"))
    assert established.socket.getsockname()[1] in [one["peer_port"] for one in gate.status()["replicas"]]


@case
def files_are_read_as_openssl_reads_them(lab):
    def write(name, *texts):
        with open(lab.path(name), "wb") as file:
            file.write(b"".join(texts))
    start(lab)
    lab.certificates("next", "newcomer")
    key, certificate, ca, next_ca = (
        text.encode() for text in read(lab, "active.key", "active.pem", "ca.pem", "next.pem"))
    own, newcomer = lab.tls("replica"), lab.tls("newcomer")
    for before, line_end in [(b"a\0b\n", b"\n"), (b"Z\xfcrich\0\0\r\n", b"\r\n"),
                             (b"name: " + "ca".encode("utf-16-be") + b"\n", b"\xc2\xa0\n"),
                             (b"", b"\0\n"), (b"", b" \0text\n"), (b"\xef\xbb\xbf", b"\xa0\n")]:
        for name, blocks in ("active.key", [key]), ("active.pem", [certificate]), ("ca.pem", [ca, next_ca]):
            write(name, *(before + block.replace(b"\n", line_end) for block in blocks))
        lab.gate.kill()
        lab.start_gate(*lab.tls_options("active"))
        assert is_served(own) and is_served(newcomer), (before, line_end)
    # OpenSSL skips a block whose first line has a prefix, so the gate must not trust it.
    for prefix in b"\xc2\xa0", b"a\0", b"\n\xef\xbb\xbf":
        write("ca.pem", ca, prefix, next_ca)
        lab.gate.kill()
        lab.start_gate(*lab.tls_options("active"))
        assert not is_served(newcomer), prefix


@case
def a_worse_certificate_is_not_loaded(lab):
    start(lab)
    lab.certificates("next", "stranger")
    os.chmod(lab.directory, 0o755)
    for name in "active.key", "active.pem", "ca.pem":
        os.chmod(lab.path(name), 0o644)
    for name, presented in ("stranger", "active"), ("replica", "replica"):
        for suffix in ".key", ".pem":
            shutil.copyfile(lab.path(name + suffix), lab.path("active" + suffix))
        same(presented_name(lab.tls("replica")), presented)


@case
def unreadable_files_are_renewed_through_the_control_socket(lab):
    gate = start(lab)
    lab.certificates("next", "renewed", "newcomer")
    os.chmod(lab.path("active.key"), 0)
    same(gate.status()["tls"], "control")
    key, certificate, ca, wrong_key = read(lab, "renewed.key", "renewed.pem", "next.pem",
                                           "replica.key")
    for arguments in [(wrong_key, certificate, ca), (key, certificate, ""),
                      (key, certificate, ca + ca[:200]), (key, key, ca)]:
        try:
            gate.ctl("gate/load-tls", *arguments)
            raise AssertionError("accepted: %r" % (arguments,))
        except Refused as error:
            assert ("does not match" if arguments[0] == wrong_key else "cannot use the") in str(error)
    assert is_served(lab.tls("replica"))
    gate.ctl("gate/load-tls", key, certificate, ca)
    same(presented_name(lab.tls("newcomer", "next")), "renewed")
    assert is_served(lab.tls("newcomer", "next"))


@case
def rbac_sees_the_certificate_of_the_client(lab):
    lab.certificates("ca", "active", "own")
    lab.active = Server(lab, "active", "--remote=db:%s,SB_Global,connections" % SB,
                        *lab.tls_options("active"), schema=SB_SCHEMA)

    def row(table, name, /, **columns):
        return {"op": "insert", "table": table, "uuid-name": name, "row": columns}
    lab.active.transact(
        row("RBAC_Permission", "p", table="Chassis_Private", authorization="name",
            insert_delete=True),
        {"op": "insert", "table": "RBAC_Role", "row": {
            "name": "chassis", "permissions": ["map", [["Chassis_Private", ["named-uuid", "p"]]]]}},
        row("Connection", "c", target="pssl:%d:%s" % (BACKEND_PORT, HOST), role="chassis"),
        row("SB_Global", "g", connections=["named-uuid", "c"]), db=SB)
    wait_for(lambda: lab.active.transact(db=SB) == [])
    gate = lab.start_gate()
    replica = lab.add_replica(schema=SB_SCHEMA)
    client = lab.client(lab.tls("own"))

    def register(name):
        return {"op": "insert", "table": "Chassis_Private", "row": {"name": name}}
    same(client.transact(register("another"), db=SB)[0]["error"], "permission error")
    replica.pause()
    client.request("transact", SB, register("own"))
    gate.holds(client)
    replica.resume()
    assert "uuid" in client.reply()[0] and replica.has_written("own")


main()
