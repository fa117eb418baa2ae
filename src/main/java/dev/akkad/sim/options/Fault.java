package dev.akkad.sim.options;

import dev.akkad.base.EnumNames;
import java.util.EnumSet;
import java.util.Set;

/** The faults that the nemesis injects, each with its highest rate per minute. */
public enum Fault {
    /** A process dies between two steps, and starts again after a while. */
    CRASH(10),
    /** A process crashes several times while it starts. */
    CRASH_LOOP(2),
    /** All processes die at nearly the same time. */
    CRASH_ALL(2),
    /** A process dies when it is about to write its journal. */
    CRASH_BEFORE_JOURNAL(6),
    /** A process dies after a journal write is durable, but before the write returns. */
    CRASH_AFTER_JOURNAL(6),
    /** A process dies when it is about to write its store. */
    CRASH_BEFORE_STORE(6),
    /** A process dies after a write of its store is durable, but before the write returns. */
    CRASH_AFTER_STORE(6),
    /** A process dies when a received snapshot is complete, or has just replaced the store. */
    CRASH_AT_SNAPSHOT(6),
    /** A process is suspended; when it resumes, all its timers fire at once. */
    PAUSE(6),
    /** Every step of one process takes long. */
    SLOW(2),
    /** The members are split into two groups. */
    PARTITION(4),
    /** The leader is cut off in both directions. */
    ISOLATE_LEADER(4),
    /** A random member is cut off in both directions. */
    ISOLATE_ONE(4),
    /** A member can send but not receive, or the reverse. */
    ONE_WAY(4),
    /** Each member reaches only its two neighbours. */
    RING(2),
    /** One member sees both sides of a partition. */
    BRIDGE(2),
    /** A link holds back all messages, then delivers them at once. */
    CLOG(6),
    /** Links are clogged one by one and released in a different order. */
    SWIZZLE(2),
    /** A member is cut off until the others have compacted their logs past it. */
    BLACKHOLE(2),
    /** Every access to a disk stalls. */
    DISK_STALL(4),
    /** A disk is full for a while. */
    DISK_FULL(2),
    /** A write of the journal fails; whether it reached the disk is not known. */
    JOURNAL_FAILS(2),
    /** A write of the store fails; whether it reached the disk is not known. */
    STORE_FAILS(2),
    /** A bit flips in a journal, and its process crashes: the member must refuse to start. */
    BIT_ROT(1),
    /** A member's wall clock jumps. */
    CLOCK_JUMP(4),
    /** The actor RaftMember throws an exception, and restarts with its journal. */
    KILL_RAFT_MEMBER(4),
    /** The actor RaftJournal throws an exception, and restarts with RaftMember. */
    KILL_RAFT_JOURNAL(4),
    /** KeyspaceActor throws an exception, and restarts from the store. */
    KILL_KEYSPACE(4),
    /** The actor LeaseManager throws an exception, and restarts. */
    KILL_LEASE_MANAGER(4),
    /** All watch sessions of a member throw an exception, and resume. */
    KILL_WATCH_SESSIONS(4),
    /** The leader transfers leadership. */
    HAND_OVER(4),
    /** A member defragments its store. */
    DEFRAGMENT(4),
    /** The connection of a watcher breaks. */
    DISCONNECT(10),
    /** A new member joins as a voter. */
    ADD_VOTER(3),
    /** A new member joins as a learner. */
    ADD_LEARNER(4),
    /** A learner is promoted to a voter. */
    PROMOTE(8),
    /** A member is removed, possibly the leader; permanently lost members go first. */
    REMOVE(4),
    /** An actor of a process throws an exception at one of its next messages. */
    STRIKE(8),
    /** An actor throws an Error: its state may be wrong, so the whole process must exit. */
    STRIKE_ERROR(8),
    /** A disk is replaced by an empty one: its member must not come back. */
    WIPE(1),
    /** Applying takes long at one member, as after a huge delete. */
    BUSY(4),
    /** A store takes no writes for a while; the journal does. */
    STORE_STUCK(2),
    /** The actor that writes the store throws an exception at its next batch. */
    KILL_STORE_WRITER(4),
    /** The actor that sends the leader's next snapshot throws an exception. */
    KILL_SNAPSHOT_SENDER(4),
    /** The actor that receives snapshots throws an exception at its next message. */
    KILL_SNAPSHOT_RECEIVER(4),
    /** A client streams a snapshot. */
    EXPORT(8),
    /** A volume has little more room than its data need, so that the clients' writes fill it. */
    SMALL_VOLUME(2),
    /** A firewall breaks the leader's connections and refuses new ones, so that some members suspect it. */
    FALSE_ALARM(6);

    public static final Set<Fault> OF_MEMBERSHIP = Set.of(ADD_VOTER, ADD_LEARNER, PROMOTE, REMOVE);

    /** Drawn after the other faults, so that they do not change what a seed draws for those. */
    static final Set<Fault> DRAWN_LAST = Set.of(STRIKE);

    /** Each is drawn from its own random stream, so adding a fault here changes no other draw. */
    static final Set<Fault> DRAWN_APART = EnumSet.range(STRIKE_ERROR, FALSE_ALARM);

    private final int perMinuteMax;

    Fault(int perMinuteMax) {
        this.perMinuteMax = perMinuteMax;
    }

    int perMinuteMax() {
        return perMinuteMax;
    }

    /** Parses a {@link #key()}. */
    public static Fault named(String key) {
        return EnumNames.named(Fault.class, key, "a fault");
    }

    /** The name on the command line. */
    public String key() {
        return EnumNames.of(this);
    }
}
