package dev.akkad.sim;

import dev.akkad.member.AutopilotSettings;
import dev.akkad.member.ExitReason;
import dev.akkad.member.join.JoinAnswer;
import dev.akkad.member.join.JoinHandler;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.join.Joiner;
import dev.akkad.sim.loop.Host;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the server's {@code PilotedMember} and {@code Enrolment} do, for one simulated host: it runs a {@link Joiner}
 * while there are no usable data. Time passes between its writes, so that a fault can follow each.
 */
final class Pilot {
    private static final long TOKEN = 0x70;
    private static final long WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    enum Step {
        ASKS,
        NOTED,
        MARKED,
        SET_ASIDE,
        FOUNDS,
        JOINS,
        FIRST_WRITE,
        FIRST_VOTE_OR_ENTRY
    }

    private final World world;
    private final SimMember member;
    private final long founderId;
    private final SplittableRandom random;
    private final AutopilotSettings settings;
    private Volume volume;
    private boolean hasTakenPart;
    /** The process, until it starts the member. */
    private @Nullable Host enrolling;

    private @Nullable Joiner listening;
    private Consumer<Step> afterStep = step -> {};

    Pilot(World world, SimMember member) {
        this.world = world;
        this.member = member;
        this.founderId = member.id();
        this.random = world.options().stream("pilot of " + member.name());
        this.volume = new Volume(member.disk());
        Map<String, List<String>> founders = new TreeMap<>();
        world.founding().forEach(founder -> founders.put(founder.name(), founder.peerUrls()));
        this.settings = new AutopilotSettings(true, TOKEN, founders, Duration.ZERO, 0);
    }

    AutopilotSettings settings() {
        return settings;
    }

    List<String> peerUrls() {
        return Objects.requireNonNull(settings.founders().get(member.name()));
    }

    Volume volume() {
        return volume;
    }

    /** The process, whether it enrols or runs the member. */
    @Nullable
    Host host() {
        return member.isUp() ? member.host() : enrolling;
    }

    void afterStep(Consumer<Step> listener) {
        afterStep = listener;
    }

    void start() {
        if (volume.hasData()) {
            startMember();
        } else if (enrolling == null) {
            OptionalLong lostId = volume.lostId();
            long nonce = lostId.isEmpty() ? random.nextLong() | 1 : 0;
            listening = new Joiner(
                    new JoinRequest(member.name(), peerUrls(), TOKEN, SimMember.CLUSTER_ID, nonce, lostId.orElse(0)),
                    settings.founders());
            enrolling = world.loop().host(member.name() + ".joiner");
            ask(enrolling, listening);
            took(Step.ASKS);
        }
    }

    void stopEnrolling() {
        if (enrolling != null) {
            world.loop().crash(enrolling);
        }
        enrolling = null;
        listening = null;
    }

    /** @param refused runs if nothing listens */
    void receive(JoinRequest request, Consumer<JoinAnswer> reply, Runnable refused) {
        JoinHandler handler = member.isUp() ? member.node().admissions() : listening;
        Host host = host();
        if (handler == null || host == null) {
            refused.run();
        } else {
            world.loop().submit(host, () -> handler.handle(request, false, reply));
        }
    }

    private void ask(Host host, Joiner joiner) {
        new JoinRound(world, founderId, host, joiner, answers -> carryOut(host, joiner, joiner.decide(answers)))
                .start();
    }

    private void carryOut(Host host, Joiner joiner, Joiner.Decision decision) {
        world.tell("note", member.name(), decision::toString);
        if (decision instanceof Joiner.Wait) {
            world.loop().later(host, Joiner.ROUND.toNanos(), () -> ask(host, joiner));
        } else if (decision instanceof Joiner.Remember note) {
            volume.note = OptionalLong.of(note.lostId());
            took(Step.NOTED);
            world.loop().later(host, WRITE_NANOS, () -> ask(host, joiner));
        } else if (volume.isMarked) {
            setAside();
            world.loop().later(host, WRITE_NANOS, () -> carryOut(host, joiner, decision));
        } else {
            listening = null;
            takeId(decision);
            world.loop().later(host, WRITE_NANOS, () -> {
                startMember();
                if (decision instanceof Joiner.Found found && member.isUp()) {
                    member.node().admissions().founded(found);
                }
            });
        }
    }

    private void setAside() {
        if (world.consensus().membership().contains(volume.memberId)) {
            unsafe("sets its files aside before it is removed");
        }
        Volume rest = new Volume(member.newDisk());
        rest.note = volume.note;
        rest.hasFilesAside = true;
        mount(rest);
        took(Step.SET_ASIDE);
    }

    private void takeId(Joiner.Decision decision) {
        boolean founds = decision instanceof Joiner.Found;
        long id = decision instanceof Joiner.Join join ? join.memberId() : founderId;
        if (world.consensus().isWiped(id)) {
            unsafe("%s as member %x, whose disk was lost".formatted(founds ? "founds a second cluster" : "joins", id));
        } else {
            world.consensus().join(id, member.name());
        }
        world.network().sameHost(id, founderId);
        Volume forgotten = new Volume(member.newDisk());
        forgotten.note = volume.note;
        forgotten.hasFilesAside = volume.hasFilesAside;
        forgotten.memberId = id;
        mount(forgotten);
        member.answeredAt(world.revisions().last());
        took(founds ? Step.FOUNDS : Step.JOINS);
    }

    private void startMember() {
        stopEnrolling();
        member.startProcess();
    }

    /** Ends the process and replaces its volume. */
    void replace(Volume next) {
        member.crash();
        mount(next);
    }

    private void mount(Volume next) {
        if (hasTakenPart) {
            world.consensus().wiped(volume.memberId);
        }
        hasTakenPart = next.hasReturned;
        if (next.hasReturned) {
            world.consensus().returned(next.memberId);
        }
        volume = next;
        long id = next.memberId == 0 ? founderId : next.memberId;
        member.mount(next.disk, id, id == founderId);
    }

    /** Whether others may rely on this volume. Until then another one may use its id. */
    boolean hasTakenPart() {
        return hasTakenPart;
    }

    void journaled() {
        if (!volume.hasLog) {
            volume.hasLog = true;
            took(Step.FIRST_WRITE);
        }
        if (!hasTakenPart && world.consensus().hasTakenPart(volume.memberId)) {
            hasTakenPart = true;
            took(Step.FIRST_VOTE_OR_ENTRY);
        }
    }

    void serves() {
        volume.note = OptionalLong.empty();
    }

    void ended(ExitReason why) {
        if (why == ExitReason.DAMAGED) {
            volume.isMarked = true;
            took(Step.MARKED);
        } else if (why == ExitReason.REMOVED && volume.hasReturned) {
            world.tally().count("old volumes turned away");
            mount(new Volume(member.newDisk())); // by the operator
        }
        world.nemesis().restartLater(member);
    }

    private void took(Step step) {
        world.tell("note", member.name(), step::name);
        world.tally().count("autopilot: " + step);
        world.later(0, () -> afterStep.accept(step));
    }

    private void unsafe(String text) {
        world.findings().add(Findings.Kind.SAFETY, member.name() + " " + text);
    }
}
