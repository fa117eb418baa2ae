package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.Decorators;
import dev.akkad.member.client.Member;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lease response is already true for a request sent at once, from the thread that delivered the response. */
@SharesTheMachine
final class LeasesIT {
    private static final int ROUNDS = 300;
    private static final int DEATHS = 40;
    private static final long TTL_SECONDS = 600;

    private final ActorKiller killer = new ActorKiller(ActorKiller.Plan.NONE);
    private Member member;

    @BeforeEach
    void start() {
        TestCluster cluster = TestCluster.create(Program.AKKAD, 1);
        cluster.member(0).decoratedBy(Decorators.ofActors(killer));
        member = cluster.started().member(0).node();
    }

    @Test
    void aGrantedLeaseIsThereAndARevokedOneIsGoneAtOnce() {
        for (long id = 1; id <= ROUNDS; id++) {
            assertThat(leasesAfter(new Request.LeaseGrant(id, TTL_SECONDS)))
                    .as("after the grant of %d", id)
                    .containsExactly(id);
            assertThat(leasesAfter(new Request.LeaseRevoke(id)))
                    .as("after the revocation of %d", id)
                    .isEmpty();
        }
    }

    @Test
    @Group.Crashes
    void noLeaseAppearsMissingWhileItsActorRestarts() {
        leasesAfter(new Request.LeaseGrant(7, TTL_SECONDS));
        for (int i = 0; i < DEATHS; i++) {
            assertThat(killer.kill(ActorKind.LEASE_MANAGER)).isTrue();
            CompletableFuture<Outcome> listed = new CompletableFuture<>();
            member.leases(listed::complete);
            assertThat(ids(await(listed))).as("after death %d", i).containsExactly(7L);
        }
        assertThat(killer.kill(ActorKind.LEASE_MANAGER)).isTrue();
        CompletableFuture<Outcome> kept = new CompletableFuture<>();
        member.keepAlive(7, kept::complete);
        assertThat(await(kept))
                .isInstanceOfSatisfying(
                        Outcome.Done.class,
                        done -> assertThat(done.response())
                                .isInstanceOfSatisfying(
                                        Response.LeaseKeepAlive.class,
                                        alive -> assertThat(alive.ttlSeconds()).isEqualTo(TTL_SECONDS)));
    }

    private List<Long> leasesAfter(Request request) {
        CompletableFuture<Outcome> listed = new CompletableFuture<>();
        member.submit(request, outcome -> member.leases(listed::complete));
        return ids(await(listed));
    }

    private static List<Long> ids(Outcome outcome) {
        return ((Response.LeaseLeases) ((Outcome.Done) outcome).response()).ids();
    }

    private static Outcome await(CompletableFuture<Outcome> answer) {
        return answer.orTimeout(30, TimeUnit.SECONDS).join();
    }
}
