package dev.akkad.sim.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history against the order given by its revisions, after a run.
 *
 * <p>Given all commits since revision 1, it verifies that revisions have no gaps; each revision comes from exactly one
 * request and no request causes two; every acknowledged write is at its reported revision; every response matches the
 * state at its revision; and revisions respect real time. Serializable reads may be stale, but never go backwards for
 * one client on one member.
 */
public final class RevisionCheck {
    private record Session(int client, String member) {}

    private final List<Op> ops;
    private final List<Commit> log;
    /** A deletion has version 0. */
    private final NavigableMap<Long, List<Result.Version>> changesByRevision = new TreeMap<>(Map.of(1L, List.of()));

    private final CommittedHistory<Result.Version> history;
    private final List<Violation> violations = new ArrayList<>();

    /** The operation that caused each revision. */
    private final Map<Long, Op> explained = new HashMap<>();

    /** Writes without an answer whose changes carry no value to recognise them by. */
    private final List<Op> anonymous = new ArrayList<>();

    private final Floor floor;

    private RevisionCheck(List<Op> ops, List<Commit> log) {
        this.ops = ops.stream().sorted(Comparator.comparingLong(Op::calledAt)).toList();
        this.log = log;
        this.floor = new Floor(ops);
        this.history = new CommittedHistory<>(
                changesByRevision::lastKey,
                revision -> changesByRevision.getOrDefault(revision, List.of()),
                made -> made.version() == 0 ? new Action.Delete(made.key()) : new Action.Put(made.key(), made.value()));
    }

    /** @param log everything committed, from revision 2 on */
    public static List<Violation> find(List<Op> ops, List<Commit> log) {
        RevisionCheck check = new RevisionCheck(ops, log);
        check.density();
        check.claimRevisions();
        check.realTime();
        check.replay();
        check.serializableReadsStayForward();
        return List.copyOf(check.violations);
    }

    private void density() {
        long expected = 2;
        for (Commit commit : log) {
            if (commit.revision() != expected) {
                violations.add(Violation.at(
                        commit.revision(),
                        "the log continues with revision %d instead of %d".formatted(commit.revision(), expected)));
            }
            expected = commit.revision() + 1;
        }
    }

    private void claimRevisions() {
        Map<String, Long> revisionOfValue = revisionsOfValues();
        for (Op op : ops) {
            if (op.action() instanceof Action.Write write) {
                if (op.result() instanceof Result.Wrote wrote) {
                    if (wrote.changed()) {
                        claim(wrote.revision(), op);
                    }
                } else if (write.onlyDeletes()) {
                    anonymous.add(op);
                } else {
                    claimByValue(op, write, revisionOfValue);
                }
            }
        }
    }

    private Map<String, Long> revisionsOfValues() {
        Map<String, Long> revisions = new HashMap<>();
        for (Commit commit : log) {
            for (Action.Change change : commit.changes()) {
                if (change instanceof Action.Put put) {
                    Long before = revisions.put(put.value(), commit.revision());
                    if (before != null && before != commit.revision()) {
                        violations.add(Violation.at(
                                commit.revision(),
                                "value %s was written twice, at revisions %d and %d"
                                        .formatted(put.value(), before, commit.revision())));
                    }
                }
            }
        }
        return revisions;
    }

    private void claimByValue(Op op, Action.Write write, Map<String, Long> revisionOfValue) {
        write.changes().stream()
                .filter(Action.Put.class::isInstance)
                .map(change -> revisionOfValue.get(((Action.Put) change).value()))
                .filter(revision -> revision != null)
                .distinct()
                .forEach(revision -> claim(revision, op));
    }

    private void claim(long revision, Op op) {
        Op other = explained.putIfAbsent(revision, op);
        if (other != null) {
            violations.add(
                    Violation.of(op, "revision %d belongs to two writes: %s and %s".formatted(revision, other, op)));
        }
    }

    /** Replays the log once, comparing each answer with the state at its revision. */
    private void replay() {
        Map<Long, List<Op>> answers = answersByRevision();
        Replay state = new Replay();
        compareAnswers(answers.remove(1L), 1);
        for (Commit commit : log) {
            state.apply(commit.changes());
            changesByRevision.put(
                    commit.revision(),
                    commit.changes().stream()
                            .map(change -> Objects.requireNonNullElse(
                                    state.version(change.key()),
                                    new Result.Version(change.key(), "", 0, commit.revision(), 0)))
                            .toList());
            explain(commit);
            compareAnswers(answers.remove(commit.revision()), commit.revision());
        }
        answers.values().stream()
                .flatMap(List::stream)
                .forEach(op -> violations.add(Violation.of(op, op + " names a revision that was never committed")));
        explained.forEach((revision, op) -> {
            if (revision < 2 || revision > history.lastRevision()) {
                violations.add(
                        Violation.of(op, "%s is lost: nothing was committed at revision %d".formatted(op, revision)));
            }
        });
    }

    /** Reads by the revision whose state they show, writes that changed nothing by their header's. */
    private Map<Long, List<Op>> answersByRevision() {
        Map<Long, List<Op>> answers = new LinkedHashMap<>();
        for (Op op : ops) {
            if (op.result() instanceof Result.Found found) {
                long asked = ((Action.Read) op.action()).revision();
                answers.computeIfAbsent(asked > 0 ? asked : found.revision(), r -> new ArrayList<>())
                        .add(op);
            } else if (op.result() instanceof Result.Wrote wrote && !wrote.changed()) {
                answers.computeIfAbsent(wrote.revision(), r -> new ArrayList<>())
                        .add(op);
            }
        }
        return answers;
    }

    private void explain(Commit commit) {
        Op op = explained.get(commit.revision());
        if (op == null) {
            op = takeAnonymous(commit);
        }
        if (op == null) {
            violations.add(Violation.at(
                    commit.revision(),
                    "nobody asked for the %s, which is revision %d"
                            .formatted(Prose.list(commit.changes()), commit.revision())));
        } else if (!couldBe(op, commit)) {
            violations.add(Violation.of(
                    op,
                    "revision %d is the %s, which %s cannot have made"
                            .formatted(commit.revision(), Prose.list(commit.changes()), op)));
        }
    }

    /** Revisions are visited in order, and a candidate for this one also fits each later one, so any choice works. */
    private @Nullable Op takeAnonymous(Commit commit) {
        for (Iterator<Op> left = anonymous.iterator(); left.hasNext(); ) {
            Op op = left.next();
            if (couldBe(op, commit) && commit.revision() > floor.before(op.calledAt())) {
                left.remove();
                return op;
            }
        }
        return null;
    }

    private boolean couldBe(Op op, Commit commit) {
        Action.Write write = (Action.Write) op.action();
        return holds(write, commit.revision() - 1) && history.couldHaveMade(write.changes(), commit.revision());
    }

    private boolean holds(Action.Write write, long revision) {
        return write.guards().stream().allMatch(guard -> guard.holdsFor(history.get(guard.key(), revision)));
    }

    private void compareAnswers(@Nullable List<Op> answers, long revision) {
        for (Op op : answers == null ? List.<Op>of() : answers) {
            if (op.action() instanceof Action.Read read && op.result() instanceof Result.Found found) {
                List<Result.Version> expected = history.range(read.from(), read.to(), revision);
                if (!found.versions().equals(expected)) {
                    violations.add(Violation.of(
                            op,
                            "the answer to %s is not the data of revision %d: it %s"
                                    .formatted(op.call(), revision, Prose.difference(expected, found.versions()))));
                }
            } else if (op.action() instanceof Action.Write write && op.result() instanceof Result.Wrote wrote) {
                boolean holds = holds(write, revision);
                if (holds != wrote.succeeded() || holds && !history.changesNothing(write.changes(), revision)) {
                    violations.add(Violation.of(
                            op,
                            "%s changed nothing, which contradicts the state at revision %d".formatted(op, revision)));
                }
            }
        }
    }

    /** An operation must not be ordered before one that had returned when it was called. */
    private void realTime() {
        for (Op op : ops) {
            long before = floor.before(op.calledAt());
            if (op.result() == null || op.isSerializable()) {
                continue;
            }
            boolean changed = op.result() instanceof Result.Wrote wrote && wrote.changed();
            if (op.result().revision() < before || changed && op.result().revision() == before) {
                violations.add(Violation.of(
                        op,
                        "the answer to %s is stale: it is of revision %d, but %d was answered before the call began"
                                .formatted(op.call(), op.result().revision(), before)));
            }
        }
        explained.forEach((revision, op) -> {
            if (op.result() == null && revision <= floor.before(op.calledAt())) {
                violations.add(
                        Violation.of(op, "revision %d was answered before %s was called".formatted(revision, op)));
            }
        });
    }

    private void serializableReadsStayForward() {
        Map<Session, Long> seen = new HashMap<>();
        for (Op op : ops) {
            if (op.result() != null) {
                Session session = new Session(op.client(), op.member());
                long revision = op.result().revision();
                Long before = seen.put(session, revision);
                if (before != null && revision < before && op.isSerializable()) {
                    violations.add(Violation.of(
                            op, "%s went back from revision %d to revision %d".formatted(op.call(), before, revision)));
                }
            }
        }
    }
}
