package dev.akkad.machine;

import static dev.akkad.machine.MachineKit.b;
import static dev.akkad.machine.MachineKit.delete;
import static dev.akkad.machine.MachineKit.get;
import static dev.akkad.machine.MachineKit.key;
import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.machine.storage.MachineStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StandbyLayerTest {
    private final MachineKit kit = new MachineKit();

    @Test
    void transitionNeedsTheCurrentIdAndCanBeRepeated() {
        StandbyRequest fence = new StandbyRequest.Transition(0, Mode.FENCED, 7, 99, 0);
        assertThat(kit.done(fence)).isEqualTo(kit.done(fence));
        moveTo(Mode.SERVING);

        assertThat(kit.refused(fence)).isEqualTo(EtcdError.STANDBY_CHANGED);
        assertThat(kit.refused(new StandbyRequest.Transition(id(), Mode.STANDBY, 1, 0, 0)))
                .isEqualTo(EtcdError.STANDBY_CHANGED);
        assertThat(kit.refused(replay(2, put("k", "v")))).isEqualTo(EtcdError.STANDBY_CHANGED);
    }

    @Test
    void stateSurvivesARestartInItsReleasedEncodingAndKeepsOlderReleasesOut() {
        moveTo(Mode.FENCED, Mode.STANDBY);
        kit.restart();

        assertThat(kit.store.get(MachineStore.Bucket.META, b("akkad_standby")))
                .isEqualTo(Bytes.of(8, 1, 16, 2, 24, 99, 32, 1));
        assertThat(kit.machine.standby()).isEqualTo(new StandbyState(Mode.STANDBY, 2, 99, 1));
        assertThat(kit.machine.protocol()).isEqualTo(Protocol.STANDBY);
    }

    @Test
    void clientsOnlyReadSerializablyUnlessTheClusterServes() {
        for (Mode mode : List.of(Mode.FENCED, Mode.STANDBY, Mode.HELD, Mode.ABORTING)) {
            moveTo(mode);
            for (Request write : List.of(
                    put("k", "v"),
                    delete(key("k")),
                    MachineKit.then(MachineKit.then(get(key("k")))),
                    new Request.LeaseRevoke(1),
                    new AuthRequest.RoleAdd("r"))) {
                assertThat(kit.refused(write)).isEqualTo(mode.refusal());
            }
            assertThat(MachineKit.error(kit.machine.read(get(key("k"))))).isEqualTo(mode.refusal());
            assertThat(kit.range(new Request.Range(key("k"), 0, true, Request.RangeOptions.DEFAULT))
                            .kvs())
                    .isEmpty();
        }
    }

    @Test
    void replaySkipsWhatItHasAndStopsAtAGap() {
        moveTo(Mode.FENCED, Mode.STANDBY);
        kit.done(replay(2, put("a", "1")));

        assertThat(kit.apply(replay(2, put("a", "1"), put("b", "2"), delete(key("a"))))
                        .events())
                .extracting(event -> event.revision().main())
                .containsExactly(3L, 4L);
        assertThat(kit.done(replay(6, put("c", "3"))).revision()).isEqualTo(4);
        assertThat(kit.done(replay(5, delete(key("absent")), put("c", "3"))).revision())
                .isEqualTo(4);

        StandbyRequest late = replay(5, put("c", "3"));
        moveTo(Mode.HELD);
        assertThat(kit.refused(late)).isEqualTo(EtcdError.STANDBY_CHANGED);
    }

    @Test
    void leasesGetTheSourcesTtlAndEndOnlyWithoutKeys() {
        kit.done(new Request.LeaseGrant(1, 10));
        kit.done(new Request.LeaseGrant(2, 10));
        kit.done(new Request.LeaseGrant(3, 10));
        kit.done(put("k", "v", 1));
        moveTo(Mode.FENCED, Mode.STANDBY);

        List<Request.LeaseGrant> grants =
                List.of(new Request.LeaseGrant(1, 30), new Request.LeaseGrant(2, 0), new Request.LeaseGrant(4, 0));
        kit.done(new StandbyRequest.Replay(id(), grants, 0, List.of(), List.of(1L, 3L, 5L)));
        kit.restart();

        assertThat(kit.machine.leases()).containsExactly(new Lease(1, 30, 0), new Lease(2, 10, 0), new Lease(4, 60, 0));
        assertThat(kit.machine.leaseKeys(1)).containsExactly(b("k"));
    }

    @Test
    void accountsNeverGoBackAndANewPasswordRevokesTokens() {
        moveTo(Mode.FENCED, Mode.STANDBY);
        kit.done(accounts(false, 5, "old"));
        kit.done(accounts(false, 4, "older"));
        assertThat(kit.machine.accounts().user("u").hash()).isEqualTo(b("old"));

        assertThat(kit.apply(accounts(true, 9, "new")).authChanges()).contains(new AuthChange.TokensRevoked("u"));
        kit.restart();
        assertThat(kit.machine.accounts().revision()).isEqualTo(9);
        assertThat(kit.machine.refusal(new Principal("u", 9), accounts(false, 10, "")))
                .isEqualTo(EtcdError.PERMISSION_DENIED);
        assertThat(kit.refused(replay(2, put("k", "v")))).isEqualTo(EtcdError.USER_EMPTY);
    }

    @Test
    void abortDefeatsTheAttemptAndEndsOnlyAsAStandby() {
        moveTo(Mode.FENCED, Mode.STANDBY, Mode.HELD);
        StandbyRequest decision = new StandbyRequest.Transition(id(), Mode.SERVING, 77, 99, 0);
        moveTo(Mode.ABORTING);
        kit.restart();

        for (StandbyRequest refused : List.of(
                decision, replay(2, put("k", "v")), new StandbyRequest.Transition(id(), Mode.SERVING, 78, 99, 0))) {
            assertThat(kit.refused(refused)).isEqualTo(EtcdError.STANDBY_CHANGED);
        }
        assertThat(kit.machine.protocol()).isEqualTo(Protocol.ABORTING_MODE);
        moveTo(Mode.STANDBY);
    }

    private StandbyRequest accounts(boolean enabled, long revision, String hash) {
        return new StandbyRequest.CopyAccounts(
                id(), Accounts.of(enabled, revision, List.of(new User("u", b(hash), List.of(), false)), List.of()));
    }

    private StandbyRequest replay(long first, Request.Op... onePerRevision) {
        return new StandbyRequest.Replay(
                id(),
                List.of(),
                first,
                Stream.of(onePerRevision)
                        .map(op -> new StandbyRequest.Replayed(List.of(op), 0))
                        .toList(),
                List.of());
    }

    @Test
    void aForcingRaisesTheRevisionOnlyOfAClusterThatServes() {
        Request forcing = new Request.SetHistory(
                Request.SetHistory.Step.FORCE,
                Lineage.UNKNOWN.forcedInLog(7, 1, 1).withBump(100));

        kit.done(forcing);
        assertThat(List.of(kit.machine.revision(), kit.machine.compactRevision()))
                .containsOnly(101L);

        moveTo(Mode.FENCED, Mode.STANDBY);
        kit.done(forcing);
        assertThat(kit.machine.revision()).isEqualTo(101);
    }

    private void moveTo(Mode... modes) {
        for (Mode mode : modes) {
            kit.done(new StandbyRequest.Transition(id(), mode, id() + 1, 99, 0));
        }
    }

    private long id() {
        return kit.machine.standby().id();
    }
}
