package dev.akkad.api.call;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The checks before every call: learner restrictions, a valid client version, and a leader if one is required. */
public final class Preconditions {
    private static final long PROMOTION_MILLIS_MAX = 500;
    private static final String UNKNOWN_VERSION = "unknown";

    private Preconditions() {}

    /** Returns the error that rejects the call, or null. */
    static @Nullable GrpcError refusal(Loop loop, Transport request, GrpcMethod method) {
        String version = request.header(Transport.API_VERSION);
        if (version != null && !isUtf8(version)) {
            return GrpcErrors.of(EtcdError.INVALID_CLIENT_API_VERSION);
        }
        loop.metrics()
                .onClientRequest(method.isUnary() ? "unary" : "stream", version == null ? UNKNOWN_VERSION : version);
        if (requiresLeader(request) && loop.member().briefStatus().leaderId() == 0) {
            return GrpcErrors.of(EtcdError.NO_LEADER);
        }
        return null;
    }

    /** Whether this member is a learner but no replica, and the method is for voters only. */
    static boolean needsVoter(Loop loop, GrpcMethod method) {
        return !isForLearners(method) && loop.member().briefStatus().restricted();
    }

    /**
     * Runs {@code then} if this member turns out to be a voter, else rejects the call. The leader confirms a promotion
     * before the learner has applied it, so a learner catches up first.
     */
    public static void ifPromoted(GrpcCall call, Runnable then) {
        Loop loop = call.loop();
        Consumer<Boolean> decide = isFirst -> {
            if (isFirst && !call.isEnded()) {
                if (loop.member().status().learner()) {
                    call.refuse(EtcdError.LEARNER_RPC_NOT_SUPPORTED);
                } else {
                    then.run();
                }
            }
        };
        long timeout = loop.after(PROMOTION_MILLIS_MAX, () -> decide.accept(true));
        loop.member().linearize(call.innerReply(outcome -> decide.accept(loop.cancel(timeout))));
    }

    static void guardLeader(GrpcCall call, Transport request) {
        if (requiresLeader(request)) {
            call.loop().leaderGuard().guard(call);
        }
    }

    private static boolean requiresLeader(Transport request) {
        return "true".equals(request.header(Transport.HAS_LEADER));
    }

    private static boolean isForLearners(GrpcMethod method) {
        return method.handler() instanceof GrpcMethod.Unary unary && unary.learners() == GrpcMethod.Learners.SERVE
                || method.handler() instanceof GrpcMethod.ServerStream stream
                        && stream.learners() == GrpcMethod.Learners.SERVE;
    }

    /** Header values are decoded as Latin-1, one character per byte. */
    private static boolean isUtf8(String latin1) {
        for (int i = 0; i < latin1.length(); i++) {
            if (latin1.charAt(i) >= 0x80) {
                return isUtf8(latin1.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return true;
    }

    private static boolean isUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException malformed) {
            return false;
        }
    }
}
