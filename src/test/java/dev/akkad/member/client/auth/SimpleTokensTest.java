package dev.akkad.member.client.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.AuthChange;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SimpleTokensTest {
    private static final long TTL_SECONDS = 10;

    private long now;
    private final SimpleTokens tokens = new SimpleTokens(TTL_SECONDS, () -> now);

    private void issue(String token, String user) {
        tokens.apply(new AuthChange.TokenIssued(token, user));
    }

    @Test
    void aUserWhoLeavesTokensBehindLosesTheOldestAndOthersKeepTheirs() {
        HeapPool heap = new HeapPool(new HeapPlan(64 << 20));
        tokens.countIn(heap);
        issue("quiet.1", "alice");

        for (int i = 0; i < 60_000; i++) {
            now = i / 100;
            issue("t." + i, "leak");
        }

        assertThat(heap.heldBytes(Budget.LOGINS))
                .isBetween(4L << 20, heap.plan().tokenBytes(0));
        assertThat(Stream.of("quiet.1", "t.0", "t.59999").map(tokens::use)).containsExactly("alice", null, "leak");
    }

    @Test
    void aTokenLivesAWhileAfterItsLastUse() {
        issue("t.1", "alice");

        now += 9_999;
        assertThat(tokens.use("t.1")).isEqualTo("alice");
        now += 9_999;
        assertThat(tokens.use("t.1")).isEqualTo("alice");
        now += 10_000;
        assertThat(tokens.use("t.1")).isNull();
        assertThat(tokens.use("t.2")).isNull();
    }

    @Test
    void aPasswordChangeRevokesOnlyThatUsersTokens() {
        issue("t.1", "alice");
        issue("t.2", "bob");
        issue("t.3", "alice");
        tokens.apply(new AuthChange.TokensRevoked("alice"));

        assertThat(tokens.use("t.1")).isNull();
        assertThat(tokens.use("t.3")).isNull();
        assertThat(tokens.use("t.2")).isEqualTo("bob");
        tokens.apply(new AuthChange.AllTokensRevoked());
        assertThat(tokens.use("t.2")).isNull();
    }

    @Test
    void expiredTokensTakeNoMemory() {
        for (int i = 0; i < 100; i++) {
            issue("old." + i, "alice");
        }
        now += 10_000;
        issue("new.1", "alice");

        assertThat(tokens.size()).isEqualTo(1);
    }

    @Test
    void theLongestTtlDoesNotOverflow() {
        SimpleTokens lasting = new SimpleTokens(Long.MAX_VALUE, () -> now);
        lasting.apply(new AuthChange.TokenIssued("t.1", "alice"));
        now += 1_000_000_000;

        assertThat(lasting.use("t.1")).isEqualTo("alice");
    }

    @Test
    void aSnapshotBringsTheTokensOfItsOwnIndexAndNoOthers() {
        SimpleTokens leader = new SimpleTokens(300, () -> 0);
        SimpleTokens follower = new SimpleTokens(300, () -> 0);
        leader.apply(new AuthChange.TokenIssued("kept.5", "u"));
        leader.apply(new AuthChange.TokenIssued("later.6", "u"));
        follower.apply(new AuthChange.TokenIssued("revoked.1", "u"));

        follower.cameWithSnapshot(5, leader.issuedUpTo(5));
        follower.skipTo(5);
        assertThat(Stream.of("kept.5", "later.6", "revoked.1").map(follower::use))
                .containsExactly("u", null, null);

        follower.cameWithSnapshot(7, leader.issuedUpTo(7));
        follower.skipTo(9);
        assertThat(follower.size()).isZero();
    }
}
