package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Go's client logs in for each stream, and gives the stream's watches up if that fails with a text that it knows. */
final class CallPolicyTest {
    @ParameterizedTest
    @EnumSource(names = {"TOO_MANY_REQUESTS", "TIMEOUT", "TIMEOUT_LEADER_FAIL", "LEADER_CHANGED", "STOPPED"})
    void aLoginThatMaySucceedLaterIsRetried(EtcdError error) {
        assertThat(CallPolicy.LOGIN.statusOf(error))
                .isEqualTo(new GrpcError(GrpcCode.UNAVAILABLE, error.text() + "; try again"));
        assertThat(CallPolicy.PUT.statusOf(error)).isEqualTo(GrpcErrors.of(error));
    }

    @ParameterizedTest
    @EnumSource(names = {"AUTH_FAILED", "AUTH_NOT_ENABLED", "NO_LEADER"})
    void otherLoginsFailAsInEtcd(EtcdError error) {
        assertThat(CallPolicy.LOGIN.statusOf(error)).isEqualTo(GrpcErrors.of(error));
    }
}
