package dev.akkad.api.call;

/** Lets an embedded cluster lose the answers to calls that were carried out. A server has {@link #NONE}. */
@FunctionalInterface
public interface AnswerLoss {
    AnswerLoss NONE = (method, transport) -> false;

    /** Whether to withhold this answer. If so, the implementation breaks the client's connection. */
    boolean takes(GrpcMethod method, Transport transport);
}
