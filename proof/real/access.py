"""Holds `cpgen show connections` against real brokers: access.py KUBERNETES KCAT...

Each seed is a platform with random listeners, users and ACLs. Every user writes to two topics through every listener.
"""

import itertools
import json
import random
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

PASSWORD = "pass word\\1"
MECHANISMS = {"plain": "PLAIN", "scramSha256": "SCRAM-SHA-256", "scramSha512": "SCRAM-SHA-512"}
USERS = {"ann": "scramSha256", "bob": "scramSha512", "cat": "plain", "CN=dan": None, "ANONYMOUS": None}
TOPICS = ["red", "blue"]
STORE = {"secret": "passwords", "key": "store"}
PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def run(line, *more):
    done = subprocess.run([*line.split(), *more], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{line}: {done.stdout}{done.stderr}"
    return done.stdout


def make_secrets(namespace, addresses):
    """Each certificate is in a Secret as PEM, and in another one as a Java key store."""
    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    run(f"{new} -subj /CN=ca -keyout ca.key -out ca.crt")
    Path("truststore.jks").unlink(missing_ok=True)
    run("keytool -importcert -noprompt -file ca.crt -keystore truststore.jks -storepass", PASSWORD)
    domain = f"{namespace}.svc.cluster.local"
    names = [f"DNS:*.orders-kafka-headless.{domain}", f"DNS:*.{domain}", *(f"IP:{one}" for one in addresses)]
    create = f"kubectl -n {namespace} create secret generic"
    for name in ["node", "components", "dan"]:
        extensions = f"-addext basicConstraints=CA:FALSE -addext subjectAltName={','.join(names)}"
        run(f"{new} -subj /CN={name} -CA ca.crt -CAkey ca.key {extensions} -keyout tls.key -out tls.crt")
        run("openssl pkcs12 -export -in tls.crt -inkey tls.key -out keystore.jks -passout", f"pass:{PASSWORD}")
        run(f"{create} {name}-pem --from-file=tls.crt --from-file=tls.key --from-file=ca.crt")
        run(f"{create} {name}-jks --from-file=keystore.jks --from-file=truststore.jks")
    keys = {
        "store": PASSWORD + "\n",
        "user": "secret",
        "brokers": f'{PLAIN} user_cat="secret" user_app="secret";',
        "clients": f'{PLAIN} username="app" password="secret";',
    }
    run(f"{create} passwords", *(f"--from-literal={key}={text}" for key, text in keys.items()))


def tls(store, client_auth, **more):
    password = {"password": STORE} if store == "jks" else {}
    return {"secret": f"node-{store}", "clientAuth": client_auth, **password, **more}


def listener(dice, number, mechanism):
    settings = {"port": 9100 + number, "expose": {"nodePort": {"first": 31200 + 10 * number}}}
    if store := dice.choice([None, "pem", "jks", "jks"]):
        settings["tls"] = tls(store, dice.choice(["none", "requested", "required"]))
    if mechanism:
        settings["authentication"] = {mechanism: {"secret": "passwords"} if mechanism == "plain" else {}}
    return settings


def values(seed, namespace):
    dice, store, has_acls = random.Random(seed), ["jks", "pem"][seed % 2], seed % 3 != 2
    mechanisms = [*MECHANISMS, dice.choice(list(MECHANISMS)), None, None, None]
    listeners = {f"app{number}": listener(dice, number, one) for number, one in enumerate(mechanisms)}
    of_nodes = {"tls": tls(store, "required", nodeSubject="CN=node")}
    internal = {"tls": tls(store, "required", clientSecret=f"components-{store}")}
    if seed % 3:
        internal = {"tls": tls(store, "none"), "authentication": {"plain": {"secret": "passwords"}}}
    users = {name: {} for name in USERS}
    for name, mechanism in USERS.items():
        if mechanism and mechanism != "plain":
            users[name]["authentication"] = {mechanism: {"secret": "passwords", "key": "user"}}
        if has_acls:
            users[name]["acls"] = [{"topic": dice.choice(TOPICS), "operations": ["Write"]}]
    return {
        "namespace": namespace,
        "kraft": {"listeners": {"controller": of_nodes}},
        "kafka": {
            "replicas": 1,
            "roles": ["broker", "controller"],
            "listeners": {"external": None, "replication": of_nodes, "internal": internal, **listeners},
            "authorization": {"superUsers": [dice.choice(["ann", "bob"])]} if has_acls else None,
            # The general property counts nowhere, and that of a listener does.
            "config": {"ssl.client.auth": "requested", "listener.name.app6.ssl.client.auth": "none"},
        },
        "connect": {"enabled": True, "replicas": 1},
        "topics": {topic: {"partitions": 1} for topic in TOPICS},
        "users": users,
    }


def can_write(address, settings, user, topic, shows_certificate):
    has_sasl = "authentication" in settings and USERS[user]
    options = {
        "security.protocol": ("SASL_" if has_sasl else "") + ("SSL" if "tls" in settings else "PLAINTEXT"),
        "ssl.ca.location": "ca.crt",
        "message.timeout.ms": 8000,
        "reconnect.backoff.ms": 3000,
    }
    if has_sasl:
        options |= {"sasl.mechanism": MECHANISMS[USERS[user]], "sasl.username": user, "sasl.password": "secret"}
    if shows_certificate:
        options |= {"ssl.certificate.location": "tls.crt", "ssl.key.location": "tls.key"}
    flags = [f"-X{name}={value}" for name, value in options.items()]
    command = [*sys.argv[2:], "-P", "-b", f"{address}:{settings['expose']['nodePort']['first']}", "-t", topic, *flags]
    return subprocess.run(command, input=b"1\n", capture_output=True, timeout=60, check=False).returncode == 0


def compare(seed, addresses):
    """Returns, for each try, whether the table allows it, whether Kafka does, and its description."""
    namespace = f"access-{seed}"
    run(f"kubectl create namespace {namespace}")
    make_secrets(namespace, addresses)
    platform = values(seed, namespace)
    Path("access.json").write_text(json.dumps(platform), encoding="utf-8")
    files = f"-f {Path(__file__).with_name('profiles')}/nodes.yaml -f access.json --kube-version {sys.argv[1]}"
    table = json.loads(run(f"cpgen show connections --json {files}"))
    assert not any(row["problem"] for row in table if row["kind"] != "user"), table
    # It ends when the Job has succeeded and Connect is ready, so their rows hold.
    run(f"cpgen apply --yes --timeout 8m {files}")
    address = run(f"kubectl -n {namespace} get pod orders-kafka-0 -o jsonpath={{.status.hostIP}}")
    # A password that the values do not name exists only for PLAIN.
    usable = (row for row in table if "if it has" not in row["login"] or row["login"].startswith("PLAIN"))
    rows = {(row["client"], row["listener"]): row for row in usable}

    def attempt(case):
        name, user, topic = case
        row = rows.get((user, name)) or rows.get(("ANONYMOUS", name)) or {"login": "", "rights": []}
        is_allowed = any(right.startswith("all") or right == f"Write on topic {topic}" for right in row["rights"])
        settings = platform["kafka"]["listeners"][name]
        has_written = can_write(address, settings, user, topic, "=" in user or "certificate" in row["login"])
        return is_allowed, has_written, f"seed {seed}: {user} to {topic} through {settings}: {row}"

    names = [name for name in platform["kafka"]["listeners"] if name.startswith("app")]
    with ThreadPoolExecutor(5) as pool:
        results = list(pool.map(attempt, itertools.product(names, USERS, TOPICS)))
    run(f"kubectl delete namespace {namespace}")
    return results


def main():
    addresses = run("kubectl get nodes -o", 'jsonpath={..addresses[?(@.type=="InternalIP")].address}').split()
    results = [result for seed in range(3) for result in compare(seed, addresses)]
    wrong = [f"table {table}, Kafka {kafka}: {text}" for table, kafka, text in results if table != kafka]
    allowed = sum(table for table, _, _ in results)
    assert not wrong and allowed > 20, "\n".join(wrong)
    print(f"Kafka agrees with the table in {len(results)} tries, and allows {allowed}")


main()
