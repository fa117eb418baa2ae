package dev.akkad.embed.sim;

import dev.akkad.embed.internal.Wire;
import io.etcd.jetcd.ClientBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Carries the calls of jetcd, or of any stub of grpc-java, to the simulated members. They pass through the same code as
 * on the client port; nothing goes to a socket.
 */
public final class SimulatedGrpc implements ClientInterceptor {
    private final WorldProcess process;
    private final Set<SimulatedCall<?, ?>> open = new LinkedHashSet<>();

    /** Null except under a jetcd that calls through Vert.x: grpc-java's own channels run listeners on a pool. */
    private Wire.@Nullable EventLoop eventLoop;

    private int inboundBytesMax = Integer.MAX_VALUE;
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

    /** The first one stays: jetcd builds its main channel first. */
    void runOn(Wire.EventLoop loop) {
        if (eventLoop == null) {
            eventLoop = loop;
        }
    }

    Executor listeners() {
        return eventLoop == null ? process.executor() : eventLoop;
    }

    /** Nothing leaves while the event loop is blocked. */
    void write(Runnable write) {
        if (eventLoop == null || eventLoop.isIdle()) {
            write.run();
        } else {
            eventLoop.execute(write);
        }
    }

    void limitInbound(int bytes) {
        inboundBytesMax = bytes;
    }

    int inboundBytesMax() {
        return inboundBytesMax;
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
