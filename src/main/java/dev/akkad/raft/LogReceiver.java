package dev.akkad.raft;

import static dev.akkad.base.Checks.violation;

import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.InstallSnapshot;
import dev.akkad.raft.RaftEvent.EntriesAppended;
import dev.akkad.raft.RaftEvent.SnapshotInstalled;
import dev.akkad.raft.Step.Diverged;
import dev.akkad.raft.Step.SnapshotAccepted;
import java.util.List;

/**
 * The follower's side of log replication (paper 5.3). An acknowledgement waits for the disk and covers only what the
 * request proved to match. A rejection promises nothing and is sent at once.
 */
final class LogReceiver {
    private final Core core;
    private final RaftLog log;
    private long acknowledged;
    // The highest indexes that the leader has named as committed, and has announced. The logs match up to both.
    private long noticed;
    private long announced;

    LogReceiver(Core core) {
        this.core = core;
        this.log = core.log;
        this.noticed = core.commit();
    }

    void onAppendRequest(AppendRequest request) {
        if (!log.membership().isKnown()) {
            refuse(request, -1, 0);
            return;
        }
        if (isDiverged(request)) {
            return;
        }
        boolean fits = log.matches(request.prevIndex(), request.prevTerm());
        if (request.prevIndex() >= core.commit() && !fits) {
            refuseConflict(request);
            return;
        }
        long matched = Math.max(request.prevIndex() + request.entries().size(), core.commit());
        append(request.entries());
        long commit = Math.min(request.commit(), matched);
        long durableAtLeader = Math.min(request.announced(), matched);
        boolean isNews = commit > noticed || durableAtLeader > announced;
        notice(commit);
        announced = Math.max(announced, durableAtLeader);
        commitAnnounced();
        // Repeating the same acknowledgement would cost one message per commit. If the first one was lost, the leader
        // retries. The retry brings no news, so it is acknowledged.
        boolean isOnlyNotice = request.entries().isEmpty() && matched <= acknowledged && isNews;
        if (!isOnlyNotice) {
            acknowledge(request.from(), matched);
        }
    }

    private void notice(long commit) {
        noticed = Math.max(noticed, commit);
        core.commitTo(commit);
    }

    /** Commits what is durable both here and at the leader, who are a majority; see {@link Announcer}. */
    void commitAnnounced() {
        core.commitTo(Math.min(announced, core.durability.index()));
    }

    /** A leader holds every committed entry, so a conflict at a committed index means that a member lost data. */
    private boolean isDiverged(AppendRequest request) {
        if (request.prevIndex() >= log.baseIndex() && differs(request.prevIndex(), request.prevTerm())) {
            return true;
        }
        for (Entry entry : request.entries()) {
            if (entry.index() > core.commit()) {
                return false;
            }
            if (entry.index() >= log.baseIndex() && differs(entry.index(), entry.term())) {
                return true;
            }
        }
        return false;
    }

    private boolean differs(long index, long leaderTerm) {
        boolean differs = index <= core.commit() && log.term(index) != leaderTerm;
        if (differs) {
            core.out.signal(new Diverged(index, log.term(index), leaderTerm));
        }
        return differs;
    }

    /** The leader sends only a commit index that it knows to match here. An index beyond the log is ignored. */
    void onHeartbeat(Heartbeat heartbeat) {
        if (heartbeat.commit() <= log.lastIndex()) {
            notice(heartbeat.commit());
        }
    }

    void onInstallSnapshot(InstallSnapshot snapshot) {
        boolean baseless = !log.membership().isKnown();
        if (snapshot.index() <= core.commit() && !baseless) {
            acknowledge(snapshot.from(), core.commit());
            return;
        }
        if (log.matches(snapshot.index(), snapshot.snapshotTerm()) && !baseless) {
            // The entries are here; keeping them is cheaper than replacing the machine (paper 7).
            core.commitTo(snapshot.index());
            acknowledge(snapshot.from(), snapshot.index());
            return;
        }
        core.emit(new SnapshotInstalled(
                snapshot.index(), snapshot.snapshotTerm(), log.hardState(), snapshot.membership()));
        core.skipTo(snapshot.index());
        core.out.signal(new SnapshotAccepted(snapshot.index(), snapshot.snapshotTerm()));
        acknowledge(snapshot.from(), snapshot.index());
    }

    /** Keeps matching entries, so that a delayed request cannot truncate entries that arrived after it. */
    private void append(List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.index() <= core.commit() || log.matches(entry.index(), entry.term())) {
                continue;
            }
            if (entry.index() > log.lastIndex() + 1) {
                throw violation("entry %d leaves a gap after the last index %d", entry.index(), log.lastIndex());
            }
            core.emit(new EntriesAppended(i == 0 ? entries : List.copyOf(entries.subList(i, entries.size()))));
            return;
        }
    }

    /** The hint skips every entry whose term is too high to agree, so a leader backs up by terms, not by entries. */
    private void refuseConflict(AppendRequest request) {
        long hint = log.lastIndexNotAfterTerm(request.prevIndex(), request.prevTerm());
        long index = Math.max(hint, log.baseIndex());
        refuse(request, index, log.term(index));
    }

    private void refuse(AppendRequest request, long hintIndex, long hintTerm) {
        core.out.send(new AppendResponse(
                core.term(), core.id(), request.from(), false, request.prevIndex(), hintIndex, hintTerm));
    }

    private void acknowledge(long leader, long index) {
        acknowledged = Math.max(acknowledged, index);
        core.out.sendAfterWrite(new AppendResponse(core.term(), core.id(), leader, true, index, 0, 0));
    }
}
