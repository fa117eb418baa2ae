package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.server.flags.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The start and the failure of a member's root. */
@Slow
final class MemberSystemTest {
    /** Otherwise its first message may start Artery, in every member, while they elect a leader. */
    @Test
    @Group.Units
    void theFoundersAreResolvedBeforeRaftStarts() {
        List<String> steps = new CopyOnWriteArrayList<>();
        try (TestCluster cluster = TestCluster.create(Program.AKKAD, 2)) {
            cluster.member(0).decoratedBy(new Recorder(steps));
            cluster.startAll();
        }

        assertThat(steps).startsWith("resolve", "raft");
    }

    private record Recorder(List<String> steps) implements PortDecorator, BehaviorDecorator {
        @Override
        public MemberPorts ports(MemberPorts real) {
            return Decorators.ofActors(this).ports(real);
        }

        @Override
        public <T> Behavior<T> around(ActorKind kind, Behavior<T> behavior) {
            if (kind == ActorKind.RAFT_MEMBER) {
                steps.add("raft");
            }
            return behavior;
        }

        @Override
        public PeerTransport transport(PeerTransport real) {
            return new PeerTransport() {
                @Override
                public void send(long to, Lane lane, Bytes payload) {
                    real.send(to, lane, payload);
                }

                @Override
                public void receiver(Receiver receiver) {
                    real.receiver(receiver);
                }

                @Override
                public void resolve(long memberId, List<String> peerUrls) {
                    steps.add("resolve");
                    real.resolve(memberId, peerUrls);
                }
            };
        }
    }

    @Test
    void aGuardianFailureStopsTheMemberAndIsReported() {
        Deaths deaths = new Deaths();
        TestCluster cluster = TestCluster.create(Program.AKKAD, 1);
        ClusterMember member = cluster.member(0).decoratedBy(Decorators.ofActors(deaths.of(0)));
        cluster.startAll();

        var unused = deaths.at("guardian", Object.class);
        deaths.poke("guardian");

        assertThat(member.awaitEnd(Duration.ofSeconds(60))).isEqualTo(ExitCode.INTERNAL);
    }
}
