package dev.akkad.raft;

import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.ForwardedProposal;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.HeartbeatResponse;
import dev.akkad.raft.Message.InstallSnapshot;
import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;
import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.ReadIndexResponse;
import dev.akkad.raft.Message.TimeoutNow;
import dev.akkad.raft.Message.VoteRequest;
import dev.akkad.raft.Message.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A readable trace: one line per fact. Entries and log ends are written {@code term/index}. */
final class TraceText {
    private TraceText() {}

    static List<String> lines(Raft raft, RoleName roleBefore, long termBefore, Step step, List<Entry> released) {
        List<String> lines = new ArrayList<>();
        if (raft.role() != roleBefore || raft.term() != termBefore) {
            lines.add(raft.id() + " is " + raft.role() + " in term " + raft.term());
        }
        step.events().forEach(event -> lines.add(raft.id() + " writes " + of(event)));
        if (!released.isEmpty()) {
            lines.add(raft.id() + " applies " + entries(released));
        }
        step.reads().forEach(read -> lines.add(raft.id() + " may read " + read.context() + " at " + read.index()));
        step.signals().stream()
                .filter(signal -> !(signal instanceof Step.ElectionNotice))
                .forEach(signal -> lines.add(raft.id() + " signals " + of(signal)));
        return lines;
    }

    static String of(Message message) {
        return message.from() + "→" + message.to() + " term=" + message.term() + " " + body(message);
    }

    private static String body(Message message) {
        return switch (message) {
            case PreVoteRequest m -> "PreVote last=" + m.lastTerm() + "/" + m.lastIndex();
            case PreVoteResponse m -> m.granted() ? "PreVote granted" : "PreVote refused";
            case VoteRequest m -> "Vote last=" + m.lastTerm() + "/" + m.lastIndex() + (m.transfer() ? " transfer" : "");
            case VoteResponse m -> m.granted() ? "Vote granted" : "Vote refused";
            case AppendRequest m ->
                "Append prev=" + m.prevTerm() + "/" + m.prevIndex() + " commit=" + m.commit() + " entries="
                        + entries(m.entries());
            case AppendResponse m ->
                m.success()
                        ? "Append matches to " + m.index()
                        : "Append refused at " + m.index() + " hint=" + m.hintTerm() + "/" + m.hintIndex();
            case Heartbeat m -> "Heartbeat commit=" + m.commit() + " round=" + m.round();
            case HeartbeatResponse m -> "Heartbeat answered round=" + m.round();
            case InstallSnapshot m -> "Snapshot " + m.snapshotTerm() + "/" + m.index() + " " + of(m.membership());
            case ForwardedProposal m -> "Proposal of " + m.payloads().size();
            case ReadIndexRequest m -> "ReadIndex " + m.context();
            case ReadIndexResponse m -> "ReadIndex " + m.context() + " at " + m.index();
            case TimeoutNow _ -> "TimeoutNow";
        };
    }

    private static String of(RaftEvent event) {
        return switch (event) {
            case RaftEvent.Bootstrapped e -> "founders " + of(e.membership());
            case RaftEvent.TermStarted e -> "term " + e.term();
            case RaftEvent.VoteCast e -> "vote for " + e.candidate();
            case RaftEvent.EntriesAppended e -> "entries " + entries(e.entries());
            case RaftEvent.Committed e -> (e.isBarrier() ? "barrier at " : "change committed at ") + e.index();
            case RaftEvent.LogCompacted e -> "compaction to " + e.term() + "/" + e.index();
            case RaftEvent.SnapshotInstalled e -> "snapshot " + e.term() + "/" + e.index() + " " + of(e.membership());
        };
    }

    private static String of(Step.Signal signal) {
        return signal instanceof Step.ChangeDropped dropped
                ? "ChangeDropped[" + dropped.change().type() + " "
                        + dropped.change().memberId() + "]"
                : signal.toString();
    }

    private static String of(Membership membership) {
        return membership.learners().isEmpty()
                ? membership.voters().toString()
                : membership.voters() + " learners " + membership.learners();
    }

    private static String entries(List<Entry> entries) {
        return entries.stream().map(TraceText::of).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String of(Entry entry) {
        String text = entry.term() + "/" + entry.index();
        if (entry.kind() == Entry.Kind.CONFIG) {
            ConfigChange change = ConfigChange.decode(entry.data());
            return text + " " + change.type() + " " + change.memberId();
        }
        return text + " \"" + entry.data() + "\"";
    }
}
