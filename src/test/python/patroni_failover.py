"""Patroni's leader renews its lock while members fail, until the input ends. One line for each renewal that a replica saw.

Usage: patroni_failover.py HOST:PORT,HOST:PORT
"""

import select
import sys

from patroni.dcs import get_dcs
from patroni.exceptions import DCSError

LOOP_SECONDS = 0.2


def node(name, endpoints):
    return get_dcs({"name": name, "scope": "demo", "namespace": "/service/", "ttl": 30, "loop_wait": 10,
                    "retry_timeout": 10, "etcd3": {"hosts": endpoints}})


def main(endpoints):
    leader, replica = node("leader", endpoints), node("replica", endpoints)
    if not leader.attempt_to_acquire_leader():
        sys.exit("it never led")
    lease = leader._lease
    position = 1
    while not select.select([sys.stdin], [], [], LOOP_SECONDS)[0]:
        try:
            cluster = leader.get_cluster()
            if (cluster.leader and leader.update_leader(cluster, position)
                    and replica.get_cluster().status.last_lsn == position):
                print("renewed", flush=True)
                position += 1
        except DCSError as error:
            print(repr(error), flush=True)
    if replica.attempt_to_acquire_leader() or replica.get_cluster().leader.session != lease:
        sys.exit("the leader lost its lock")


if __name__ == "__main__":
    main(*sys.argv[1:])
