package dev.akkad.tools.cutover;

import static dev.akkad.machine.request.StandbyState.Mode.SERVING;
import static dev.akkad.machine.request.StandbyState.Mode.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.request.StandbyState.Mode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that interleave call by call, die anywhere, and whose calls fail, arrive late or arrive twice. */
final class CutOverProtocolTest {
    private static final int SEEDS = 1500;

    private final List<Command> commands = new ArrayList<>();
    private final List<Supplier<?>> delayed = new ArrayList<>();
    private Random random;
    private long acknowledged;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void amongThreeClustersAtMostOneServesAndItHasEveryWrite(boolean isFirstAkkad) {
        int moved = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Model> all = List.of(
                    new Model(1, isFirstAkkad, SERVING), new Model(2, true, STANDBY), new Model(3, true, STANDBY));
            run(seed, all, () -> {
                Model target = pick(all.stream().filter(model -> model.isAkkad).toList());
                return new Command(
                        pick(all.stream().filter(model -> model != target).toList()), target);
            });
            moved += all.get(2).serves() ? 1 : 0;
        }
        assertThat(moved).isGreaterThan(SEEDS / 20);
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "true,false"})
    void oneMoreCommandAlwaysLeavesExactlyOneServing(boolean isSourceAkkad, boolean isTargetAkkad) throws Exception {
        Set<CutOverProtocol.Result> results = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Model source = new Model(1, isSourceAkkad, SERVING);
            Model target = new Model(2, isTargetAkkad, isTargetAkkad ? STANDBY : SERVING);
            target.reachedThrough = isTargetAkkad ? null : source;
            run(seed, List.of(source, target), () -> new Command(source, target));
            while (!delayed.isEmpty()) {
                deliverDelayed();
            }

            CutOverProtocol<IOException> protocol =
                    new CutOverProtocol<>(source.party(Supplier::get), target.party(Supplier::get), random::nextLong);
            CutOverProtocol.Result result = protocol.resolve();
            results.add(result);
            assertThat(target.serves())
                    .isEqualTo(result == CutOverProtocol.Result.COMPLETED)
                    .isEqualTo(!source.serves());
            assertThat(List.of(source.state.mode(), target.state.mode())).isSubsetOf(SERVING, STANDBY);
        }
        assertThat(results).containsExactlyInAnyOrder(CutOverProtocol.Result.values());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheClusterThatWasTakenOverFromIsFenced(boolean isSourceAkkad) throws Exception {
        Model source = new Model(1, isSourceAkkad, SERVING);
        Model target = new Model(2, true, STANDBY);
        source.writes = 5;
        CutOverProtocol<IOException> protocol = between(source, target);
        assertThatThrownBy(() -> protocol.fence(true)).hasMessageContaining("has not taken over");

        target.state = StandbyState.INITIAL;
        target.writes = 1000;
        assertThatThrownBy(() -> protocol.fence(false))
                .as("restored with a bump")
                .hasMessageContaining("has not taken over");
        target.state = new StandbyState(SERVING, 7, 0, 0);
        assertThatThrownBy(() -> between(target, source).fence(false)).hasMessageContaining("has not taken over");
        assertThatThrownBy(protocol::resolve).hasMessageContaining("both clusters take writes");
        assertThatThrownBy(() -> CutOverProtocol.requireLost(target.party(Supplier::get)))
                .hasMessageContaining("not lost");

        assertThat(List.of(protocol.fence(false), protocol.fence(false))).containsExactly(true, false);
        assertThat(List.of(source.serves(), target.serves())).containsExactly(false, true);
    }

    private static CutOverProtocol<IOException> between(Model source, Model target) {
        return new CutOverProtocol<>(source.party(Supplier::get), target.party(Supplier::get), new Random(1)::nextLong);
    }

    private void run(int seed, List<Model> clusters, Supplier<Command> newCommand) {
        random = new Random(new SplittableRandom(seed).nextLong());
        commands.clear();
        delayed.clear();
        acknowledged = 0;
        for (int turns = random.nextInt(60); turns > 0; turns--) {
            if (commands.isEmpty() || commands.size() < 4 && random.nextBoolean()) {
                commands.add(newCommand.get());
            }
            if (!delayed.isEmpty() && random.nextInt(4) == 0) {
                deliverDelayed();
            }
            Command command = pick(commands);
            for (int calls = 1 + random.nextInt(10); calls > 0 && commands.contains(command); calls--) {
                command.makeNextCall();
                write(seed, clusters);
            }
        }
    }

    private void deliverDelayed() {
        var unused = delayed.remove(random.nextInt(delayed.size())).get();
    }

    private void write(int seed, List<Model> clusters) {
        List<Model> serving = clusters.stream().filter(Model::serves).toList();
        if (serving.size() > 1 || serving.size() == 1 && serving.get(0).writes++ != acknowledged++) {
            throw new AssertionError("seed " + seed + ": " + (serving.size() > 1 ? "two serve" : "a write is lost"));
        }
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private interface Network {
        /** Null = the call fails. */
        Object send(Supplier<?> effect);
    }

    private static final class Paused extends RuntimeException {
        Paused() {
            super(null, null, false, false);
        }
    }

    /** Needs no thread: it runs from its start each time, on the answers that it has had, up to one call more. */
    private final class Command implements Network {
        private final Model source;
        private final Model target;
        private final long attempt = random.nextLong();
        private final boolean cutsOver = random.nextBoolean();
        private final boolean fences = random.nextInt(4) == 0;
        private final List<Object> answers = new ArrayList<>();
        private int calls;
        private int callsMax;

        Command(Model source, Model target) {
            this.source = source;
            this.target = target;
        }

        void makeNextCall() {
            calls = 0;
            callsMax++;
            CutOverProtocol<IOException> protocol =
                    new CutOverProtocol<>(source.party(this), target.party(this), random::nextLong);
            try {
                if (cutsOver) {
                    CutOverProtocol<IOException>.Attempt steps = protocol.attempt(attempt);
                    steps.hold();
                    steps.fence();
                    drain();
                    steps.decide();
                } else if (fences) {
                    protocol.fence(false);
                } else {
                    protocol.resolve();
                }
                commands.remove(this);
            } catch (Refusal | IOException | InterruptedException e) {
                commands.remove(this);
            } catch (Paused e) {
                // Until its next turn.
            }
        }

        private void drain() throws IOException {
            long writes = call(this, () -> source.writes);
            call(this, () -> target.writes = Math.max(target.writes, writes));
        }

        @Override
        public Object send(Supplier<?> effect) {
            if (calls == callsMax) {
                throw new Paused();
            }
            if (calls == answers.size()) {
                if (random.nextInt(4) == 0) {
                    delayed.add(effect);
                }
                answers.add(random.nextInt(25) == 0 ? null : effect.get());
            }
            return answers.get(calls++);
        }
    }

    @SuppressWarnings("unchecked")
    private static <T> T call(Network network, Supplier<T> effect) throws IOException {
        return (T) Optional.ofNullable(network.send(effect)).orElseThrow(IOException::new);
    }

    private static final class Model {
        private final long id;
        private final boolean isAkkad;
        private final Set<AlarmMember> alarms = new LinkedHashSet<>();
        private StandbyState state;
        private long writes;
        /** For etcd as a target: the cluster whose fronts bring its clients. */
        private Model reachedThrough;

        Model(long id, boolean isAkkad, Mode mode) {
            this.id = id;
            this.isAkkad = isAkkad;
            this.state = new StandbyState(mode, 0, 0, 0);
        }

        boolean serves() {
            return reachedThrough == null
                    ? state.mode() == SERVING && alarms.isEmpty()
                    : reachedThrough.state.mode() == STANDBY;
        }

        Party<IOException> party(Network network) {
            return new Party<>() {
                @Override
                public Lineage lineage() {
                    return Lineage.UNKNOWN;
                }

                @Override
                public long id() {
                    return id;
                }

                @Override
                public boolean hasStandbyState() {
                    return isAkkad;
                }

                @Override
                public Standby status() throws IOException {
                    return call(network, () -> new Standby(writes, state));
                }

                @Override
                public Standby transition(Standby from, Mode to, long stateId, long peer) throws IOException {
                    return call(network, () -> {
                        if (state.id() == from.state().id()) {
                            state = new StandbyState(to, stateId, peer, 0);
                        }
                        return state.id() == stateId ? new Standby(writes, state) : null;
                    });
                }

                @Override
                public void awaitMembers() {}

                @Override
                public List<AlarmMember> alarms() throws IOException {
                    return call(network, () -> List.copyOf(alarms));
                }

                @Override
                public void setAlarm(AlarmMember alarm, boolean isActive) throws IOException {
                    call(network, () -> isActive ? alarms.add(alarm) : alarms.remove(alarm));
                }
            };
        }
    }
}
