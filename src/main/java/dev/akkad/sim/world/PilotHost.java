package dev.akkad.sim.world;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.join.JoinFiles;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.member.membership.join.Pilot;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.JoinSecret;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.SimClock;
import dev.akkad.store.directory.Supersession;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real {@link Pilot} on a simulated host, with a {@link Volume} for its files. Time passes between its tasks,
 * so that a fault can follow each write.
 */
public abstract class PilotHost implements Pilot.Host, JoinFiles {
    private static final long TOKEN = 0x70;
    private static final long TASK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    public enum Step {
        ASKS,
        NOTED,
        MARKED,
        SET_ASIDE,
        FOUNDS,
        JOINS,
        FIRST_WRITE,
        FIRST_VOTE_OR_ENTRY
    }

    private record Running(Host host, Pilot pilot) {}

    public final World world;
    private final String label;
    private final long address;
    private final Pilot.Flags flags;
    private final SplittableRandom random;
    private @Nullable Running running;
    private @Nullable JoinHandler listening;
    private Consumer<Step> afterStep = step -> {};

    /** @param label for traces; two hosts may have one member name in their flags */
    public PilotHost(World world, String label, long address, Pilot.Flags flags) {
        this.world = world;
        this.label = label;
        this.address = address;
        this.flags = flags;
        this.random = world.options().stream("pilot of " + label);
    }

    public static Pilot.Flags flags(World world, String name, List<String> peerUrls, Optional<JoinSecret> secret) {
        Map<String, List<String>> founders = new TreeMap<>();
        world.founding().forEach(founder -> founders.put(founder.name(), founder.peerUrls()));
        AutopilotSettings settings = new AutopilotSettings(
                true, TOKEN, founders, Duration.ZERO, 0, peerUrls, AutopilotSettings.GRACE, secret, false);
        return new Pilot.Flags(name, SimMember.CLUSTER_ID, false, false, settings);
    }

    public abstract Volume volume();

    public final Pilot.Flags flags() {
        return flags;
    }

    public final List<String> peerUrls() {
        return flags.autopilot().peerUrls();
    }

    /** The id under which faults of the network reach it. */
    public final long address() {
        return address;
    }

    /** What a pause stops; null if no process runs. */
    public @Nullable Host host() {
        return running == null ? null : running.host();
    }

    public @Nullable JoinHandler handler() {
        return listening;
    }

    public final void afterStep(Consumer<Step> listener) {
        afterStep = listener;
    }

    /** Starts the process, unless it runs. */
    public final void start() {
        if (running == null) {
            Pilot pilot = new Pilot(flags, this, this, new SimClock(world.loop(), 1), random);
            running = new Running(world.loop().host(label + ".pilot"), pilot);
            later(Duration.ZERO, pilot::start);
        }
    }

    public final void stop() {
        if (running != null) {
            world.loop().crash(running.host());
        }
        running = null;
        listening = null;
    }

    /** Throws if no process runs. */
    public final Pilot pilot() {
        return Objects.requireNonNull(running).pilot();
    }

    /** @param refused runs if nothing listens */
    final void receive(JoinRequest request, Consumer<JoinAnswer> reply, Runnable refused) {
        JoinHandler handler = handler();
        Host host = host();
        if (handler == null || host == null) {
            refused.run();
        } else {
            world.loop().submit(host, () -> handler.handle(request, false, reply));
        }
    }

    @Override
    public final void later(Duration delay, Pilot.Task task) {
        world.loop().later(Objects.requireNonNull(running).host(), delay.toNanos() + TASK_NANOS, () -> {
            try {
                task.run();
            } catch (IOException e) {
                world.later(0, () -> gaveUp(e));
            }
        });
    }

    /** The process exits with an error. */
    public abstract void gaveUp(IOException why);

    @Override
    public final JoinTransport listen(JoinHandler handler) {
        listening = handler;
        took(Step.ASKS);
        return world.joins().transport(address, Objects.requireNonNull(running).host());
    }

    @Override
    public final void stopListening() {
        listening = null;
    }

    @Override
    public final boolean hasLog() {
        return volume().hasLog;
    }

    @Override
    public final boolean isFounded() {
        return volume().memberId != 0;
    }

    @Override
    public final long memberId() {
        return volume().memberId;
    }

    @Override
    public final void requireUsable() {
        // A simulated directory has no owner and no foreign files.
    }

    @Override
    public final long spareBytes() {
        return volume().spareBytes;
    }

    @Override
    public final OptionalLong markedHistory() {
        return volume().markedHistory;
    }

    @Override
    public void mark(String reason, long history) {
        volume().markedHistory = OptionalLong.of(history);
        took(Step.MARKED);
    }

    @Override
    public final Optional<Supersession> supersession() {
        return volume().supersession;
    }

    @Override
    public void supersede(Supersession supersession) {
        volume().supersession = Optional.of(supersession);
    }

    @Override
    public final void checkSupersession() {
        // A simulated volume is never exchanged under a running process.
    }

    @Override
    public final String quotedPath() {
        return label;
    }

    @Override
    public final String aside() {
        return "member.damaged";
    }

    @Override
    public final boolean hasFilesAside() {
        return volume().hasFilesAside;
    }

    @Override
    public final boolean hasNote() {
        return volume().hasNote;
    }

    @Override
    public final void writeNote() {
        volume().hasNote = true;
        took(Step.NOTED);
    }

    @Override
    public final void deleteNote() {
        volume().hasNote = false;
    }

    final void took(Step step) {
        world.tell("note", label, step::name);
        world.tally().count("autopilot: " + step);
        world.later(0, () -> afterStep.accept(step));
    }

    public final void unsafe(String text) {
        world.unsafe(label + " " + text);
    }
}
