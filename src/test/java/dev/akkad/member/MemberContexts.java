package dev.akkad.member;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.consensus.RaftTuning;
import dev.akkad.member.consensus.snapshot.SnapshotReceiver;
import dev.akkad.member.consensus.snapshot.SnapshotReceiverCommand;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** The context that a member's actors share, for testing one of them: time is frozen and sent messages are kept. */
public final class MemberContexts {
    public static final Clock STANDING = new Clock() {
        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public long monotonicMillis() {
            return 0;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    };

    private MemberContexts() {}

    /** Settings of a member that joins no cluster and holds nothing back. */
    public static MemberSettings settings(long memberId, AutoCompaction autoCompaction) {
        return settings(memberId, autoCompaction, MemberSettings.Reconfiguration.DEFAULT);
    }

    private static MemberSettings settings(
            long memberId, AutoCompaction autoCompaction, MemberSettings.Reconfiguration reconfiguration) {
        return settings(memberId, List.of(), autoCompaction, reconfiguration, MemberSettings.Maintenance.DEFAULT);
    }

    static MemberSettings settings(
            long memberId,
            List<MemberRecord> founders,
            AutoCompaction autoCompaction,
            MemberSettings.Reconfiguration reconfiguration,
            MemberSettings.Maintenance upkeep) {
        return new MemberSettings(
                "m",
                Path.of("unused"),
                founders.size() == 1 ? MemberIds.cluster(List.of(founders.get(0).id())) : 1,
                memberId,
                founders,
                List.of(),
                new MemberSettings.Timing(Duration.ofMillis(20), 5, 50, Duration.ofMinutes(10), Duration.ofMillis(100)),
                new MemberSettings.Limits(0, 1, 1, 1, 1, 1),
                autoCompaction,
                upkeep,
                AuthSettings.DEFAULT,
                reconfiguration);
    }

    /** The core of a cluster that this member founds alone; it does not lead yet. */
    public static Raft loneRaft(MemberContext member) {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(
                Membership.ofVoters(List.of(member.env().settings().memberId()))));
        return Raft.recover(RaftTuning.of(member.env().settings()), new SplittableRandom(1), log, 0);
    }

    /** Publishes {@code machine} as the whole state of a member that has nothing to recover. */
    public static void serve(MemberContext member, Machine machine) {
        machine.bootstrapMembers(List.of(new MemberRecord(
                member.env().settings().memberId(), "m", List.of("http://m:2380"), List.of("http://m:2379"), false)));
        member.machineState().publishMachine(machine);
        member.raftState().publishRecoveryIndex(0);
        member.opening().openIfWhole();
    }

    /** @param sent gets every message to another member */
    public static MemberContext of(long memberId, List<PeerMessage> sent) {
        return of(memberId, sent, STANDING);
    }

    public static MemberContext of(long memberId, List<PeerMessage> sent, Clock clock) {
        return of(settings(memberId, AutoCompaction.OFF), sent, clock);
    }

    public static MemberContext of(
            long memberId, List<PeerMessage> sent, Clock clock, MemberSettings.Maintenance upkeep) {
        return of(
                settings(memberId, List.of(), AutoCompaction.OFF, MemberSettings.Reconfiguration.DEFAULT, upkeep),
                sent,
                clock);
    }

    /** For a member that founds a cluster with {@code founders}, which include it. */
    public static MemberContext founding(long memberId, List<MemberRecord> founders, List<PeerMessage> sent) {
        MemberSettings settings = settings(
                memberId,
                founders,
                AutoCompaction.OFF,
                MemberSettings.Reconfiguration.DEFAULT,
                MemberSettings.Maintenance.DEFAULT);
        return of(settings, sent, STANDING);
    }

    /** For a member that forces a new cluster from its own data. */
    public static MemberContext forcedAlone(long memberId) {
        return of(
                settings(memberId, AutoCompaction.OFF, new MemberSettings.Reconfiguration(true, 1, true)),
                new ArrayList<>(),
                STANDING);
    }

    static MemberContext of(MemberSettings settings, List<PeerMessage> sent, Clock clock) {
        AtomicLong ids = new AtomicLong();
        MemberContext made =
                MemberContext.create(settings, () -> false, clock, ids::incrementAndGet, new SplittableRandom(1));
        made.peerState().transport(new PeerTransport() {
            @Override
            public void send(long to, Lane lane, Bytes payload) {
                try {
                    sent.add(PeerCodec.decode(payload));
                } catch (CodecException e) {
                    throw new AssertionError(e);
                }
            }

            @Override
            public void receiver(Receiver receiver) {}

            @Override
            public void resolve(long to, List<String> peerUrls) {}
        });
        return made;
    }

    public static Behavior<SnapshotReceiverCommand> snapshotReceiver(
            MemberContext member, MemberPorts.Incoming incoming, ActorRef<RaftCommand> raft) {
        return SnapshotReceiver.create(member.env(), member.peerState(), member.identities(), incoming, raft);
    }
}
