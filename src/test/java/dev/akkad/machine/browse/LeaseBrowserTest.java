package dev.akkad.machine.browse;

import static dev.akkad.machine.MachineKit.b;
import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.MachineKit;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.request.Request;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeaseBrowserTest {
    private final MachineKit kit = new MachineKit();
    private final LeaseBrowser leases = kit.machine.browser().leases();

    @BeforeEach
    void grant() {
        lease(0xa3, "lock/a3");
        lease(0xa2, "lock/a2");
        lease(0xa1, "service/web");
    }

    private void lease(long id, String key) {
        kit.done(new Request.LeaseGrant(id, 60));
        kit.done(put(key, "", id));
    }

    @Test
    void findsALeaseByIdOrKey() {
        assertThat(List.of("a1", "00000000000000A1", "161", "1", "ice/w"))
                .allSatisfy(
                        text -> assertThat(leases.search(b(text), 100).ids()).containsExactly(0xa1L));
        assertThat(leases.search(b("9".repeat(19)), 100).ids()).isEmpty();
        assertThat(leases.search(b(""), 100).queues()).containsExactly(b("lock/"));
    }

    @Test
    void aSearchThatStopsSaysSoButFindsAWholeId() {
        assertThat(leases.search(b("lock"), 2)).isEqualTo(new LeaseBrowser.Found(Set.of(), Set.of(), true));
        assertThat(leases.search(b("a3"), 2))
                .isEqualTo(new LeaseBrowser.Found(Set.of(0xa3L), Set.of(b("lock/")), false));
        assertThat(leases.search(b(""), 2).ids()).hasSize(3);
    }

    @Test
    void namesNoHolderOfALockRatherThanAWrongOne() {
        assertThat(leases.candidates(b("lock/"), 2)).extracting(KeyVersion::key).startsWith(b("lock/a3"));
        assertThat(leases.candidates(b("lock/"), 1)).isNull();
    }
}
