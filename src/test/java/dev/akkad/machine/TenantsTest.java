package dev.akkad.machine;

import static dev.akkad.machine.MachineKit.b;
import static dev.akkad.machine.MachineKit.put;
import static dev.akkad.machine.auth.Amounts.UNCHANGED;
import static dev.akkad.machine.auth.Amounts.UNLIMITED;
import static dev.akkad.machine.tenant.TenantKit.NO_LIMITS;
import static dev.akkad.machine.tenant.TenantKit.add;
import static dev.akkad.machine.tenant.TenantKit.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.storage.MachineStore.Bucket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes of tenants, as every member applies them. */
final class TenantsTest {
    private static final Capacity SMALL = new Capacity(1000, 1000, true);

    private final AuthKit kit = new AuthKit();

    private @Nullable EtcdError refusal(Request request) {
        return kit.refusal(Principal.SELF, request);
    }

    private static Request addWithin(Capacity capacity, String name, Amounts limits) {
        return new AuthRequest.TenantAdd(name, b("/" + name + "/"), limits, true, capacity);
    }

    private static Request setBytes(String name, long limit) {
        return new AuthRequest.TenantUpdate(name, new Amounts(limit, UNCHANGED, UNCHANGED), SMALL);
    }

    @Test
    void itsUserReachesOnlyItsPrefixAndChangesNoTenant() {
        kit.enabled().root(add("pay", NO_LIMITS));

        assertThat(kit.refusal("pay", put("/pay/k", "v"))).isNull();
        assertThat(kit.refusal("pay", put("/pay0", "v"))).isEqualTo(EtcdError.PERMISSION_DENIED);
        assertThat(kit.refusal("pay", setBytes("pay", UNLIMITED))).isEqualTo(EtcdError.PERMISSION_DENIED);
        assertThat(kit.reopened().machine.accounts().tenants())
                .containsExactly(new Tenant("pay", b("/pay/"), NO_LIMITS, true, true));
        assertThat(kit.reopened().machine.protocol()).isEqualTo(Protocol.TENANTS);
    }

    @Test
    void aRepetitionChangesNothingAndUndoesNoLaterChange() {
        kit.enabled().root(add("pay", bytes(500)));
        kit.root(new AuthRequest.UserRevokeRole("pay", "pay"));
        long revision = kit.machine.accounts().revision();

        kit.root(add("pay", bytes(500)));
        kit.root(setBytes("pay", 500));
        assertThat(kit.machine.accounts().revision()).isEqualTo(revision);
        assertThat(kit.refusal("pay", put("/pay/k", "v"))).isEqualTo(EtcdError.PERMISSION_DENIED);

        kit.root(setBytes("pay", 600));
        assertThat(refusal(add("pay", bytes(500)))).isEqualTo(EtcdError.TENANT_EXISTS);
    }

    @Test
    void withoutAuthenticationItHasNoUserUntilTheAdditionIsRepeated() {
        assertThat(refusal(add("pay", new Amounts(UNLIMITED, UNLIMITED, 5)))).isEqualTo(EtcdError.TENANT_NEEDS_USER);
        long revision = kit.machine.accounts().revision();
        kit.root(add("pay", NO_LIMITS));
        assertThat(kit.machine.accounts().userNames()).isEmpty();
        assertThat(kit.machine.accounts().revision())
                .as("a backup and a standby notice the change by this")
                .isGreaterThan(revision);

        kit.enabled().root(add("pay", NO_LIMITS));
        assertThat(kit.refusal("pay", put("/pay/k", "v"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", "r"})
    void itTakesOverNoUserOrRole(String name) {
        assertThat(kit.enabled().refusal("root", add(name, NO_LIMITS))).isEqualTo(EtcdError.TENANT_NAME_TAKEN);

        kit.root(new AuthRequest.TenantAdd(name, b("a"), NO_LIMITS, false, Capacity.ANY));
        kit.root(new AuthRequest.TenantRemove(name));
        assertThat(kit.refusal("alice", put("a", "v"))).isNull();
    }

    /** Members of that release may still apply the log, and would not change the record. */
    @Test
    void aTenantThatAnOlderReleaseHasRestoredChangesOnlyWithTheProtocol() {
        Tenant restored = new Tenant("alice", b("/alice/"), NO_LIMITS, true, true);
        kit.enabled().store.put(Bucket.AUTH, restored.key(), restored.encode());
        kit.root(put("/flushes", "the store"));
        AuthKit upgraded = kit.reopened();

        upgraded.root(new AuthRequest.UserDelete("alice"));

        assertThat(upgraded.reopened().machine.accounts().tenants()).containsExactly(restored);
    }

    @Test
    void aLimitOnLeasesOutlastsItsUser() {
        kit.enabled().root(add("pay", new Amounts(Amounts.UNLIMITED, Amounts.UNLIMITED, 1)));
        kit.root(new AuthRequest.UserDelete("pay"));

        assertThat(kit.reopened().machine.tenants().growth(new Request.LeaseGrant(1, 60, "pay")))
                .containsEntry("pay", new Amounts(0, 0, 1));
    }

    @Test
    void aRemovalKeepsTheKeysAndAUserThatRootHasMadeSince() {
        kit.enabled().root(add("pay", NO_LIMITS));
        kit.root(add("shop", NO_LIMITS));
        kit.root(put("/pay/k", "v"));
        kit.root(new AuthRequest.UserDelete("shop"));
        kit.root(new AuthRequest.UserAdd("shop", AuthKit.HASH, false));
        assertThat(refusal(add("shop", NO_LIMITS))).isEqualTo(EtcdError.TENANT_NAME_TAKEN);

        kit.root(new AuthRequest.TenantRemove("pay"));
        kit.root(new AuthRequest.TenantRemove("shop"));

        Machine reopened = kit.reopened().machine;
        assertThat(reopened.accounts().tenants()).isEmpty();
        assertThat(reopened.accounts().userNames()).containsExactly("alice", "root", "shop");
        assertThat(reopened.accounts().roleNames()).containsExactly("r");
        assertThat(reopened.liveKeys()).isOne();
        assertThat(refusal(new AuthRequest.TenantRemove("pay"))).isEqualTo(EtcdError.TENANT_NOT_FOUND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/pay", "/pay/", "/pay/cards/"})
    void prefixesDoNotOverlap(String prefix) {
        kit.root(add("pay", NO_LIMITS));

        assertThat(refusal(new AuthRequest.TenantAdd("other", b(prefix), NO_LIMITS, true, Capacity.ANY)))
                .isEqualTo(EtcdError.TENANT_OVERLAPS);
        assertThat(refusal(add("payments", NO_LIMITS))).isNull();
    }

    @Test
    void limitsTogetherStayWithinTheCapacityButCanAlwaysBeLowered() {
        kit.enabled();
        assertThat(refusal(addWithin(new Capacity(1000, 1000, false), "a", bytes(1))))
                .isEqualTo(EtcdError.NOTHING_COMPACTS);
        kit.root(addWithin(SMALL, "a", bytes(600)));
        assertThat(refusal(addWithin(SMALL, "b", bytes(401)))).isEqualTo(EtcdError.TENANTS_EXCEED_QUOTA);
        assertThat(refusal(addWithin(SMALL, "b", new Amounts(400, UNLIMITED, 1))))
                .isEqualTo(EtcdError.TENANTS_EXCEED_HEAP);
        assertThat(refusal(addWithin(SMALL, "b", new Amounts(UNLIMITED, 10, UNLIMITED))))
                .isEqualTo(EtcdError.TENANTS_EXCEED_HEAP);

        kit.root(addWithin(SMALL, "b", NO_LIMITS));
        assertThat(refusal(setBytes("b", 401))).isEqualTo(EtcdError.TENANTS_EXCEED_QUOTA);
        kit.root(add("c", bytes(5000)));
        assertThat(refusal(setBytes("a", 599))).isNull();
    }

    @Test
    void aCommittedPutIsAppliedBeyondTheLimit() {
        kit.root(add("a", bytes(0)));

        assertThat(refusal(put("/a/k", "v"))).isNull();
    }

    @Test
    void anOwnerSurvivesARestartAndEntersNoHash() {
        MachineKit owned = new MachineKit();
        MachineKit ownerless = new MachineKit();
        owned.done(new Request.LeaseGrant(-7, 60, "batch"));
        ownerless.done(new Request.LeaseGrant(-7, 60));
        owned.restart();

        assertThat(owned.machine.browser().leases().heldBy("batch", Long.MIN_VALUE, 9))
                .containsExactly(-7L);
        assertThat(owned.hash()).isEqualTo(ownerless.hash());
        assertThat(owned.machine.stateHash()).isEqualTo(ownerless.machine.stateHash());
        assertThat(owned.machine.protocol()).isEqualTo(Protocol.FIRST);

        owned.done(new Request.LeaseRevoke(-7));
        owned.done(new Request.LeaseGrant(-7, 60));
        owned.restart();
        assertThat(owned.machine.browser().leases().ownerOf(-7)).isEmpty();
    }
}
