package dev.akkad.sim.world;

import akka.actor.typed.ActorSystem;
import dev.akkad.base.Bytes;
import dev.akkad.base.EnumNames;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.machine.storage.MetaRecords;
import dev.akkad.member.HostedMember;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.environment.MemoryPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.system.RequestIds;
import dev.akkad.sim.invariants.Bounds;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.PowerCut;
import dev.akkad.sim.loop.SimClock;
import dev.akkad.sim.loop.Systems;
import dev.akkad.sim.options.Setting;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.memory.DataDirectory;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One member's host: its disk and clock persist, its processes crash and restart. */
public final class SimMember {
    public static final long CLUSTER_ID = 0xC1;

    static final String KEYSPACE_DISPATCHER = "akkad.keyspace-dispatcher";

    private static final long HELD_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long BROKEN_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** One process, from its start to its death. */
    public record Process(
            int number, Host host, HostedMember hosted, Strikes strikes, DataDirectory directory, JournalLog journal) {
        MemberNode node() {
            return hosted.node();
        }

        public void kill(ActorKind victim) {
            strikes.killer().kill(victim);
        }
    }

    private final World world;
    private final String name;
    private final InjectedDiskFaults trouble;
    private final StoreOpenings openings;
    private final SimClock clock;
    private final SplittableRandom random;
    private final @Nullable MemberPilot pilot;
    private long id;
    private boolean founder;
    private Disk disk;
    private @Nullable Process process;

    private long appliedIndex;
    private long storedIndex;
    private long startedFromIndex;
    private long appliedRevision;
    private long lowestRevision;
    private long publishedIndex = Long.MAX_VALUE;
    private int starts;
    /** The number of the process in which an actor threw an Error; 0 = none. */
    private int broken;

    private long lastTermLed;
    private boolean gone;
    /** The number of the process that has {@code --force-new-cluster}; 0 = none. */
    private int forced;

    private @Nullable ExitReason expectedExit;
    private String lastExit = "";
    private AutopilotSettings autopilot = AutopilotSettings.OFF;

    /** @param founder whether it belongs to the initial cluster; other members learn the membership when they join */
    SimMember(World world, long id, String name, boolean founder) {
        this.world = world;
        this.id = id;
        this.name = name;
        this.founder = founder;
        this.random = world.options().stream(name);
        this.trouble = new InjectedDiskFaults(world, this);
        this.openings = new StoreOpenings(world, this, random);
        this.disk = newDisk();
        long drift = world.options().of(Setting.DRIFT_PERMILLE);
        double rate = 1 + (random.nextDouble() * 2 - 1) * drift / 1000;
        this.clock = new SimClock(world.loop(), rate);
        world.consensus().join(id, name);
        this.pilot = world.hasAutopilot() ? new MemberPilot(world, this) : null;
    }

    public Disk newDisk() {
        Disk empty = new Disk(new DiskObserver());
        empty.faults(trouble);
        return empty;
    }

    /** Throws in a world without autopilot. */
    public MemberPilot pilot() {
        return Objects.requireNonNull(pilot);
    }

    /** The next process of this host is another member. */
    void mount(Disk next, long nextId, boolean isFounder) {
        disk = next;
        id = nextId;
        founder = isFounder;
        starts++; // so that no request for the former member reaches it
        appliedIndex = 0;
        storedIndex = 0;
        startedFromIndex = 0;
        appliedRevision = 0;
        lowestRevision = 0;
        publishedIndex = Long.MAX_VALUE;
    }

    public long id() {
        return id;
    }

    public String name() {
        return name;
    }

    public Disk disk() {
        return disk;
    }

    public InjectedDiskFaults trouble() {
        return trouble;
    }

    public SimClock clock() {
        return clock;
    }

    public @Nullable Process process() {
        return process;
    }

    /** Throws if the member is down. */
    public MemberNode node() {
        return up().node();
    }

    public Host host() {
        return up().host();
    }

    private Process up() {
        Process current = process;
        if (current == null) {
            throw new IllegalStateException(name + " is down");
        }
        return current;
    }

    public boolean isUp() {
        return process != null;
    }

    private boolean isPresent(Process asked) {
        Process current = process;
        return current != null && current.number() == asked.number();
    }

    /** Whether a snapshot is replacing its store. */
    boolean isAdopting() {
        return isUp() && world.loop().nowNanos() < openings.adoptedNanos();
    }

    public boolean hasAdoptedSince(long nanos) {
        return openings.adoptedNanos() >= nanos;
    }

    /** The highest index that it has both applied itself and written to its store. */
    long storedIndex() {
        return storedIndex;
    }

    /**
     * No answer may come from a state before this index: what it has stored, what its earlier processes applied, and
     * what was committed before its first start.
     */
    long lowestIndex() {
        return Math.max(storedIndex, startedFromIndex);
    }

    /** The same for revisions, raised by each of its answers. */
    long lowestRevision() {
        return lowestRevision;
    }

    void answeredAt(long revision) {
        lowestRevision = Math.max(lowestRevision, revision);
    }

    /** An index that covers its publish entry; {@code Long.MAX_VALUE} until it has been ready once. */
    long publishedIndex() {
        return publishedIndex;
    }

    boolean isOfOtherFounding() {
        return pilot != null && pilot.volume().isOfOtherFounding;
    }

    boolean isObserved() {
        return world.observesDisks() && !isOfOtherFounding();
    }

    public long storedHistory() {
        return disk.lineage().id();
    }

    /** Whether it runs on a snapshot that no third member has confirmed. */
    public boolean isCopy() {
        return isUp() && MetaRecords.storedOrigin(key -> disk.stored(MachineStore.Bucket.META, key)) != id;
    }

    boolean isFounder() {
        return founder;
    }

    /** Blocks the apply thread for this long. */
    public void keepBusy(long nanos) {
        if (isUp()) {
            host().holdUp(KEYSPACE_DISPATCHER, world.loop().nowNanos(), nanos);
        }
    }

    /** The request time-out plus {@code slack}, converted from the member's clock to the world's. */
    long answersWithin(Duration slack) {
        return (long) (settings().timing().requestTimeout().plus(slack).toNanos() / clock.rate());
    }

    /** Whether its process runs at full speed on a working disk. */
    public boolean isHealthy() {
        Process running = process;
        long now = world.loop().nowNanos();
        return running != null
                && !running.host().isPaused()
                && running.host().costNanos() == 0
                && !running.host().isBusyAt(now)
                && !isHeldUp()
                && trouble.isHealthy()
                && !awaitsWitness()
                && !disk.isWiped();
    }

    private boolean awaitsWitness() {
        return node().pair().isPresent() && node().startup().phase() == Startup.Phase.AWAITING_WITNESS;
    }

    /** Whether it is still blocked by a long apply, by opening a store, or by an access that began in a disk stall. */
    public boolean isHeldUp() {
        return isUp() && host().isHeldUpAt(world.loop().nowNanos() + HELD_UP_NANOS);
    }

    /** Heals its disk and, if it is up, its process. */
    public void heal() {
        trouble.heal();
        Process running = process;
        if (running != null) {
            running.strikes().stop();
            running.host().costNanos(0);
            if (running.host().isPaused()) {
                world.loop().resume(running.host());
            }
        }
    }

    /** Whether it will never come back: its disk is damaged, or it was removed. */
    public boolean isGone() {
        return gone;
    }

    /** The name of the current process. */
    String incarnation() {
        return name + "." + starts;
    }

    /** The process that would answer a request sent now: the next one if the member is down. */
    String answering() {
        return name + "." + (isUp() ? starts : starts + 1);
    }

    int starts() {
        return starts;
    }

    public boolean leads() {
        Process current = process;
        return current != null && current.hosted().leader() == id;
    }

    public void start() {
        if (process != null || gone) {
            return;
        }
        if (pilot == null) {
            startProcess();
        } else {
            pilot.start();
        }
    }

    void startProcess() {
        starts++;
        startedFromIndex =
                Math.max(startedFromIndex, starts == 1 ? world.consensus().committed() : appliedIndex);
        answeredAt(starts == 1 ? world.revisions().last() : appliedRevision);
        world.disturbances().disturbed(id);
        trouble.processStarts();
        world.tally().count("starts");
        world.tell("start", name, () -> "process " + starts);
        Host host = world.loop().host(incarnation());
        host.clockRate(clock.rate());
        long mean = TimeUnit.MICROSECONDS.toNanos(world.options().of(Setting.DISK_MICROS));
        host.diskNanos(begins -> trouble.accessNanos(begins, mean));
        HostedMember hosted = new HostedMember(
                settings(), trouble::isLow, clock, new RequestIds(id, clock.wallMillis()), random.split());
        hosted.node().heap().limitResponses(Bounds.ANSWER_BYTES_MAX);
        hosted.stored(disk.lineage(), disk.storedIndex(), 0);
        hosted.bindDisk(trouble);
        DataDirectory directory = disk.open();
        Process started =
                new Process(starts, host, hosted, new Strikes(new Deaths(world, this)), directory, directory.journal());
        process = started;
        keepBusy(openings.drawNanos()); // clients can call before the store is open
        world.booting(this, started);
        boot(started);
        world.started(this);
    }

    /** Lets a script change these flags. */
    public void restartWith(AutopilotSettings flags) {
        autopilot = flags;
        crash();
        start();
    }

    /** Restarts it once with {@code --force-new-cluster}. */
    public void force() {
        crash();
        world.compactor().expect(Long.MAX_VALUE); // A forcing raises the revision, and compacts all below it.
        forced = starts + 1;
        start();
    }

    boolean isForced() {
        return forced == starts;
    }

    /** What a snapshot of its volume would hold now. */
    public Disk copyDisk() {
        Disk copy = newDisk();
        copy.fillFrom(disk);
        return copy;
    }

    /** Restarts it on the contents of a {@link #copyDisk}. */
    public void restartFrom(Disk copy) {
        crash();
        mount(newDisk(), id, founder);
        disk.fillFrom(copy);
        start();
    }

    /** Lets a script slow down the next opening of the store, once. */
    public void nextOpeningTakes(Duration time) {
        openings.delayNext(time);
    }

    private void boot(Process booting) {
        ActorSystem<GuardianCommand> booted = Systems.start(
                world.loop(),
                booting.host(),
                HostedMember.root(),
                "akkad",
                world.options().count(Setting.THROUGHPUT));
        booting.hosted()
                .start(
                        booted,
                        booting.journal(),
                        world.network().transport(id, booting.host()),
                        ports(booting),
                        random.split());
    }

    private MemberSettings settings() {
        return SimSettings.of(
                world, this, pilot == null ? autopilot : pilot.flags().autopilot());
    }

    private MemberPorts ports(Process started) {

        return new MemberPorts(
                new MemoryPorts(started.directory()),
                openings.of(started),
                MemberPorts.Upkeep.NONE,
                new NoGossip(),
                (ending, reason) -> ended(started, ending, reason),
                started.strikes().killer());
    }

    /** An actor threw an Error: checks that the process exits. */
    void broken(String actor) {
        Process struck = process;
        if (struck != null) {
            broken = struck.number();
            world.later(BROKEN_NANOS_MAX, () -> {
                if (isPresent(struck) && !struck.host().isPaused()) {
                    unsafe("keeps running although its actor " + actor + " threw an Error");
                }
            });
        }
    }

    /** The member's fatal-error port: the process exits at once. */
    private void ended(Process ending, ExitReason why, String reason) {
        if (!isPresent(ending)) {
            return;
        }
        world.tell("ends", name, () -> why + ": " + reason);
        world.tally().count("ended by itself: " + why);
        lastExit = reason;
        if (!isJustified(why)) {
            unsafe("exited for a reason (%s) that no fault explains. It says: %s".formatted(EnumNames.of(why), reason));
        }
        endProcess();
        if (pilot != null) {
            pilot.ended(why, reason, ending.node().history());
        } else if (disk.isRotten() || disk.isWiped() || why == ExitReason.REMOVED) {
            gone = true;
            world.disturbances().membershipChanged();
        } else {
            world.nemesis().restartLater(this);
        }
    }

    /** What it has logged when it last ended by itself. */
    public String lastExit() {
        return lastExit;
    }

    /** Lets a script declare this exit reason as expected. */
    public void mayEnd(ExitReason why) {
        expectedExit = why;
    }

    private boolean isJustified(ExitReason why) {
        return switch (why) {
            case DISK -> trouble.justifiesExit() || why == expectedExit;
            case DAMAGED -> pilot != null; // which judges it
            case INVARIANT -> broken == starts;
            case FORGOTTEN -> disk.isWiped();
            case REMOVED, REPLACED -> !world.consensus().membership().contains(id) || !world.observesDisks();
            default -> why == expectedExit;
        };
    }

    /** Crashes the process. From inside the process's own work use {@link #dieHere}, which also aborts that work. */
    public void crash() {
        if (pilot != null) {
            pilot.stop();
        }
        endProcess();
    }

    private void endProcess() {
        Process current = process;
        if (current == null) {
            return;
        }
        world.disturbances().disturbed(id);
        world.tell("crash", name, () -> "process " + starts);
        world.tally().count("crashes");
        process = null;
        lastTermLed = 0;
        disk.letGo();
        world.loop().crash(current.host());
        world.network().exited(id);
        world.crashed(this);
    }

    /** Crashes the process and unwinds its current work. */
    void dieHere() {
        crash();
        throw new PowerCut();
    }

    /** Checks the member after each of its steps. */
    void checkAfterStep() {
        Process current = up();
        world.bounds().check(name, current.hosted().backlog());
        world.bounds()
                .checkHub(name, world.loop().nowNanos(), current.node().meters().watches());
        if (!isObserved()) {
            return;
        }
        if (current.node().whenReady().isDone()) {
            publishedIndex = Math.min(publishedIndex, world.consensus().committed());
            if (pilot != null) {
                pilot.serves();
            }
        }
        if (current.hosted().leader() == id && current.hosted().term() != lastTermLed) {
            lastTermLed = current.hosted().term();
            world.tell("leads", name, () -> "term " + lastTermLed);
            world.consensus().leads(id, lastTermLed);
        }
    }

    private void unsafe(String what) {
        world.unsafe(name + " " + what);
    }

    /** Forwards the disk's events to the checks. */
    private final class DiskObserver implements DiskListener {
        @Override
        public void journaled(List<JournalLog.Record> records) {
            records.forEach(record -> world.loop().digest().add(record.payload().unsafeArray()));
            world.tally().count("journal writes");
            if (isObserved()) {
                world.consensus().journaled(id, records);
                world.journaled(SimMember.this);
            }
            if (pilot != null) {
                pilot.journaled();
            }
        }

        @Override
        public void opened(long index) {
            if (isObserved()) {
                world.consensus().opened(id, index);
            }
        }

        @Override
        public void revised(Revision revision, boolean tombstone, Bytes encoded) {
            appliedRevision = revision.main();
            if (isObserved()) {
                world.revisions().revised(name, revision, tombstone, encoded);
            }
        }

        @Override
        public void applied(long index, long term) {
            appliedIndex = index;
            if (isObserved()) {
                world.consensus().applied(id, index);
            }
        }

        @Override
        public void received(long index) {
            world.tally().count("snapshots received");
        }

        @Override
        public void stored(long index) {
            storedIndex = Math.min(index, appliedIndex); // an adopted snapshot is stored before it is served
            world.tally().count("store writes");
            if (isObserved()) {
                world.consensus().stored(id, index);
            }
        }
    }
}
