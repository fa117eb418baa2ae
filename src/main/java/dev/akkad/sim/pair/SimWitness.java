package dev.akkad.sim.pair;

import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carries the members' requests to the {@link WitnessObjects}: slowly, late, without an answer, or not at all. */
final class SimWitness {
    /** How the witness treats one member's requests. */
    enum Access {
        WORKING,
        SLOW,
        /** Half of the requests fail although they have taken effect. */
        LOSING_ANSWERS,
        /** Half of the requests take effect after they have failed, even if their process has died. */
        LATE,
        UNREACHABLE
    }

    /** Where a script can hold up a claim, or another write. */
    enum Step {
        /** Before it is created. */
        CREATION,
        /** After the listing that confirms it, whose answer is still on its way. */
        CONFIRMATION,
        PROBE,
        TOKEN
    }

    private record Hold(long member, Step step) {}

    private interface Operation<T> {
        T run() throws IOException;
    }

    /** In election time-outs, as are the next two. That is 200 ms by default. */
    private static final double ROUND_TRIP = 0.2;

    private static final double TIMEOUT = 2;
    private static final double LATE_MAX = 10;

    final WitnessObjects objects;
    private final World world;
    private final SplittableRandom random;
    private final Map<Long, Access> access = new HashMap<>();
    private final Map<Long, WitnessObjects> mounted = new HashMap<>();
    private final List<Runnable> held = new ArrayList<>();
    private @Nullable Hold hold;
    private boolean writesLate;
    private Runnable whenClaiming = () -> {};
    private OptionalLong lastSilentChangeNanos = OptionalLong.empty();

    SimWitness(World world) {
        this.world = world;
        this.random = world.options().stream("witness");
        this.objects = new WitnessObjects(world, random.nextBoolean());
    }

    void set(SimMember member, Access next) {
        world.tell("note", member.name(), () -> "the witness is " + next);
        access.put(member.id(), next);
    }

    /** Lets the member's witness lead to these objects. */
    void mount(SimMember member, WitnessObjects others) {
        mounted.put(member.id(), others);
    }

    /** From now on the storage writes a probe a round trip after it has checked its condition, without a lock. */
    void writeLate() {
        writesLate = true;
    }

    void setAll(Access next) {
        world.members().forEach(member -> set(member, next));
    }

    /** The latest time of a change that the members can learn only by a periodic check. */
    OptionalLong lastSilentChangeNanos() {
        return lastSilentChangeNanos;
    }

    private void changesWithin(double timeouts) {
        lastSilentChangeNanos = OptionalLong.of(
                Math.max(lastSilentChangeNanos.orElse(0), world.loop().nowNanos() + nanos(timeouts)));
    }

    void empty() {
        objects.empty();
        changesWithin(0);
    }

    void hold(SimMember member, Step step) {
        hold = new Hold(member.id(), step);
    }

    void whenClaiming(Runnable listener) {
        whenClaiming = listener;
    }

    boolean isHolding() {
        return !held.isEmpty();
    }

    void release() {
        hold = null;
        held.forEach(Runnable::run);
        held.clear();
    }

    WitnessStore connect(SimMember member, Host host) {
        return new Connection(member, host);
    }

    private long nanos(double timeouts) {
        return (long) (timeouts * world.electionTimeout().toNanos());
    }

    /** The store of one process. */
    private final class Connection implements WitnessStore {
        private final SimMember member;
        private final Host host;
        private boolean hasClaimed;

        Connection(SimMember member, Host host) {
            this.member = member;
            this.host = host;
        }

        @Override
        public CompletableFuture<Void> createFolder(String folder) {
            return send(() -> {
                        objects().createFolder(folder);
                        return folder;
                    })
                    .thenAccept(created -> {});
        }

        @Override
        public CompletableFuture<Boolean> create(String name, String content) {
            Operation<Boolean> creation = () -> objects().create(member.id(), name, content);
            if (name.contains("/probe-")) {
                return pass(Step.PROBE, creation)
                        .thenCompose(atomic -> writesLate ? checkAndWrite(name, content) : send(atomic));
            } else if (!WitnessObjects.isClaim(name)) {
                return name.contains("/token-") ? pass(Step.TOKEN, creation).thenCompose(this::send) : send(creation);
            }
            hasClaimed = true;
            whenClaiming.run();
            world.tell("note", member.name(), () -> "claims " + name);
            return pass(Step.CREATION, creation).thenCompose(this::send);
        }

        private CompletableFuture<Boolean> checkAndWrite(String name, String content) {
            return read(name)
                    .thenCompose(found -> send(() -> {
                        if (found.isEmpty()) {
                            objects.put(member.id(), name, content);
                        }
                        return found.isEmpty();
                    }));
        }

        private WitnessObjects objects() {
            return mounted.getOrDefault(member.id(), objects);
        }

        @Override
        public CompletableFuture<Optional<String>> read(String name) {
            return send(() -> objects().read(member.id(), name));
        }

        @Override
        public CompletableFuture<Set<String>> list() {
            CompletableFuture<Set<String>> listing = send(() -> objects().list(member.id()));
            return hasClaimed ? listing.thenCompose(names -> pass(Step.CONFIRMATION, names)) : listing;
        }

        private <T> CompletableFuture<T> pass(Step step, T value) {
            CompletableFuture<T> passed = new CompletableFuture<>();
            if (new Hold(member.id(), step).equals(hold)) {
                held.add(() -> answerAfter(0, () -> passed.complete(value)));
            } else {
                passed.complete(value);
            }
            return passed;
        }

        private <T> CompletableFuture<T> send(Operation<T> operation) {
            CompletableFuture<T> answer = new CompletableFuture<>();
            Access fate = drawFate();
            world.tally().count("witness requests: " + fate);
            switch (fate) {
                case WORKING -> carry(operation, ROUND_TRIP, answer);
                case SLOW -> carry(operation, random.nextDouble(ROUND_TRIP, TIMEOUT), answer);
                case LOSING_ANSWERS -> {
                    carry(operation, ROUND_TRIP, new CompletableFuture<>());
                    fail(answer);
                }
                case LATE -> {
                    changesWithin(LATE_MAX);
                    carry(operation, LATE_MAX, new CompletableFuture<>());
                    fail(answer);
                }
                case UNREACHABLE -> fail(answer);
            }
            return answer;
        }

        private Access drawFate() {
            Access current = access.getOrDefault(member.id(), Access.WORKING);
            boolean isFlaky = current == Access.LOSING_ANSWERS || current == Access.LATE;
            return isFlaky && random.nextBoolean() ? Access.WORKING : current;
        }

        private <T> void carry(Operation<T> operation, double roundTrip, CompletableFuture<T> answer) {
            double there = random.nextDouble(roundTrip);
            world.later(nanos(there), () -> {
                try {
                    T result = operation.run();
                    answerAfter(roundTrip - there, () -> answer.complete(result));
                } catch (IOException e) {
                    answerAfter(roundTrip - there, () -> answer.completeExceptionally(e));
                }
            });
        }

        private void fail(CompletableFuture<?> answer) {
            answerAfter(
                    random.nextDouble(ROUND_TRIP, TIMEOUT),
                    () -> answer.completeExceptionally(new IOException("no answer")));
        }

        private void answerAfter(double timeouts, Runnable answer) {
            world.loop().later(host, nanos(timeouts), answer);
        }
    }
}
