package dev.akkad.api.audit;

import dev.akkad.machine.request.EtcdError;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The last field of a line. */
enum AuditResult {
    OK,
    /** A failed login, or a call without a valid user or permission. */
    DENIED,
    /** It had no effect. */
    FAILED,
    /** A change that may have taken effect, or still may. */
    UNKNOWN;

    private static final Set<EtcdError> DENIALS = EnumSet.of(
            EtcdError.PERMISSION_DENIED,
            EtcdError.INVALID_TOKEN,
            EtcdError.USER_EMPTY,
            EtcdError.AUTH_FAILED,
            EtcdError.NO_PASSWORD_USER,
            EtcdError.AUTH_OLD_REVISION);
    private static final Set<EtcdError> UNDECIDED = EnumSet.of(
            EtcdError.TIMEOUT,
            EtcdError.TIMEOUT_LEADER_FAIL,
            EtcdError.TIMEOUT_LEADER_TRANSFER,
            EtcdError.DEADLINE_EXCEEDED,
            EtcdError.LEADER_CHANGED,
            EtcdError.STOPPED);

    static boolean isDenial(EtcdError error) {
        return DENIALS.contains(error);
    }

    /** The denial with which a watch's cancel reason ends, if any. */
    static @Nullable EtcdError denialIn(String reason) {
        return DENIALS.stream()
                .filter(error -> reason.endsWith(error.text()))
                .findAny()
                .orElse(null);
    }

    static AuditFields refused(AuditFields to, EtcdError error, boolean isChange) {
        return of(error, isChange).addTo(to.text("error", error.text()));
    }

    private static AuditResult of(EtcdError error, boolean isChange) {
        if (error == EtcdError.DONE_WITHOUT_ANSWER) {
            return OK;
        }
        if (isDenial(error)) {
            return DENIED;
        }
        return isChange && UNDECIDED.contains(error) ? UNKNOWN : FAILED;
    }

    AuditFields addTo(AuditFields to) {
        return to.text("result", name());
    }
}
