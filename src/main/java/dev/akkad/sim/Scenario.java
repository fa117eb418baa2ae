package dev.akkad.sim;

import static dev.akkad.sim.script.AnnouncementScripts.ALWAYS;
import static dev.akkad.sim.script.DistanceScripts.QUICK_LINKS;

import dev.akkad.base.EnumNames;
import dev.akkad.sim.lineage.OperatorActs;
import dev.akkad.sim.options.DataLoss;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.pair.PairScript;
import dev.akkad.sim.script.CatchUps;

/**
 * Settings and fault rates that provoke one kind of bug: a classic of consensus, or one that etcd had (named after its
 * issue). akkad must pass each for every seed. With a {@link Defect} that names it, a run must fail within
 * {@link #SEEDS_MAX} seeds.
 */
public enum Scenario {
    /** Leaders crash before their entries are replicated, and return with them. */
    FIGURE_8("members=5 isolate-leader=40 crash-all=20 crash=100 crash-after-journal=80 hand-over=20"
            + " link-mean-micros=8000"),
    /** Isolated leaders keep appending, and return with entries that no other member has. */
    DIVERGED_LOGS("members=3 isolate-leader=60 hand-over=240 clients=24 think-millis=2 read-percent=0"),
    /** An isolated leader returns with uncommitted entries after two further elections. */
    STALE_TAIL(Script.STALE_TAIL.setting()),
    /** All members campaign at once, repeatedly. */
    SPLIT_VOTE("members=5 crash-all=20 crash=30 pause=20 link-mean-micros=10000"),
    /** An isolated leader is asked for keys that its successor has overwritten. */
    STALE_READ("isolate-leader=40 one-way=20 pause=60 drift-permille=300 read-percent=60"
            + " client-timeout-millis=300 keys=2"),
    /** Members crash with votes and acknowledgements in flight. */
    FORGETFUL_VOTER("crash=60 crash-before-journal=40 crash-all=10 disk-micros=5000"),
    /** A majority is cut from the rest, and the rest is asked to write. */
    MINORITY("members=5 partition=40 isolate-leader=20 client-timeout-millis=500"),
    /** Messages arrive late, twice, and from previous incarnations. */
    GHOSTS("replay-permille=100 duplicate-permille=100 reorder-permille=300 ghosts=1 hand-over=30 crash=20"),
    /** Leaders change while disks stall, and entries that are being written are replaced. */
    SLOW_DISKS("members=3 disk-stall=60 isolate-leader=40 one-way=30 disk-micros=5000 client-timeout-millis=300"),
    /** One disk stalls: briefly, for long, under large writes, and under a change of the membership. */
    BOUNDED_LEAD(Script.BOUNDED_LEAD.setting() + " tick-millis=200 election-ticks=20"),
    /** A member crashes ahead of its disk, and starts twice without a leader. */
    CRASH_AHEAD(
            Script.CRASH_AHEAD.setting() + " tick-millis=200 election-ticks=20 snapshot-entries=10 catch-up-entries=5"),
    /** Disks stall often, while members crash, lose their leader, need snapshots and restart their actors. */
    AHEAD_OF_DISK("seconds=30 disk-stall=60 election-ticks=50 crash=6 crash-all=1 kill-raft-member=6 kill-keyspace=6"
            + " isolate-leader=3 hand-over=6 users=0|1 leases=2 compact-millis=1000 disk-micros=3000"
            + " snapshot-entries=50 catch-up-entries=5"),
    /** The entries that a deposed leader is still writing are replaced. */
    REPLACED_WRITE(Script.REPLACED_WRITE.setting()),
    /** A single member acknowledged writes that were not yet durable. */
    ETCD_14370("members=1 crash-before-journal=60 crash=30 disk-micros=5000"),
    /** The applied index was ahead of what had been applied, and the entry was left out after a crash. */
    ETCD_13766("crash-after-store=60 crash=40 crash-before-store=30"),
    /** The applied index was behind what had been applied, and the entry was applied again after a crash. */
    ETCD_14685("crash-after-store=60 crash=40 defragment=30 kill-keyspace=30"),
    /** After a crash in a compaction the revision was computed from what was left, and fell. */
    ETCD_17780("compact-millis=100 compaction-batch=1000 crash=60 kill-keyspace=40 keys=1 read-percent=30"
            + " snapshot-entries=50 think-millis=150 clients=2"),
    /** A compaction at the revision of a delete hid the delete from watches that started there. */
    ETCD_18089("compact-millis=50 watchers=6 disconnect=200 keys=2 read-percent=10 kill-watch-sessions=60 crash=10"),
    /** A new leader answered reads before it knew what was committed. */
    ETCD_7331(
            "hand-over=60 isolate-leader=20 crash=20 read-percent=60 keys=2 clients=8 think-millis=5 disk-micros=5000"),
    /** Answers to an earlier round confirmed a later read. */
    ETCD_20418("pause=60 isolate-leader=30 one-way=60 clog=120 drift-permille=400 reorder-permille=300 read-percent=70"
            + " keys=2 clients=8 think-millis=5 client-timeout-millis=2000 link-mean-micros=10000"),
    /**
     * RaftMember restarts while ReadIndex responses for its previous incarnations are in flight. Heartbeats of former
     * leaders are replayed too and delay elections, so requests may time out.
     */
    ANSWERS_TO_THE_DEAD("seconds=20 kill-raft-member=60 replay-permille=1000 loss-permille=100 link-mean-micros=10000"
            + " election-ticks=30 clients=80 think-millis=5 keys=1 read-percent=70 answers=0"),
    /** Progress was announced that had not been made. */
    ETCD_15220("watchers=6 kill-keyspace=40 disconnect=60 progress-millis=100 read-percent=10"),
    /** Watches resume on other members. */
    RESUMED_WATCH("watchers=6 disconnect=120 crash=20 kill-keyspace=30 kill-watch-sessions=30 read-percent=10"),
    /** A leader that was deposed without noticing revoked leases that clients renewed elsewhere. */
    ETCD_15247("leases=6 isolate-leader=20 one-way=20 hand-over=30 seconds=30"),
    /** Leaders change more often than leases end. */
    LOST_LEASE("leases=6 hand-over=60 crash=10 seconds=30"),
    /** New leaders continue from each lease's checkpointed remaining TTL. */
    LEASE_CHECKPOINTS("leases=12 checkpoint-millis=1000 hand-over=30 kill-lease-manager=10 clients=1 seconds=30"),
    /** LeaseManager restarts while revocations are on their way to a slow log. */
    REBORN_LESSOR(
            "leases=20 kill-lease-manager=100 hand-over=2 loss-permille=100 link-mean-micros=30000 disk-micros=20000"
                    + " client-loss-permille=100 seconds=30"),
    /** Members fall behind until they need a snapshot, and crash while they install it. */
    SNAPSHOT_RACE("blackhole=30 crash-at-snapshot=30 snapshot-entries=50 catch-up-entries=5 leases=4 seconds=30"),
    /** The actor that requested a snapshot's adoption restarts meanwhile, and requests it again. */
    ADOPTED_ONCE("blackhole=120 disk-stall=60 kill-raft-journal=300 snapshot-entries=20 catch-up-entries=5"
            + " clients=12 think-millis=5 read-percent=0 disk-micros=3000 seconds=30"),
    /** A journal is corrupted on disk. */
    BIT_ROT("members=5 bit-rot=20 crash=10"),
    /** Members are added, promoted and removed, the leader too, while others are cut off. */
    CHANGING_MEMBERS("strict=0 add-voter=30 add-learner=60 promote=90 remove=60 isolate-leader=30 hand-over=20 crash=10"
            + " snapshot-entries=50 catch-up-entries=5 seconds=30"),
    /** A learner that is far behind is promoted at the worst moment. */
    LEARNER_CATCH_UP(
            "strict=0 add-learner=60 promote=120 remove=60 blackhole=20 crash-at-snapshot=20 snapshot-entries=50"
                    + " catch-up-entries=5 seconds=30"),
    /** A member crashes right after its first start, when others may already know it. */
    FIRST_STEPS("members=5 seconds=6 disk-stall=900 crash=300 election-ticks=20"),
    /** Kubernetes API servers: guarded writes, lists, resumed watches, and compaction close behind them. */
    KUBERNETES("kubernetes=1 clients=8 watchers=4 keys=8 compact-millis=300 disconnect=60 crash=10 hand-over=10"
            + " kill-keyspace=10 kill-watch-sessions=20 client-timeout-millis=500"),
    /** Any actor, helpers included, throws at a random message. */
    ANY_ACTOR("strike=200 watchers=4 leases=4 disconnect=20 compact-millis=300 snapshot-entries=100 catch-up-entries=10"
            + " blackhole=10 hand-over=10 read-percent=60"),
    /** A firewall forgets the connections of a link that it had cut. */
    FIREWALL("freeze-percent=100 isolate-leader=40"),
    /** Only the leader's disk is faulty: it hangs. */
    HANGING_LEADER("minority=1 seconds=5"),
    /** The leader's store refuses writes, while its journal works and its log fills. */
    STUCK_STORE("minority=5 queues=1 seconds=2 election-ticks=100 read-percent=0 clients=12 client-timeout-millis=100"),
    /** Queues are tiny, disks slow, and members without a leader for longer than a request may wait. */
    FULL_QUEUES("queues=1 clients=24 think-millis=50 read-percent=0 client-timeout-millis=200 election-ticks=100"
            + " isolate-one=10 disk-stall=20 nested-permille=50 seconds=20"),
    /** The leader has much to apply, while leases are kept alive. */
    BUSY_LEADER("busy=40 leases=1 election-ticks=20"),
    /** Leaders hand over under load, and no request times out. */
    HAND_OVER("hand-over=60 answers=2 catch-up-entries=500"),
    /** The keyspace dies under reads and compactions, and no request times out. */
    REBORN_KEYSPACE("kill-keyspace=120 compact-millis=300 compaction-batch=10 answers=2 disk-micros=3000"),
    /** Raft dies while reads wait for their index. */
    REBORN_RAFT("kill-raft-member=60 read-percent=90 link-mean-micros=5000 seconds=5 minority=4"),
    /** The actors that write the store and send snapshots die, and limits are so low that it soon shows. */
    DEAD_HELPERS("kill-store-writer=6 kill-snapshot-sender=20 queues=1 isolate-one=12 minority=4 read-percent=20"),
    /** Two replicas serve clients while members crash, are cut off, run out of space and need snapshots. */
    REPLICAS("replicas=2 strict=0 watchers=4 leases=2 crash=20 isolate-one=20 isolate-leader=10 disk-full=10"
            + " compare-millis=1000 compact-millis=1000 snapshot-entries=50 catch-up-entries=5"),
    /** Writes fill small volumes while clients delete, leases expire and members crash. */
    SMALL_VOLUMES("small-volume=40 leases=4 watchers=2 read-percent=20 crash=10 hand-over=10"),
    /** Unauthenticated clients call starting members while authentication is on. */
    STRANGERS("users=1 crash=30 opening-millis=1000 disk-micros=3000"),
    /** Members crash with writes and changes of users that their stores lack, and are called as they start. */
    JOURNAL_TAIL("users=1 crash=60 crash-all=10 opening-millis=50"),
    /** Members join a cluster with authentication, and are called before they have its state. */
    EMPTY_JOINER("users=1 strict=0 add-learner=30 add-voter=10 remove=20 opening-millis=1000"),
    /** A leader loses its majority with a write in flight, and restarts alone. */
    LONE_RESTART(Script.LONE_RESTART.setting()),
    /** Anonymous clients call a follower that has yet to apply that authentication is on. */
    LAGGING_GUARDS(Script.LAGGING_GUARDS.setting()),
    /** Others join a member started with {@code --force-new-cluster}, and then its RaftMember restarts. */
    FORCED_ALONE("members=1 forced-alone=1 strict=0 add-voter=10 kill-raft-member=30"),
    /** Stores open slowly and members fall behind until they need a snapshot, so their clients wait. */
    SLOW_STORES("opening-millis=1000 blackhole=20 kill-raft-member=20 kill-keyspace=20 kill-raft-journal=20"
            + " snapshot-entries=50 catch-up-entries=5 read-percent=70"),
    /** Actors of every kind throw an Error: their members exit, restart and have lost nothing. */
    BROKEN_INVARIANTS("strike-error=100 watchers=4 leases=4 compact-millis=300 snapshot-entries=100 catch-up-entries=10"
            + " blackhole=10 hand-over=10 read-percent=60"),
    /** Transactions nest as deep as etcd allows, or read more than a response may hold. */
    DEEP_TRANSACTIONS("nested-permille=100 greedy-permille=20 crash=10 kill-keyspace=10"),
    /** A member comes back with an empty disk while those who know it are slow to answer. */
    LOST_DISK("wipe=60 crash=60 isolate-one=60 pause=60 partition=40 isolate-leader=30"),
    /** A member is removed while one of the remaining members is cut off. */
    REMOVED_IN_PARTITION(Script.REMOVED_IN_PARTITION.setting()
            + " strict=0 tick-millis=100 election-ticks=50 snapshot-entries=1 catch-up-entries=0"),
    /** A leader transfers leadership just after an up-to-date follower has crashed. */
    DEAD_HEIR(Script.DEAD_HEIR.setting() + " members=5 election-ticks=50"),
    /** Leaders die while their followers sync. */
    SLOW_SYNCS(Script.SLOW_SYNCS.setting() + " election-ticks=50"),
    /** The leader's process dies, and the voters learn of it at once, late or never. */
    KILLED_LEADER(Script.KILLED_LEADER.setting() + " fast-failover=1 election-ticks=50 link-min-micros=5000"),
    /** Proxies and firewalls make a live leader look dead. */
    FALSE_ALARMS(Script.FALSE_ALARMS.setting() + " fast-failover=1 tick-millis=100 election-ticks=50"),
    /** Leaders are suspected, rightly and wrongly, while clients read and renew leases. */
    EARLY_ELECTIONS(
            "fast-failover=1 members=3|5 election-ticks=50 false-alarm=60 crash=20 leases=3 checkpoint-millis=0|500"),
    /** Leaders die and hand over while another member loads its store. */
    LOADING_MEMBER(Script.LOADING_MEMBER.setting() + " election-ticks=50"),
    /** A member starts under load, and its initial corruption check waits for a dead peer. */
    CHECK_BESIDE_THE_DEAD(
            Script.CHECK_BESIDE_THE_DEAD.setting() + " members=5 election-ticks=100 compare-millis=60000 queues=1"),
    /** RaftMember fails at the message that wakes it for a read. */
    LOST_WAKE_UP(Script.LOST_WAKE_UP.setting() + " tick-millis=100"),
    /** Every message kills an actor. */
    POISON(Script.POISON.setting()),
    /** A compaction overtakes a watcher that asked for {@code prev_kv}. */
    OVERTAKEN_WATCH(Script.OVERTAKEN_WATCH.setting() + " compaction-batch=1000"),
    /** A watch is created right behind a progress request. */
    PROGRESS_AND_CREATE(Script.PROGRESS_AND_CREATE.setting()),
    /** A revocation overtakes the answer to a renewal. */
    RENEWAL_AND_REVOKE(Script.RENEWAL_AND_REVOKE.setting() + " reorder-permille=1000"),
    /** A member starts with the right keys and without a lease. */
    OTHER_LEASES(Script.OTHER_LEASES.setting() + " compare-millis=60000"),
    /** A starting member compares its hash with a peer that applies nothing. */
    LAGGING_PEER(Script.LAGGING_PEER.setting() + " compare-millis=60000"),
    /** More is written than memory holds while a follower receives a snapshot. */
    SLOW_RECEIVER(Script.SLOW_RECEIVER.setting() + " queues=1 election-ticks=50"),
    /** A member joins under writes, on a slow link that fails for a second or two in every ten. */
    FLAKY_JOIN(Script.FLAKY_JOIN.setting() + CatchUps.SLOW_LINK),
    /** A member that was away for long returns on a slow link that often fails. */
    FLAKY_RETURN(Script.FLAKY_RETURN.setting() + CatchUps.SLOW_LINK),
    /** A snapshot crosses a fast link with a long round trip. */
    LONG_LINK(Script.LONG_LINK.setting() + CatchUps.SLOW_LINK + " link-kilobits=1000000"),
    /** The receiver of a snapshot needs half a minute for its last chunks. */
    SLOW_FINAL_SYNC(Script.SLOW_FINAL_SYNC.setting() + CatchUps.SLOW_LINK),
    /** The link fails between the last chunk of a snapshot and InstallSnapshot. */
    LOST_INSTALL(Script.LOST_INSTALL.setting() + CatchUps.SLOW_LINK),
    /** A follower pauses while it loads a snapshot, and the leader trims its log. */
    PAUSED_LOADER(Script.PAUSED_LOADER.setting() + CatchUps.SLOW_LINK + " snapshot-entries=20 catch-up-entries=20"),
    /** The log is trimmed for its size while a follower lacks a few entries. */
    SHORT_ABSENCE(Script.SHORT_ABSENCE.setting() + CatchUps.SLOW_LINK),
    /** A follower on a slow link is fed from the overflow file. */
    SLOW_OVERFLOW(Script.SLOW_OVERFLOW.setting() + CatchUps.SLOW_LINK),
    /** The actor that keeps entries on disk for the receiver of a snapshot dies. */
    LOST_OVERFLOW(Script.LOST_OVERFLOW.setting() + " queues=1 election-ticks=50"),
    /** A follower is asked for a read while it opens the store of a snapshot. */
    READ_IN_ADOPTION(Script.READ_IN_ADOPTION.setting() + " snapshot-entries=10 catch-up-entries=5"),
    /** A leader is deposed before a change of voters is on its disk, and is elected again. */
    REELECTED_IN_CHANGE(Script.REELECTED_IN_CHANGE.setting() + " strict=0 election-ticks=50"),
    /** The leader's point reader throws an Error while a lease is kept alive. */
    DEAD_READER(Script.DEAD_READER.setting()),
    /** A member becomes leader while it has yet to apply that a lease was revoked and granted again. */
    BUSY_HEIR(Script.BUSY_HEIR.setting()),
    /** A renewal arrives just in time, and the quorum that confirms it is slow. */
    SLOW_RENEWAL(Script.SLOW_RENEWAL.setting() + " election-ticks=100"),
    /** A watch resumes on a member that is still opening its store. */
    WATCH_AT_START(Script.WATCH_AT_START.setting()),
    /** The stores hold a lease with a remaining TTL, as one of etcd's snapshots may. */
    IMPORTED_LEASE(Script.IMPORTED_LEASE.setting()),
    /** The leader changes after a part of a lease's TTL has passed. */
    INHERITED_LEASE(Script.INHERITED_LEASE.setting() + " checkpoint-millis=1000"),
    /** Members with autopilot lose data in any way. */
    AUTOPILOT(DataLoss.anyOf(DataLoss.values())),
    /** Under autopilot, a disk is lost during the founding or just after it. */
    AUTOPILOT_FOUNDING(DataLoss.anyOf(DataLoss.IN_FOUNDING, DataLoss.FIRST_WRITES)),
    /** Under autopilot, a majority loses its disks. */
    AUTOPILOT_MAJORITY(DataLoss.anyOf(DataLoss.MAJORITY)),
    /** Under autopilot, a rejoining member loses its disk again while it is a learner. */
    AUTOPILOT_LEARNER(DataLoss.anyOf(DataLoss.LEARNER)),
    /** Under autopilot, a value silently changes on one member, or on all. */
    AUTOPILOT_REPAIR(DataLoss.anyOf(DataLoss.ONE_VALUE, DataLoss.ALL_VALUES)),
    /** Under autopilot, two processes ask to join under one name. */
    AUTOPILOT_TWINS(DataLoss.anyOf(DataLoss.TWINS)),
    /** Under autopilot, host names lead to the wrong member. */
    AUTOPILOT_NAMES(DataLoss.anyOf(DataLoss.STALE_NAMES)),
    /** Under autopilot, an old volume returns after the cluster was founded again. */
    AUTOPILOT_REFOUNDED(DataLoss.anyOf(DataLoss.REFOUNDED)),
    /** Under autopilot, a snapshot copies a damaged value to a second member. */
    AUTOPILOT_COPY(DataLoss.anyOf(DataLoss.COPIED_VALUE) + " members=3 snapshot-entries=30"),
    /** Under autopilot, a disk is lost while another member needs a snapshot. */
    AUTOPILOT_LONE_COPY(DataLoss.anyOf(DataLoss.LONE_COPY) + " members=3 snapshot-entries=30"),
    /** Under autopilot, a process without a credential asks to join. */
    AUTOPILOT_STRANGER(DataLoss.anyOf(DataLoss.STRANGER) + " users=1"),
    /** Under autopilot, a process asks to join in the name of another. */
    AUTOPILOT_IMPOSTOR(DataLoss.anyOf(DataLoss.IMPOSTOR)),
    /** Under autopilot, a volume is attached after its member has started. */
    AUTOPILOT_LATE_VOLUME(DataLoss.anyOf(DataLoss.LATE_VOLUME)),
    /** Under autopilot, a volume returns after its member was replaced. */
    AUTOPILOT_OLD_VOLUME(DataLoss.anyOf(DataLoss.OLD_VOLUME)),
    /** Under autopilot, a damaged member has little room for a second copy of its data. */
    AUTOPILOT_TIGHT_DISK(DataLoss.anyOf(DataLoss.TIGHT_DISK)),
    /** A member returns with a committed entry of another term than the leader's. */
    DIVERGED_COMMIT(Script.DIVERGED_COMMIT.setting()),
    /** KeyspaceActor restarts during a list, and its successor compacts what the list still needs. */
    OLD_LIST(Script.OLD_LIST.setting() + " members=1"),
    /** One payload acknowledges many appends while more entries wait for room in the window. */
    FULL_WINDOW(Script.FULL_WINDOW.setting() + " members=2 link-mean-micros=1"),
    /** Large values are deleted under watchers that asked for {@code prev_kv}. */
    DELETED_SECRETS(Script.DELETED_SECRETS.setting() + " members=1"),
    /** One stream resumes thousands of watches of one key. */
    CROWDED_STREAM(Script.CROWDED_STREAM.setting() + " members=1"),
    /** The cluster becomes a standby and serves again, over and over, while processes, actors and links fail. */
    CUT_OVERS(Script.CUT_OVERS.setting()
            + " seconds=40 users=1 watchers=3 compact-millis=1000 compare-millis=1000 client-loss-permille=20"
            + " snapshot-entries=50 catch-up-entries=5 crash=4 crash-all=1 crash-before-journal=2"
            + " crash-before-store=2 crash-after-store=2 crash-at-snapshot=2 kill-keyspace=8"
            + " kill-lease-manager=8 strike=20 partition=2 isolate-leader=2 blackhole=2 pause=2 hand-over=6"
            + " disconnect=20"),
    /** Cut-overs with lease checkpoints, and with leaders that often stay from one cut-over to the next. */
    MOVED_LEASES(Script.CUT_OVERS.setting() + " seconds=40 checkpoint-millis=500 hand-over=10 kill-lease-manager=4"),
    /** A standby with a lease and automatic compaction has no follower. */
    IDLE_STANDBY(Script.IDLE_STANDBY.setting()
            + " seconds=400 tick-millis=1000 progress-millis=600000 kept-millis=60000 checkpoint-millis=1000"),
    /** A standby has lost its disks and founds an empty cluster, while its fronts have clients and etcd serves. */
    WIPED_STANDBY(Script.WIPED_STANDBY.setting() + " crash=20"),
    /** Cut-overs from etcd are abandoned, and somebody disarms their fence before or after the decision. */
    DISARMED_FENCE(Script.DISARMED_FENCE.setting() + " crash=10 isolate-leader=4 hand-over=10 kill-keyspace=10"),
    /** etcd is lost, its standby is promoted and takes writes, and etcd returns. */
    RETURNING_SOURCE(Script.RETURNING_SOURCE.setting() + " crash=10 hand-over=10"),
    /** The member whose flags name only itself is wiped, restored, or given an old volume. */
    FIRST_MEMBER(Script.FIRST_MEMBER.setting() + OperatorActs.SETTINGS),
    /** The cluster is restored host by host, while old members run. */
    RESTORES(Script.RESTORES.setting() + OperatorActs.SETTINGS),
    /** A member is forced and the others return; a standby is promoted while a follower is away. */
    FORCINGS(Script.FORCINGS.setting() + OperatorActs.SETTINGS),
    /** A standby is promoted as a drill, and somebody tries to fence etcd. */
    DRILL(Script.DRILL.setting()),
    /** An operator wipes, restores, forces and promotes, and old volumes return. */
    OPERATOR_ACTS(Script.OPERATOR_ACTS.setting() + OperatorActs.SETTINGS),
    /** Under autopilot, history fills the quota and the leader changes; then live data fill it. */
    FILLED_QUOTA(Script.FILLED_QUOTA.setting() + " quota-bytes=20000 tick-millis=100"),
    /** Under autopilot, a full disk is emptied; then its member is removed with a full disk. */
    FILLED_DISK(Script.FILLED_DISK.setting() + " tick-millis=100"),
    /** Members have priorities, while one lags, a leader hands over, and an operator moves the leader. */
    PREFERRED_LEADER(Script.PREFERRED_LEADER.setting() + " tick-millis=200"),
    /** For an hour, the preferred member crashes whenever it leads, and the others restart too. */
    FLAPPING_LEADER(Script.FLAPPING_LEADER.setting() + " tick-millis=500"),
    /** A pair and its witness suffer random faults, and then a single failure, a power cut or a forcing. */
    PAIR(PairScript.RANDOM),
    /** A pair suffers random faults while members are added, promoted and removed. */
    PAIR_MEMBERS(PairScript.RANDOM.settings() + " add-learner=6 promote=40 remove=8"),
    /** A member of a healthy pair, its disk or the link fails in every way, at the default time-outs. */
    PAIR_FAILURES(PairScript.FAILURES),
    /** The members of a pair take over in turn, with a snapshot in between. */
    PAIR_TURNS(PairScript.TURNS),
    /** The members of a pair are stopped in turn under writes, and then together. */
    PAIR_STOPS(PairScript.STOPS),
    /** Both members of a pair lose power, and one returns. */
    PAIR_POWER_CUT(PairScript.POWER_CUT),
    /** The survivor of a pair and its absent peer restart while the witness is down. */
    PAIR_DEAD_WITNESS(PairScript.DEAD_WITNESS),
    /** The link of a pair fails while one member could not serve alone. */
    PAIR_SICK_MEMBER(PairScript.SICK_MEMBER),
    /** A member of a pair crashes at one journal write between claim and promotion; 384 seeds try them all. */
    PAIR_CRASH_POINTS(PairScript.CRASH_POINTS),
    /** The link of a pair fails, and both members claim. */
    PAIR_SPLIT(PairScript.SPLIT),
    /** The witness is emptied between the claims of the two members. */
    PAIR_EMPTIED_WITNESS(PairScript.EMPTIED_WITNESS),
    /** The winner of a claim crashes in its takeover, and returns beside a healthy peer. */
    PAIR_OPEN_CLAIM(PairScript.OPEN_CLAIM),
    /** The witness shows writes late, or begins to ignore their conditions. */
    PAIR_BAD_STORAGE(PairScript.BAD_STORAGE),
    /** The survivor of a pair crashes while it promotes its peer. */
    PAIR_TORN_PROMOTION(PairScript.TORN_PROMOTION),
    /** The survivor of a pair takes a write while it promotes its peer, and dies. */
    PAIR_BUSY_PROMOTION(PairScript.BUSY_PROMOTION),
    /** A member of a pair is cut off while a third voter is promoted. */
    PAIR_GROWING(PairScript.GROWING),
    /** The leader of three voters with a witness is cut off while it removes one. */
    PAIR_SHRINKING(PairScript.SHRINKING),
    /** A third voter joins a pair and leaves, and then a disk from before that returns. */
    PAIR_THIRD_VOTER(PairScript.THIRD_VOTER),
    /** The absent member of a pair is replaced. */
    PAIR_REPLACEMENT(PairScript.REPLACEMENT),
    /** Rolling restarts take the witness from a pair, and bring it back. */
    PAIR_DROPPED_FLAG(PairScript.DROPPED_FLAG),
    /** A member of a pair returns on a disk from before its peer took over. */
    PAIR_OLD_DISK(PairScript.OLD_DISK),
    /** A member of a pair returns on an old disk, and nobody has taken over since. */
    PAIR_SHORT_LOG(PairScript.SHORT_LOG),
    /** The survivor of a pair is lost or out of sight, and the absent member is forced. */
    PAIR_LOST_SURVIVOR(PairScript.LOST_SURVIVOR),
    /** A member of a pair is forced while the witness is down. */
    PAIR_FORCING(PairScript.FORCING),
    /** A member of a pair is forced without a fence, and the other returns. */
    PAIR_UNFENCED(PairScript.UNFENCED),
    /** The witness loses a claim but keeps its marker. */
    PAIR_LOST_CLAIM(PairScript.LOST_CLAIM),
    /** An operator restores, forces and rolls back a member of a pair, at any time and with any witness. */
    PAIR_OPERATOR(PairScript.OPERATOR),
    /** One of three voters starts with {@code --force-new-cluster} while the others could serve without it. */
    PAIR_LEFT_SETTING(PairScript.LEFT_SETTING),
    /** The survivor of a pair is rolled back to before its claim. */
    PAIR_ROLLBACK(PairScript.ROLLBACK),
    /** The loser of a claim restarts, and the witness has lost that claim. */
    PAIR_RESTARTED_LOSER(PairScript.RESTARTED_LOSER),
    /** A member of a pair returns with a copy of the witness. */
    PAIR_COPIED_WITNESS(PairScript.COPIED_WITNESS),
    /** A member of a pair restarts, and cannot write its token. */
    PAIR_NO_TOKEN(PairScript.NO_TOKEN),
    /** A member of a pair returns after its clients have begun to dial it rarely. */
    PAIR_LATE_RETURN(PairScript.LATE_RETURN),
    /** A pair is set up on storage that checks a condition, and writes a moment later. */
    PAIR_UNLOCKED_STORAGE(PairScript.UNLOCKED_STORAGE),
    /** Every call takes one round trip at every member of three, and every read at those of a pair. */
    ONE_ROUND_TRIP(Script.ONE_ROUND_TRIP.setting() + QUICK_LINKS + " members=3|2"),
    /** The disks of distant followers stop, after one of them was slow or nearly full. */
    STOPPED_DISKS(Script.STOPPED_DISKS.setting() + QUICK_LINKS),
    /** The disk of the other of two distant members stops. */
    STOPPED_OTHER_DISK(Script.STOPPED_DISKS.setting() + QUICK_LINKS + " members=2"),
    /** The leader is far from two members that are close together. */
    FAR_LEADER(Script.FAR_LEADER.setting() + QUICK_LINKS),
    /** The member with the highest priority is far from the others. */
    FAR_PRIORITY(Script.FAR_PRIORITY.setting() + QUICK_LINKS),
    /** A leader commits its own removal, and is replaced without noticing. */
    REMOVED_LEADER(Script.REMOVED_LEADER.setting() + ALWAYS + " members=4 strict=0"),
    /** A leader and the follower that asks it are cut off from the other three. */
    ASKING_MINORITY(Script.ASKING_MINORITY.setting() + ALWAYS + " members=5"),
    /** A deposed leader hears an announcement while it still has entries of its own term. */
    ANNOUNCED_TAIL(Script.ANNOUNCED_TAIL.setting() + ALWAYS),
    /** A member that runs ahead of its disk hears an announcement. */
    ANNOUNCED_AHEAD(Script.ANNOUNCED_AHEAD.setting() + ALWAYS + " tick-millis=100"),
    /** A forwarded keep-alive arrives after its sender has elected another leader. */
    OLD_KEEP_ALIVE(Script.OLD_KEEP_ALIVE.setting() + ALWAYS),
    /** The answers to a round of heartbeats arrive after their senders have elected another leader. */
    OLD_ROUND(Script.OLD_ROUND.setting() + ALWAYS),
    /** A follower commits a revocation, and authentication, before the leader knows. */
    UNHEARD_COMMIT(Script.UNHEARD_COMMIT.setting() + ALWAYS),
    /** Reads wait for an announced entry, which the next leader discards. */
    DISCARDED_INDEX(Script.DISCARDED_INDEX.setting() + ALWAYS),
    /** A revocation replaces an announced entry, and the former leader leads again. */
    REPLACED_SCAN(Script.REPLACED_SCAN.setting() + ALWAYS),
    /** The network loses announced entries and passes heartbeats, at first for both followers and then for one. */
    LOST_ENTRIES(Script.LOST_ENTRIES.setting() + ALWAYS),
    /** Followers commit by themselves while their acknowledgements are slow, and one may be of an older release. */
    FOLLOWERS_COMMIT("announcing=3 older-member=0|1 link-mean-micros=10000 clog=120 keys=1 clients=12 think-millis=5"),
    /** Followers commit by themselves while disks stall, and leaders crash and are cut off. */
    ANNOUNCED_DISKS(
            "announcing=2 disk-stall=60 disk-micros=5000 isolate-leader=40 crash-after-journal=30 loss-permille=50"),
    /** Followers commit by themselves while members come and go, and the cluster splits. */
    ANNOUNCED_CHANGES(
            "announcing=2 members=3|5 strict=0 add-voter=30 add-learner=60 remove=60 partition=40 seconds=30"),
    /** Transactions compare keys that do not exist. */
    GUARDS("keys=20 read-percent=10");

    /** Each defect of a scenario must be found within this many seeds. */
    public static final int SEEDS_MAX = 20;

    private final String overrides;

    /** @param overrides {@code name=1}, or {@code name=1|2} for the seed to choose */
    Scenario(String overrides) {
        this.overrides = overrides;
    }

    Scenario(PairScript script) {
        this(script.settings());
    }

    /** The name on the command line. */
    public String key() {
        return EnumNames.of(this);
    }

    /** Parses a {@link #key()}. */
    public static Scenario named(String key) {
        return EnumNames.named(Scenario.class, key, "a scenario");
    }

    public Options options(long seed) {
        return ScenarioOptions.draw(overrides, seed);
    }
}
