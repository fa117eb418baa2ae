package dev.akkad.sim.world;

import dev.akkad.member.peer.state.DeleteRoom;
import dev.akkad.sim.options.Setting;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.memory.DiskFaults;
import java.io.IOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The faults that the nemesis has set on one member's disk. */
public final class InjectedDiskFaults implements DiskFaults, DeleteRoom.Disk {
    /** When a process crashes, relative to a write. */
    public enum Point {
        BEFORE,
        AFTER
    }

    private record Place(File file, Point point) {}

    private static final long TURN_NANOS = 100_000;
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final World world;
    private final SimMember member;
    private final SplittableRandom random;
    private final Map<File, Boolean> failing = new EnumMap<>(File.class);
    private final Set<File> full = EnumSet.noneOf(File.class);
    private @Nullable Place crashPoint;
    private int writesBeforeCrash;
    private @Nullable Runnable duringRead;
    private long stalledUntil;
    private long capacityBytes = UNLIMITED;
    private SpaceGuard.Marks marks = SpaceGuard.Marks.DEFAULT;

    private boolean isStoreStuck;
    private boolean toBlame;
    /** Turns of the journal's thread that process already replayed records, and so do not wait for the disk. */
    private long turnsInMemory;

    InjectedDiskFaults(World world, SimMember member) {
        this.world = world;
        this.member = member;
        this.random = world.options().stream("disk of " + member.name());
    }

    /** Crashes the process at the next write to this file. */
    void crashAt(File file, Point point) {
        crashAt(file, point, 0);
    }

    /** The same, but lets so many writes pass first. */
    public void crashAt(File file, Point point, int writes) {
        crashPoint = new Place(file, point);
        writesBeforeCrash = writes;
    }

    /**
     * Fails the next write to this file.
     *
     * @param written whether the write reaches the disk anyway
     */
    void failNext(File file, boolean written) {
        failing.put(file, written);
    }

    /** The store's next read lasts until {@code meanwhile} returns, which may run the loop for the other threads. */
    public void duringNextRead(Runnable meanwhile) {
        duringRead = meanwhile;
    }

    public void fill(boolean isFull) {
        full.clear();
        if (isFull) {
            full.addAll(EnumSet.allOf(File.class));
        }
    }

    /** The disk is full whenever this file is written. */
    public void fill(File file) {
        full.add(file);
    }

    /**
     * From now on the running process fills the disk by itself. The marks are those of a real volume of 1 GiB, in
     * proportion: that holds more keys than it has room for tombstones.
     */
    public void limit(long bytes) {
        capacityBytes = bytes;
        marks = SpaceGuard.Marks.DEFAULT.times((double) bytes / (1 << 30));
    }

    public void leaveFree(long bytes) {
        limit(usedBytes() + bytes);
    }

    void removeLimit() {
        capacityBytes = UNLIMITED;
        marks = SpaceGuard.Marks.DEFAULT;
    }

    long usedBytes() {
        SimMember.Process process = member.process();
        return process == null ? 0 : process.hosted().storedBytes();
    }

    private long freeBytes() {
        return capacityBytes == UNLIMITED ? UNLIMITED : capacityBytes - usedBytes();
    }

    @Override
    public long roomBytes() {
        return marks.roomBytes(freeBytes());
    }

    @Override
    public long headroomBytes() {
        return marks.headroomBytes();
    }

    @Override
    public boolean isFull() {
        return freeBytes() < marks.stopBytes();
    }

    /** The store refuses writes, although no lack of space is reported. */
    public void stickStore(boolean isStuck) {
        isStoreStuck = isStuck;
    }

    public void stall(long untilNanos) {
        if (member.leads()
                && untilNanos - world.loop().nowNanos()
                        > world.electionTimeout().toNanos()) {
            world.tally().count("leaders stalled beyond an election time-out");
        }
        stalledUntil = untilNanos;
    }

    /** A new process sees the disk's contents, but none of its earlier failures. */
    void processStarts() {
        toBlame = false;
        turnsInMemory = 0;
    }

    /** Whether the disk justifies an exit with a disk error. */
    boolean justifiesExit() {
        return toBlame || member.disk().isRotten() || member.disk().isWiped();
    }

    /** Whether the disk accepts writes at full speed. */
    boolean isHealthy() {
        return !isLow() && !isStoreStuck && stalledUntil <= world.loop().nowNanos();
    }

    void heal() {
        crashPoint = null;
        isStoreStuck = false;
        failing.clear();
        full.clear();
        removeLimit();
        stalledUntil = 0;
    }

    /** The duration of an access that starts at {@code begins}. */
    long accessNanos(long begins, long mean) {
        long access = (long) (-Math.log(1 - random.nextDouble()) * mean);
        if (turnsInMemory > 0) {
            turnsInMemory--;
            access = Math.min(access, TURN_NANOS);
        }
        return Math.max(0, stalledUntil - begins) + access;
    }

    @Override
    public void replays(int records) {
        turnsInMemory = records / world.options().of(Setting.THROUGHPUT);
    }

    @Override
    public void reads() {
        Runnable meanwhile = duringRead;
        if (meanwhile != null) {
            duringRead = null;
            meanwhile.run();
        }
    }

    /** Whether free space is too low for the data to grow. */
    boolean isLow() {
        return !full.isEmpty() || freeBytes() < marks.lowBytes();
    }

    @Override
    public void begins(File file) throws IOException {
        dieIf(file, Point.BEFORE);
        if (full.contains(file) || isFull() || isStoreStuck && file == File.STORE) {
            world.tally().count("writes refused by a full disk");
            throw new NoSpaceException("the simulated disk is full");
        }
        if (Boolean.FALSE.equals(failing.get(file))) {
            fail(file);
        }
    }

    @Override
    public void ends(File file) throws IOException {
        dieIf(file, Point.AFTER);
        if (Boolean.TRUE.equals(failing.get(file))) {
            fail(file);
        }
    }

    private void fail(File file) throws IOException {
        failing.remove(file);
        toBlame = true;
        world.tally().count("writes failed");
        throw new IOException("the simulated disk failed");
    }

    private void dieIf(File file, Point point) {
        if (new Place(file, point).equals(crashPoint) && writesBeforeCrash-- == 0) {
            crashPoint = null;
            world.tally().count("died " + point.name().toLowerCase(java.util.Locale.ROOT) + " a write");
            world.nemesis().restartLater(member);
            member.dieHere();
        }
    }
}
