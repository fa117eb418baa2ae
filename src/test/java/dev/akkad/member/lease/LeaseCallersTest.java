package dev.akkad.member.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whom a leader with authentication on believes about the caller of a forwarded lease call. */
final class LeaseCallersTest {
    private static final long PUBLISHED = 2;
    private static final long JOINING = 3;
    private static final long LEASE = 9;

    private final Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);

    @BeforeEach
    void attachAKeyAndEnableAuthentication() {
        machine.bootstrapMembers(List.of(
                new MemberRecord(PUBLISHED, "m2", List.of("http://h:2"), List.of("http://h:22"), false),
                new MemberRecord(JOINING, "", List.of("http://h:3"), List.of(), false)));
        List<Request> requests = List.of(
                new Request.LeaseGrant(LEASE, 60),
                new Request.Put(Bytes.utf8("k"), Bytes.EMPTY, LEASE, false, false, false),
                new AuthRequest.UserAdd("guest", Bytes.EMPTY, true),
                new AuthRequest.UserAdd("root", Bytes.EMPTY, true),
                new AuthRequest.RoleAdd("root"),
                new AuthRequest.UserGrantRole("root", "root"),
                new AuthRequest.Enable());
        requests.forEach(request -> machine.apply(machine.appliedIndex() + 1, 1, request));
    }

    private static LeaseCommand keepAlive(Principal caller) {
        return new LeaseCommand.KeepAlive(1, caller, LEASE, 0);
    }

    @Test
    void aNamedCallerHasItsPermissionsOfNow() {
        Principal guest = new Principal("guest", 1);

        assertThat(LeaseCallers.refusal(machine, PUBLISHED, keepAlive(new Principal("root", 1))))
                .isNull();
        assertThat(LeaseCallers.refusal(machine, PUBLISHED, keepAlive(guest))).isEqualTo(EtcdError.PERMISSION_DENIED);
        assertThat(LeaseCallers.refusal(machine, PUBLISHED, new LeaseCommand.TimeToLive(1, guest, LEASE, false)))
                .isNull();
        assertThat(LeaseCallers.refusal(machine, PUBLISHED, new LeaseCommand.TimeToLive(1, guest, LEASE, true)))
                .isEqualTo(EtcdError.PERMISSION_DENIED);
    }

    @Test
    void aMemberThatNamesItselfIsTrustedOnlyOnceItHasPublishedItself() {
        assertThat(LeaseCallers.refusal(machine, PUBLISHED, keepAlive(Principal.SELF)))
                .isNull();
        assertThat(LeaseCallers.refusal(machine, JOINING, keepAlive(Principal.SELF)))
                .isEqualTo(EtcdError.USER_EMPTY);
    }

    @Test
    void aForwardedCallNamesItsCallerAndItsTerm() {
        assertThat(LeaseCallers.forwarded(keepAlive(Principal.NOBODY), 7))
                .isEqualTo(new PeerMessage.KeepAliveRequest(1, LEASE, Principal.NOBODY, 7));
    }
}
