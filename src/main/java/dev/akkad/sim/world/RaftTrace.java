package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.member.HostedMember;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.health.meter.RaftMeters;
import dev.akkad.member.peer.codec.RaftLabel;
import dev.akkad.raft.RaftLog;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.options.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Tells a trace what the player needs: messages, cut links, votes, and each member's role, log, disk and timer. */
final class RaftTrace implements Network.Observer {
    private static final int TERMS_MAX = 12;

    private final World world;
    private final Map<String, Map<String, Object>> states = new HashMap<>();
    private final Map<String, Map<String, Object>> disks = new HashMap<>();
    private final Map<String, Long> electionsDue = new HashMap<>();

    RaftTrace(World world) {
        this.world = world;
    }

    /** Call after each step of a member. */
    void stepped(SimMember member, HostedMember hosted) {
        MemberStatus status = hosted.node().status();
        LogTail tail = hosted.tail();
        Map<String, Object> state = Map.of(
                "role", tail.roleText(status.learner()),
                "term", status.raft().term(),
                "commit", status.raft().committed(),
                "last", tail.lastIndex(),
                "terms", tail.lastTerms());
        if (!state.equals(states.put(member.name(), state))) {
            world.show("state", member.name(), state);
        }
        showDisk(member);
        showTimer(member, hosted.node().meters().raft().electionDueNanos.get());
    }

    /** The log that the checks know from the member's writes, and not what the member believes to have written. */
    void showDisk(SimMember member) {
        Map<String, Object> disk = world.consensus()
                .journaledLog(member.id())
                .filter(log -> member.isObserved())
                .map(log -> Map.<String, Object>of("last", log.lastIndex(), "starts", termStarts(log)))
                .orElse(Map.of());
        if (!disk.equals(disks.put(member.name(), disk))) {
            world.show("disk", member.name(), disk);
        }
    }

    /** For each of the log's last terms, the newest first: its first index, and the term. */
    private static List<List<Long>> termStarts(RaftLog log) {
        List<List<Long>> starts = new ArrayList<>();
        long index = log.lastIndex();
        while (index > log.baseIndex() && starts.size() < TERMS_MAX) {
            long term = log.term(index);
            index = Math.max(log.baseIndex(), log.lastIndexNotAfterTerm(index, term - 1));
            starts.add(List.of(index + 1, term));
        }
        return starts;
    }

    void voted(String voter, String candidate, long term, boolean isOnDisk) {
        world.show("vote", voter, Map.of("to", candidate, "term", term, "durable", isOnDisk));
    }

    /** A timer that has moved by less than a tick has only been read late. */
    private void showTimer(SimMember member, long dueNanos) {
        long tickNanos = TimeUnit.MILLISECONDS.toNanos(world.options().of(Setting.TICK_MILLIS));
        Long shown = electionsDue.get(member.name());
        if (dueNanos != RaftMeters.NO_ELECTION && (shown == null || Math.abs(dueNanos - shown) >= tickNanos)) {
            electionsDue.put(member.name(), dueNanos);
            long left = (long) ((dueNanos - member.clock().monotonicNanos())
                    / member.host().clockRate());
            world.show(
                    "timer",
                    member.name(),
                    Map.of(
                            "until",
                            world.loop().nowNanos() + left,
                            "timeout",
                            world.electionTimeout().toNanos()));
        }
    }

    @Override
    public void sent(long packet, Network.Link link, Bytes payload) {
        RaftLabel.of(payload)
                .ifPresent(label -> world.show(
                        "send",
                        world.nameOf(link.from()),
                        Map.of(
                                "packet",
                                packet,
                                "to",
                                world.nameOf(link.to()),
                                "kind",
                                label.kind(),
                                "term",
                                label.term())));
    }

    @Override
    public void delivered(long packet, Network.Link link, Bytes payload) {
        if (RaftLabel.of(payload).isPresent()) {
            world.show("receive", world.nameOf(link.to()), Map.of("packet", packet));
        }
    }

    @Override
    public void changed(Network.Link link, boolean isCut) {
        world.show(isCut ? "cut" : "mend", world.nameOf(link.from()), Map.of("to", world.nameOf(link.to())));
    }
}
