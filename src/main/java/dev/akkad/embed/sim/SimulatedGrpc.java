package dev.akkad.embed.sim;

import io.etcd.jetcd.ClientBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Carries the calls of jetcd, or of any stub of grpc-java, to the simulated members. They pass through the same code as
 * on the client port; nothing goes to a socket.
 */
public final class SimulatedGrpc implements ClientInterceptor {
    private final WorldProcess process;
    private final Set<SimulatedCall<?, ?>> open = new LinkedHashSet<>();

    private SimulatedGrpc(WorldProcess process) {
        this.process = process;
    }

    /** An interceptor that takes every call of a channel. It must be the last to see the call. */
    public static SimulatedGrpc of(WorldProcess me) {
        return new SimulatedGrpc(me);
    }

    /** Makes the builder's clients part of the process: their calls, threads and timers. Endpoints are ignored. */
    public static ClientBuilder connect(WorldProcess me, ClientBuilder jetcd) {
        return SimulatedJetcd.connect(me, of(me), jetcd);
    }

    /** For a stub that has no channel yet. */
    public Channel channel() {
        return new Channel() {
            @Override
            public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
                return interceptCall(method, options, this);
            }

            @Override
            public String authority() {
                return "simulated";
            }
        };
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimulatedCall<>(process, method, options, open);
    }

    void cancelAll() {
        List.copyOf(open).forEach(call -> call.cancel("the client is closed", null));
    }
}
