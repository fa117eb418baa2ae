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

    private boolean isClosed;

    private SimulatedGrpc(WorldProcess process) {
        this.process = process;
    }

    /** An interceptor that takes every call of a channel. It must be the last to see the call. */
    public static SimulatedGrpc of(WorldProcess me) {
        return new SimulatedGrpc(me);
    }

    /** A copy of the builder for one client of the process, with its calls, threads and timers. Ignores endpoints. */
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
        return new SimulatedCall<>(process, method, options, this);
    }

    /** @return whether the call may start */
    boolean admit(SimulatedCall<?, ?> call) {
        return !isClosed && open.add(call);
    }

    void ended(SimulatedCall<?, ?> call) {
        open.remove(call);
    }

    void close() {
        isClosed = true;
        List.copyOf(open).forEach(call -> call.abort(SimulatedCall.CLOSED));
    }
}
