package dev.akkad.sim.script;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.CallText;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The steps that a {@code Script} is written in. Each runs the loop until the step is done. */
public final class Stage {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Ends a script after its first finding. */
    private static final class Abort extends RuntimeException {}

    /** Collects the responses of a watch stream. */
    public static final class Watch implements WatchListener {
        public final List<WatchResponse> responses = new ArrayList<>();
        private Consumer<WatchResponse> check = response -> {};

        /** The events received so far. */
        public int events;

        @Override
        public void onResponse(WatchResponse response) {
            check.accept(response);
            responses.add(response);
            events += response.events().size();
        }

        @Override
        public void onError(EtcdError error) {}
    }

    public final World world;

    private Stage(World world) {
        this.world = world;
    }

    /** Starts the members, without clients or faults, and plays {@code script} once they are quiet. */
    public static void play(World world, Consumer<Stage> script) {
        world.nemesis().stop();
        playUnstarted(world, stage -> {
            world.members().forEach(SimMember::start);
            stage.await(
                    "all members are ready",
                    () -> world.members().stream()
                            .allMatch(member -> member.node().whenReady().isDone()));
            stage.pass(Duration.ofSeconds(5));
            script.accept(stage);
        });
    }

    /** Plays a script that starts the members itself. */
    public static void playUnstarted(World world, Consumer<Stage> script) {
        try {
            script.accept(new Stage(world));
        } catch (Abort e) {
            world.tell("abort", "", () -> world.states().strip());
        }
    }

    /** Restarts a member with other flags, and waits until the cluster has settled. */
    void restart(SimMember member, AutopilotSettings flags) {
        member.restartWith(flags);
        await("a restarted member is ready", () -> member.node().whenReady().isDone());
        await("a member leads", () -> world.members().stream().anyMatch(SimMember::leads));
        pass(Duration.ofSeconds(2));
    }

    public SimMember leader() {
        return world.members().stream().filter(SimMember::leads).findFirst().orElseThrow();
    }

    public List<SimMember> followers() {
        return world.members().stream().filter(member -> !member.leads()).toList();
    }

    public void pass(Duration time) {
        world.loop().run(world.loop().nowNanos() + time.toNanos(), () -> false);
    }

    public void await(String what, BooleanSupplier condition) {
        await(what, TIMEOUT, condition);
    }

    public void await(String what, Duration limit, BooleanSupplier condition) {
        world.loop().run(world.loop().nowNanos() + limit.toNanos(), condition);
        if (!condition.getAsBoolean()) {
            timeOut(what, limit, "");
        }
    }

    /** @param details lines, each after a line break */
    public void timeOut(String what, Duration limit, String details) {
        fail(Findings.Kind.LIVENESS, overdue(what, limit) + details);
    }

    /** The sentence for something that has not happened in time. */
    public static String overdue(String what, Duration limit) {
        return "the scenario expects that %s, but that has not happened within %d ms".formatted(what, limit.toMillis());
    }

    public void expect(String what, boolean holds) {
        expect(what, holds, "that is not so");
    }

    /** @param instead what is true if it does not hold */
    public void expect(String what, boolean holds, String instead) {
        if (!holds) {
            fail(Findings.Kind.SAFETY, "the scenario expects that %s, but %s".formatted(what, instead));
        }
    }

    /** Ends the script with a finding. */
    public void fail(Findings.Kind kind, String text) {
        world.findings().add(kind, text);
        throw new Abort();
    }

    /** Runs work in the member's process, as a thread of its client port would. */
    public void on(SimMember member, Runnable work) {
        world.loop().submit(member.host(), work);
    }

    /**
     * Sends without waiting.
     *
     * @return a list that will receive the answer
     */
    public List<Outcome> send(SimMember member, Question question) {
        List<Outcome> answer = new ArrayList<>();
        on(member, () -> question.ask(member.node(), answer::add));
        return answer;
    }

    /** Waits for the answer to a {@link #send}, which must not be an error. */
    public Response response(List<Outcome> answer) {
        await("a request is answered", () -> !answer.isEmpty());
        expect(
                "a request is carried out",
                answer.get(0) instanceof Outcome.Done,
                "it is refused with \"" + CallText.of(answer.get(0)) + "\"");
        return ((Outcome.Done) answer.get(0)).response();
    }

    public Response ask(SimMember member, Request request) {
        return response(send(member, new Question.Submit(request)));
    }

    /** @param lease 0 = none */
    public static Request put(String key, int valueBytes, long lease) {
        return new Request.Put(Bytes.utf8(key), Bytes.wrap(new byte[valueBytes]), lease, false, false, false);
    }

    /** Opens a stream with one watch on {@code key}, with {@code prev_kv}. */
    public WatchStream watch(SimMember member, String key, int credit, Watch watch) {
        return watch(member, create(key), credit, watch);
    }

    public WatchStream watch(SimMember member, WatchStream.Create create, int credit, Watch watch) {
        List<WatchStream> opened = new ArrayList<>();
        on(member, () -> {
            watch.check = response -> world.bounds().checkWatchResponse(member.name(), response);
            WatchStream stream = member.node().openWatch(watch);
            stream.request(credit);
            stream.create(create);
            opened.add(stream);
        });
        await("a watch is created", () -> !watch.responses.isEmpty());
        return opened.get(0);
    }

    public static WatchStream.Create create(String key) {
        return create(key, 0);
    }

    public static WatchStream.Create create(String key, long startRevision) {
        return create(KeyRange.single(Bytes.utf8(key)), startRevision);
    }

    public static WatchStream.Create create(KeyRange range, long startRevision) {
        return new WatchStream.Create(0, range, startRevision, false, false, false, true, false);
    }

    /** The seconds that a lease has left; -1 if it has ended. */
    public long timeToLive(SimMember member, long lease) {
        Response response = response(send(member, (node, reply) -> node.timeToLive(lease, false, reply)));
        return ((Response.LeaseTimeToLive) response).ttlSeconds();
    }

    public void moveLeader(SimMember to) {
        response(send(leader(), (node, reply) -> node.moveLeader(to.id(), reply)));
    }

    /** The member's journal begins no write for that long. */
    public void stallJournal(SimMember member, Duration time) {
        member.host().holdUp("akkad.journal.dispatcher", world.loop().nowNanos(), time.toNanos());
    }

    public void isolate(SimMember member) {
        world.network().cutTo(member.id());
        world.network().cutFrom(member.id());
    }

    public void remove(SimMember removed) {
        send(leader(), (node, reply) -> node.changeMembers(MemberChange.Kind.REMOVE, removed.id(), List.of(), reply));
    }
}
