package dev.akkad.ctl.follow;

import static dev.akkad.wire.pb.standbypb.StandbyMode.SERVING;
import static dev.akkad.wire.pb.standbypb.StandbyMode.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.wire.pb.standbypb.StandbyMode;
import dev.akkad.wire.pb.standbypb.StandbyStatus;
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
final class HandoverTest {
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
        Set<Handover.Result> results = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Model source = new Model(1, isSourceAkkad, SERVING);
            Model target = new Model(2, isTargetAkkad, isTargetAkkad ? STANDBY : SERVING);
            target.reachedThrough = isTargetAkkad ? null : source;
            run(seed, List.of(source, target), () -> new Command(source, target));
            while (!delayed.isEmpty()) {
                deliverDelayed();
            }

            Handover handover =
                    new Handover(source.party(Supplier::get), target.party(Supplier::get), random::nextLong);
            Handover.Result result = handover.resolve();
            results.add(result);
            assertThat(target.serves())
                    .isEqualTo(result == Handover.Result.COMPLETED)
                    .isEqualTo(!source.serves());
            assertThat(List.of(source.state.getMode(), target.state.getMode())).isSubsetOf(SERVING, STANDBY);
        }
        assertThat(results).containsExactlyInAnyOrder(Handover.Result.values());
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
            Handover handover = new Handover(source.party(this), target.party(this), random::nextLong);
            try {
                if (cutsOver) {
                    handover.run(attempt, this::drain);
                } else {
                    handover.resolve();
                }
                commands.remove(this);
            } catch (RpcException | Failure | IOException | InterruptedException e) {
                commands.remove(this);
            } catch (Paused e) {
                // Until its next turn.
            }
        }

        private void drain() throws RpcException {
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
    private static <T> T call(Network network, Supplier<T> effect) throws RpcException {
        return (T) Optional.ofNullable(network.send(effect)).orElseThrow(RpcException::lost);
    }

    private static final class Model {
        private final long id;
        private final boolean isAkkad;
        private final Set<AlarmMember> alarms = new LinkedHashSet<>();
        private StandbyStatus state;
        private long writes;
        /** For etcd as a target: the cluster whose fronts bring its clients. */
        private Model reachedThrough;

        Model(long id, boolean isAkkad, StandbyMode mode) {
            this.id = id;
            this.isAkkad = isAkkad;
            this.state = StandbyStatus.newBuilder().setMode(mode).build();
        }

        boolean serves() {
            return reachedThrough == null
                    ? state.getMode() == SERVING && alarms.isEmpty()
                    : reachedThrough.state.getMode() == STANDBY;
        }

        Party party(Network network) {
            return new Party() {
                @Override
                public long id() {
                    return id;
                }

                @Override
                public boolean hasStandbyState() {
                    return isAkkad;
                }

                @Override
                public StandbyStatus status() throws RpcException {
                    return call(network, () -> state);
                }

                @Override
                public StandbyStatus transition(StandbyStatus from, StandbyMode to, long stateId, long peer)
                        throws RpcException {
                    return call(network, () -> {
                        if (state.getStateId() == from.getStateId()) {
                            state = StandbyStatus.newBuilder()
                                    .setMode(to)
                                    .setStateId(stateId)
                                    .setPeer(peer)
                                    .build();
                        }
                        return state.getStateId() == stateId ? state : null;
                    });
                }

                @Override
                public void awaitMembers() {}

                @Override
                public List<AlarmMember> alarms() throws RpcException {
                    return call(network, () -> List.copyOf(alarms));
                }

                @Override
                public void setAlarm(AlarmMember alarm, boolean isActive) throws RpcException {
                    call(network, () -> isActive ? alarms.add(alarm) : alarms.remove(alarm));
                }
            };
        }
    }
}
