"""Two nodes of Patroni and the part of it that keeps their state in etcd, as it is. One line for each step that held.

Usage: patroni_session.py HOST PORT, or patroni_session.py CONFIG_FILE
"""

import json
import sys
import time

from patroni.config import Config
from patroni.dcs import get_dcs

PATIENCE_SECONDS = 20


def check(what, actual, expected):
    if actual != expected:
        sys.exit("%s: %r (expected: %r)" % (what, actual, expected))
    print(what, flush=True)


def eventually(what, state, expected):
    """What a watch brings comes a moment later."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while state() != expected and time.monotonic() < deadline:
        time.sleep(0.05)
    check(what, state(), expected)


def settings(*arguments):
    if len(arguments) == 1:
        return Config(arguments[0], validator=None).copy()
    return {"scope": "demo", "ttl": 30, "loop_wait": 10, "retry_timeout": 10, "etcd3": {"host": ":".join(arguments)}}


def leader_of(cluster):
    return cluster.leader.name if cluster.leader else None


def main(*arguments):
    shared = settings(*arguments)  # only once: Patroni removes the password from the environment
    first, second = (get_dcs({**shared, "name": name}) for name in ("first", "second"))
    check("initialized", bool(first.initialize(create_new=True, sysid="42")), True)
    check("initialized once", bool(second.initialize(create_new=True, sysid="43")), False)
    for member in (first, second):
        member.touch_member({"conn_url": "postgres://" + member._name, "api_url": "http://" + member._name,
                             "state": "running", "role": "replica", "xlog_location": 1})
    check("leads", bool(first.attempt_to_acquire_leader()), True)
    check("one leads", bool(second.attempt_to_acquire_leader()), False)
    eventually("all are seen", lambda: sorted(member.name for member in second.get_cluster().members),
               ["first", "second"])
    eventually("the leader is seen", lambda: leader_of(second.get_cluster()), "first")
    check("identity", second.get_cluster().initialize, "42")
    eventually("it sees itself lead", lambda: leader_of(first.get_cluster()), "first")
    check("still leads", bool(first.update_leader(first.get_cluster(), 7)), True)
    eventually("its position is seen", lambda: second.get_cluster().status.last_lsn, 7)
    check("settings", bool(first.set_config_value('{"ttl": 30}')), True)
    eventually("settings are seen", lambda: getattr(second.get_cluster().config, "data", None),
               {"ttl": 30})
    large = {"ttl": 30, "note": "x" * 200_000}
    first.set_config_value(json.dumps(large))
    eventually("large settings are seen", lambda: second.get_cluster().config.data == large, True)
    check("steps down", bool(first.delete_leader(first.get_cluster().leader)), True)
    eventually("that is seen", lambda: leader_of(second.get_cluster()), None)
    check("the other leads", bool(second.attempt_to_acquire_leader()), True)
    eventually("and is seen", lambda: leader_of(first.get_cluster()), "second")
    check("deleted", bool(first.delete_cluster()), True)
    print("all held", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
