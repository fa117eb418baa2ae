package dev.akkad.sim.pair;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A client that writes a new key each time. Every linearizable read must show all keys that were acknowledged before
 * it. So it finds lost writes, stale reads and second histories without a look inside the members.
 */
final class Ledger {
    private static final double RETRY_PAUSE = 0.25;
    private static final Question READ = new Question.Submit(new Request.Range(
            new KeyRange(Bytes.utf8("ledger/"), Bytes.utf8("ledger0")), 0, false, Request.RangeOptions.DEFAULT));

    private final SimPair pair;
    private final Set<String> acknowledged = new TreeSet<>();
    private int keys;
    private long lastRevision;
    private long highestRevision;

    Ledger(SimPair pair) {
        this.pair = pair;
    }

    /** Sends so many writes at once, if the member is up. The result tells whether one has been acknowledged. */
    BooleanSupplier offer(SimMember member, int writes) {
        List<String> done = new ArrayList<>();
        for (int i = 0; i < writes; i++) {
            send(member, done);
        }
        return () -> !done.isEmpty();
    }

    private void send(SimMember member, List<String> done) {
        String key = "ledger/" + member.name() + "-" + ++keys;
        if (member.isUp()) {
            pair.stage.on(
                    member,
                    () -> member.node().submit(Stage.put(key, 1, 0), outcome -> {
                        if (outcome instanceof Outcome.Done answer) {
                            lastRevision = answer.response().revision();
                            highestRevision = Math.max(highestRevision, lastRevision);
                            acknowledged.add(key);
                            done.add(key);
                        }
                    }));
        }
    }

    /** The member must acknowledge a write within so many election time-outs. Returns at that moment. */
    void write(SimMember member, double timeouts) {
        write(List.of(member), timeouts);
    }

    /** The same for any one of these members. */
    void write(List<SimMember> members, double timeouts) {
        List<String> done = new ArrayList<>();
        members.forEach(member -> repeat(member, done));
        pair.await(
                members.stream().map(SimMember::name).collect(Collectors.joining(" or ")) + " takes a write",
                timeouts,
                () -> !done.isEmpty());
    }

    private void repeat(SimMember member, List<String> done) {
        if (done.isEmpty()) {
            send(member, done);
            pair.world.later(pair.time(RETRY_PAUSE).toNanos(), () -> repeat(member, done));
        }
    }

    /** Writes until the log has been trimmed past all that it holds now. */
    void outrunLog(SimMember member) {
        long entries = pair.world.options().of(Setting.SNAPSHOT_ENTRIES)
                + pair.world.options().of(Setting.CATCH_UP_ENTRIES);
        for (int i = 0; i < 2 * entries; i++) {
            write(member, 1);
            pair.pass(0.05);
        }
    }

    /** The member must take a write in time, and have all earlier ones. */
    void expectService(SimMember member, double timeouts) {
        write(member, timeouts);
        pair.stage.expect(member.name() + " answers a read", check(member));
    }

    /** Waits, and then tries every running member. None has to answer, but each that does must have all writes. */
    void expectOneHistoryAfter(double timeouts) {
        pair.pass(timeouts);
        pair.running().forEach(member -> pair.within(1, offer(member, 1)));
        expectNoStaleRead();
    }

    void expectNoStaleRead() {
        pair.running().forEach(this::check);
    }

    /** Returns whether the member has answered. */
    private boolean check(SimMember member) {
        Optional<Set<String>> missing = missingAt(member);
        missing.filter(lost -> !lost.isEmpty())
                .ifPresent(lost -> pair.stage.fail(
                        Findings.Kind.SAFETY,
                        "a linearizable read at %s lacks writes that were acknowledged: %s"
                                .formatted(member.name(), Prose.list(lost))));
        return missing.isPresent();
    }

    /** Empty if the member does not answer. */
    Optional<Set<String>> missingAt(SimMember member) {
        Set<String> missing = acknowledged();
        List<Outcome> answer = member.isUp() ? pair.stage.send(member, READ) : List.of();
        if (pair.within(1, () -> !answer.isEmpty())
                && answer.get(0) instanceof Outcome.Done done
                && done.response() instanceof Response.Range range) {
            range.kvs().forEach(found -> missing.remove(found.key().utf8()));
            return Optional.of(missing);
        }
        return Optional.empty();
    }

    /** Of the write that was acknowledged last. */
    long lastRevision() {
        return lastRevision;
    }

    long highestRevision() {
        return highestRevision;
    }

    Set<String> acknowledged() {
        return new TreeSet<>(acknowledged);
    }

    /** Gives up all other writes, where the manual says that they are lost. */
    void keepOnly(Set<String> kept) {
        acknowledged.retainAll(kept);
    }
}
