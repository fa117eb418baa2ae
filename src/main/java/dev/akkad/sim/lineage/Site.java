package dev.akkad.sim.lineage;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.HostedMember;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.membership.autopilot.Admissions;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.join.Pilot;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.environment.MemoryPorts;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.system.RequestIds;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.SimClock;
import dev.akkad.sim.loop.Systems;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.NoGossip;
import dev.akkad.sim.world.PilotHost;
import dev.akkad.sim.world.SimSettings;
import dev.akkad.sim.world.Volume;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.Supersession;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.memory.DataDirectory;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A host with the real pilot and the real member. It reports whatever its {@link TrueHistory} does not allow. */
final class Site extends PilotHost {
    private static final int RESTART_MILLIS_MAX = 1000;

    /** A volume that an operator has taken away. */
    record Kept(Volume volume, TrueHistory history) {}

    private record Process(Host host, HostedMember hosted) {}

    final Set<Long> dismissed = new HashSet<>();

    /** Of its volume; for an empty one, what it would found. */
    TrueHistory history;

    /** {@code --force-new-cluster}, for its next start. */
    boolean forces;

    /** For how long its next store takes to open. */
    Duration opening = Duration.ZERO;

    private final Sites sites;
    private final SimClock clock;
    private Volume volume;
    private @Nullable Process process;
    private int starts;

    Site(Sites sites, long address, Pilot.Flags flags) {
        super(sites.stage.world, flags.name(), address, flags);
        this.sites = sites;
        this.clock = new SimClock(world.loop(), 1);
        this.history = sites.rightful;
        this.volume = newVolume();
        world.joins().point(peerUrls(), this);
    }

    Volume newVolume() {
        return new Volume(new Disk(new DiskListener() {
            @Override
            public void journaled(List<JournalLog.Record> records) {
                if (!volume.hasLog) {
                    volume.supersession = Optional.empty();
                }
                volume.hasLog = true;
            }

            @Override
            public void stored(long index) {
                sites.checkStoredId(Site.this, volume.disk.lineage().id());
            }
        }));
    }

    @Override
    public Volume volume() {
        return volume;
    }

    /** Stops it, and returns what it had. */
    Kept mount(Kept next) {
        crash();
        Kept before = new Kept(volume, history);
        volume = next.volume();
        history = next.history();
        dismissed.clear();
        return before;
    }

    Kept wipe(TrueHistory next) {
        return mount(new Kept(newVolume(), next));
    }

    boolean isUp() {
        return process != null;
    }

    MemberNode node() {
        return Objects.requireNonNull(process).hosted().node();
    }

    boolean serves() {
        return isUp() && node().whenReady().isDone();
    }

    boolean leads() {
        return process != null && process.hosted().leader() == volume.memberId;
    }

    /** Does nothing while it is down. */
    void ask(Question question, Consumer<Outcome> reply) {
        if (process != null) {
            world.loop().submit(process.host(), () -> question.ask(node(), reply::accept));
        }
    }

    @Override
    public @Nullable Host host() {
        return process == null ? super.host() : process.host();
    }

    @Override
    public @Nullable JoinHandler handler() {
        return isUp() ? node().admissions() : super.handler();
    }

    void crash() {
        stop();
        endProcess();
    }

    private void endProcess() {
        if (process != null) {
            world.tell("crash", flags().name(), () -> "process " + starts);
            volume.disk.letGo();
            world.loop().crash(process.host());
        }
        process = null;
    }

    @Override
    public void startMember(Map<String, Long> nonces) {
        if (volume.hasLog && volume.supersession.isPresent()) {
            unsafe("starts on superseded data");
        }
        long id = volume.memberId;
        Host host = world.loop().host(flags().name() + "." + ++starts);
        world.tell("start", flags().name(), () -> "process " + starts);
        MemberSettings settings = SimSettings.of(
                world,
                new Identity(flags().clusterId(), id, flags().name()),
                id == address() ? sites.founders : List.of(),
                new MemberSettings.Reconfiguration(false, 2, forces, false, flags().autopilot()));
        HostedMember hosted = new HostedMember(
                settings, () -> false, clock, new RequestIds(id, clock.wallMillis()), sites.random.split());
        hosted.stored(volume.disk.lineage(), volume.disk.storedIndex(), 0);
        process = new Process(host, hosted);
        long diskNanos = TimeUnit.MICROSECONDS.toNanos(world.options().of(Setting.DISK_MICROS));
        host.diskNanos(begins -> diskNanos);
        host.holdUp("akkad.keyspace-dispatcher", world.loop().nowNanos(), opening.toNanos());
        opening = Duration.ZERO;
        forces = false;
        DataDirectory directory = volume.disk.open();
        MemoryPorts disk = new MemoryPorts(directory);
        world.network().sameHost(id, address());
        hosted.start(
                Systems.start(world.loop(), host, HostedMember.root(), "akkad", 1),
                directory.journal(),
                world.network().transport(id, host),
                new MemberPorts(disk, disk, MemberPorts.Upkeep.NONE, new NoGossip(), this::ended),
                sites.random.split());
        Admissions admissions = node().admissions();
        admissions.connect(world.joins().transport(address(), host), () -> false);
        admissions.founded(nonces);
        admissions
                .summonses()
                .obey(Set.copyOf(dismissed), found -> later(Duration.ZERO, () -> pilot().onSuperseded(found)));
    }

    private void ended(ExitReason why, String reason) {
        world.tell("ends", flags().name(), () -> why + ": " + reason);
        world.tally().count("ended by itself: " + why);
        if (!history.exits.contains(why)) {
            unsafe("exits for a reason (%s) that no act explains. It says: %s".formatted(EnumNames.of(why), reason));
        }
        crash();
    }

    @Override
    public void stopMember(Pilot.Task then) {
        endProcess();
        later(Duration.ZERO, then);
    }

    @Override
    public void supersede(Supersession supersession) {
        if (!history.mayBeSuperseded) {
            unsafe("stops for a history that has no claim on it");
        }
        super.supersede(supersession);
        perhapsRestart();
    }

    @Override
    public void setAside() {
        if (!history.mayBeSetAside) {
            unsafe("sets its data aside without an operator");
        }
        volume.clear(newVolume().disk);
        volume.hasFilesAside = true;
        perhapsRestart();
    }

    @Override
    public void assign(Optional<Identity> member) {
        if (member.isEmpty() && volume.supersession.isPresent()) {
            unsafe("founds a cluster again");
        }
        volume.clear(newVolume().disk);
        volume.memberId = member.map(Identity::memberId).orElse(address());
        history = member.isPresent() ? sites.rightful : history;
        if (volume.supersession.isPresent()) {
            perhapsRestart();
        }
    }

    private void perhapsRestart() {
        if (sites.random.nextInt(3) == 0) {
            Volume struck = volume;
            world.later(0, this::crash);
            world.laterMillis(1 + sites.random.nextInt(RESTART_MILLIS_MAX), () -> {
                if (volume == struck) {
                    start();
                }
            });
        }
    }

    @Override
    public void exitAsRemoved() {
        unsafe("is turned away");
    }

    @Override
    public void gaveUp(IOException why) {
        unsafe("gives up: " + why.getMessage());
    }
}
