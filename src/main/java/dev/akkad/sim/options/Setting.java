package dev.akkad.sim.options;

import dev.akkad.base.EnumNames;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/** The parameters of a run other than its faults. Each is drawn from the seed unless it is overridden. */
@SuppressWarnings("ImmutableEnumChecker") // stateless functions
public enum Setting {
    /** Length of the fault phase in virtual seconds; recovery and the final checks follow it. */
    SECONDS(random -> 60),
    /** The number of founding members. */
    MEMBERS(random -> pick(random, 1, 2, 3, 3, 3, 3, 4, 5, 5, 7)),
    /** The number of clients that read and write; each waits for its answer before it asks again. */
    CLIENTS(random -> random.nextLong(1, 13)),
    /** Mean pause of a client between two requests. */
    THINK_MILLIS(random -> pick(random, 20, 50, 80, 150)),
    /** The number of keys that the clients share. */
    KEYS(random -> pick(random, 2, 5, 8, 20)),
    /** The share of reads among a client's requests. */
    READ_PERCENT(random -> random.nextLong(20, 70)),
    /** The number of clients that watch keys. */
    WATCHERS(random -> random.nextLong(0, 6)),
    /** The number of clients that hold leases. */
    LEASES(random -> random.nextLong(0, 4)),
    /** Pause between two compactions, 0 = none. */
    COMPACT_MILLIS(random -> pick(random, 0, 200, 1000, 5000)),
    /** How much a compaction removes in one step, as {@code --compaction-batch-limit}. */
    COMPACTION_BATCH(random -> pick(random, 1, 10, 100, 1000)),
    /** How long a client waits for an answer. */
    CLIENT_TIMEOUT_MILLIS(random -> pick(random, 500, 2000, 10_000)),
    /** The share of client requests and responses that are lost. */
    CLIENT_LOSS_PERMILLE(random -> pick(random, 0, 0, 5, 30)),
    /** The shortest delay of a message between members. */
    LINK_MIN_MICROS(random -> pick(random, 50, 500, 2000, 10_000)),
    /** The mean of the random delay that a message between members has beyond the shortest. */
    LINK_MEAN_MICROS(random -> pick(random, 100, 500, 2000, 10_000, 50_000)),
    /** The share of messages between members that are lost. */
    LOSS_PERMILLE(random -> pick(random, 0, 0, 1, 10, 50, 200)),
    /** The share of messages between members that arrive twice. */
    DUPLICATE_PERMILLE(random -> pick(random, 0, 0, 10, 100)),
    /** The share of messages between members that arrive out of order. */
    REORDER_PERMILLE(random -> pick(random, 0, 0, 10, 200)),
    /** The share of messages that are delivered again, up to half a minute later. */
    REPLAY_PERMILLE(random -> pick(random, 0, 0, 2, 20)),
    /** Whether messages of a dead process still arrive. */
    GHOSTS(random -> random.nextLong(2)),
    /** Mean time of one access to the disk. */
    DISK_MICROS(random -> pick(random, 20, 200, 1000, 5000)),
    /** The length of one tick of Raft's clock. */
    TICK_MILLIS(random -> pick(random, 20, 20, 50, 100)),
    /** The election time-out, in ticks. */
    ELECTION_TICKS(random -> pick(random, 10, 20, 50)),
    /** The number of entries after which the log is trimmed. */
    SNAPSHOT_ENTRIES(random -> pick(random, 50, 200, 1000, 10_000)),
    /** The number of entries that a trim keeps for slow followers. */
    CATCH_UP_ENTRIES(random -> pick(random, 5, 50, 500)),
    /** The interval of a watch's progress notifications. */
    PROGRESS_MILLIS(random -> pick(random, 100, 1000, 10_000)),
    /** Akka's dispatcher throughput: the messages that an actor may handle in one turn. */
    THROUGHPUT(random -> pick(random, 1, 1, 5, 16)),
    /** Which ready task runs next: 0 = any, 1 = the oldest, 2 = mostly the newest, 3 = a favoured process's. */
    POLICY(random -> random.nextLong(4)),
    /** How much faster or slower a member's clock may run. */
    DRIFT_PERMILLE(random -> pick(random, 0, 0, 5, 50)),
    /** Whether {@code --strict-reconfig-check} is on. */
    STRICT(random -> random.nextLong(2)),
    /** Whether clients write like Kubernetes API servers: always guarded by the last revision they saw. */
    KUBERNETES(random -> pick(random, 0, 0, 1)),
    /** The minority's last fault: 0 = dead, 1 = hanging disk, 2 = full disk, 3 = deaf, 4 = mute, 5 = stuck store. */
    MINORITY(random -> pick(random, 0, 0, 0, 1, 2, 3, 4, 5)),
    /** Whether an undisturbed majority must serve during the fault phase. */
    OUTAGES(random -> 1),
    /** Which time-outs are findings: 0 = none, 1 = those that no fault explains, 2 = all. */
    ANSWERS(random -> 1),
    /** The longest time that opening a store takes, on top of its disk reads. */
    OPENING_MILLIS(random -> pick(random, 0, 0, 50, 1000)),
    /** The retention of automatic compaction; 0 = off. */
    KEPT_MILLIS(random -> pick(random, 0, 0, 0, 2000, 10_000)),
    /** The interval of corruption checks, which then also run at each start; 0 = off. */
    COMPARE_MILLIS(random -> pick(random, 0, 0, 0, 1000, 10_000)),
    /** The share of writes that are wrapped in nested transactions. */
    NESTED_PERMILLE(random -> 10),
    /** The share of writes that also read all keys as many times as one transaction may. */
    GREEDY_PERMILLE(random -> 5),
    /** Scales the smallest limits of a member's queues and log; 0 = production limits. */
    QUEUES(random -> pick(random, 0, 0, 0, 1, 4)),
    /** The store's quota; 0 = none. */
    QUOTA_BYTES(random -> pick(random, 0, 0, 0, 20_000)),
    /** Whether authentication is switched on, and users come and go. */
    USERS(random -> pick(random, 0, 0, 1)),
    /** The interval of lease checkpoints; 0 = off. */
    CHECKPOINT_MILLIS(random -> pick(random, 0, 0, 500)),
    /** Whether a member that founds a cluster alone is first started with {@code --force-new-cluster}. */
    FORCED_ALONE(random -> random.nextLong(2)),
    /** The share of cuts after which the link's connections stay silent. */
    FREEZE_PERCENT(random -> pick(random, 0, 0, 20, 100)),
    /** Whether each member has a first peer URL at which nothing listens. */
    DEAD_URLS(random -> pick(random, 0, 0, 0, 1)),
    /** The bandwidth of each direction between two members, in kilobits per second; 0 = no limit. */
    LINK_KILOBITS(random -> pick(random, 0, 100_000, 1_000_000)),
    /** Whether {@code --fast-failover} is on. */
    FAST_FAILOVER(random -> pick(random, 0, 1, 1, 1)),
    /** Each member is either remote or not. A remote one adds this to the delay of its messages, and of those to it. */
    DISTANCE_MICROS(random -> pick(random, 0, 0, 1000, 10_000)),
    /** When leaders let their followers commit: 0 = never, 1 = where it gains, 2 = always, 3 = now and then. */
    ANNOUNCING(random -> pick(random, 0, 1, 2, 2, 3, 3)),
    /** Whether the first member lacks the fields of messages that release 0.3.0 lacks. */
    OLDER_MEMBER(random -> pick(random, 0, 0, 0, 1)),
    /** Which actor with few messages a process strikes first: 0 = none, 1 = membership, 2 = reader-history. */
    QUIET_VICTIM(random -> random.nextInt(5) == 0 ? pick(random, 1, 2) : 0),
    /** So many learners are kept in the cluster; if any, each member that joins has {@code --replica}. */
    REPLICAS(random -> 0),
    /** Which {@link DataLoss} members with autopilot suffer, from 1; 0 = no autopilot. Set by scenarios. */
    AUTOPILOT(random -> 0),
    /** Which {@code PairScript} two members with a witness play, from 1; 0 = no witness. Set by scenarios. */
    PAIR(random -> 0),
    /** Which {@code Script} is played in place of clients and faults, from 1; 0 = none. */
    SCRIPT(random -> 0);

    /** Drawn after the other settings, so that they do not change what a seed draws for those. */
    static final Set<Setting> DRAWN_LAST = Set.of(STRICT, KUBERNETES);

    /** Each is drawn from its own random stream, so adding a setting here changes no other draw. */
    static final Set<Setting> DRAWN_APART = EnumSet.range(MINORITY, SCRIPT);

    private final ToLongFunction<SplittableRandom> draw;

    Setting(ToLongFunction<SplittableRandom> draw) {
        this.draw = draw;
    }

    long draw(SplittableRandom random) {
        return draw.applyAsLong(random);
    }

    /** The name on the command line. */
    public String key() {
        return EnumNames.of(this);
    }

    private static long pick(SplittableRandom random, long... values) {
        return values[random.nextInt(values.length)];
    }
}
