package dev.akkad.embed.sim;

import dev.akkad.embed.internal.Wire;
import io.etcd.jetcd.ClientBuilder;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What jetcd needs beside a channel. It keeps leases alive by Vert.x's timers, so it gets a Vert.x that has only
 * timers and event loops, those of the process.
 */
final class SimulatedJetcd {
    /** What jetcd casts to, in Vert.x 5 and 4. */
    private static final List<String> INTERNAL_PACKAGES = List.of("io.vertx.core.internal.", "io.vertx.core.impl.");

    /** The default of grpc-java. */
    private static final int INBOUND_BYTES_MAX = 4 << 20;

    private final WorldProcess process;
    private final SimulatedGrpc grpc;
    private final boolean callsOnEventLoop;
    private final Map<Long, Future<?>> timers = new LinkedHashMap<>();
    private final Map<Thread, Wire.EventLoop> eventLoops = new LinkedHashMap<>();
    private long nextTimer;

    private SimulatedJetcd(WorldProcess process, SimulatedGrpc grpc, boolean callsOnEventLoop) {
        this.process = process;
        this.grpc = grpc;
        this.callsOnEventLoop = callsOnEventLoop;
    }

    @SuppressWarnings("unchecked") // jetcd keeps each value with its key
    static ClientBuilder connect(WorldProcess process, SimulatedGrpc grpc, ClientBuilder jetcd) {
        // The last in the list sees a call first. jetcd's own interceptor for headers comes after ours, too late.
        Metadata headers = new Metadata();
        if (jetcd.headers() != null) {
            jetcd.headers().forEach((key, value) -> headers.put((Metadata.Key<Object>) key, value));
        }
        List<ClientInterceptor> interceptors =
                new ArrayList<>(List.of(grpc, MetadataUtils.newAttachHeadersInterceptor(headers)));
        if (jetcd.interceptors() != null) {
            interceptors.addAll(jetcd.interceptors());
        }
        ClientBuilder own = jetcd.copy();
        try {
            // The copy shares the builder's list, and its method can only add to the end of that.
            Field list = ClientBuilder.class.getDeclaredField("interceptors");
            list.setAccessible(true);
            list.set(own, interceptors);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a world knows jetcd 0.8, and this is another", e);
        }
        // Since 0.8.7, calls go through Vert.x only on request. Otherwise their listeners run on grpc-java's pool.
        boolean callsOnEventLoop = !builderHas("isUsingVertx") || jetcd.isUsingVertx();
        Vertx timers = (Vertx) new SimulatedJetcd(process, grpc, callsOnEventLoop).proxy(internal("VertxInternal"));
        if (builderHas("vertx")) {
            own.vertx(timers);
        } else {
            ((Wire) process).offerVertx(timers); // jetcd 0.8.3 makes its own
        }
        grpc.limitInbound(Objects.requireNonNullElse(jetcd.maxInboundMessageSize(), INBOUND_BYTES_MAX));
        ExecutorService threads = Objects.requireNonNullElse(jetcd.executorService(), process.executor());
        return own.target("ip:///127.0.0.1:2379").executorService(new SimulatedExecutor((Wire) process, threads));
    }

    private static boolean builderHas(String name) {
        return Stream.of(ClientBuilder.class.getMethods())
                .anyMatch(method -> method.getName().equals(name));
    }

    /** As in Vert.x: the loop that the caller runs on, or else one that stays with the calling thread. */
    private Wire.EventLoop eventLoop() {
        return eventLoops.values().stream()
                .filter(Wire.EventLoop::isCurrentThread)
                .findFirst()
                .orElseGet(() ->
                        eventLoops.computeIfAbsent(Thread.currentThread(), first -> ((Wire) process).newEventLoop()));
    }

    private static Class<?> internal(String name) {
        for (String place : INTERNAL_PACKAGES) {
            try {
                return Class.forName(place + name, false, Vertx.class.getClassLoader());
            } catch (ClassNotFoundException e) {
                // It is in the other package.
            }
        }
        throw new IllegalStateException("this Vert.x has no " + name + "; a world knows versions 4 and 5");
    }

    private Object proxy(Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::invoke);
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object invoke(Object self, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "setTimer", "setPeriodic" -> schedule(method.getName().equals("setPeriodic"), arguments);
            case "cancelTimer" -> cancel((Long) arguments[0]);
            case "close" -> close();
            case "getOrCreateContext" -> {
                if (callsOnEventLoop) {
                    grpc.runOn(eventLoop());
                }
                yield proxy(internal("ContextInternal"));
            }
            // The channel is built with these, and never uses them: its calls do not reach it.
            case "transport", "channelFactory", "nettyEventLoop" -> proxy(method.getReturnType());
            case "toString" -> "the Vert.x of a simulated world";
            case "hashCode" -> 0;
            case "equals" -> self == arguments[0];
            default -> throw new UnsupportedOperationException("in a world, Vert.x has timers only: " + method);
        };
    }

    /** @param arguments the first delay, perhaps a different period, and the handler */
    @SuppressWarnings("unchecked")
    private long schedule(boolean repeats, Object[] arguments) {
        long id = nextTimer++;
        long delay = (Long) arguments[0];
        long period = (Long) arguments[arguments.length - 2];
        Handler<Long> handler = (Handler<Long>) arguments[arguments.length - 1];
        Wire.EventLoop loop = eventLoop();
        Runnable fire = () -> loop.execute(() -> {
            // It may have been cancelled while it was queued.
            if ((repeats ? timers.get(id) : timers.remove(id)) != null) {
                handle(handler, id);
            }
        });
        timers.put(
                id,
                repeats
                        ? process.executor().scheduleAtFixedRate(fire, delay, period, TimeUnit.MILLISECONDS)
                        : process.executor().schedule(fire, delay, TimeUnit.MILLISECONDS));
        return id;
    }

    /** As in Vert.x, an exception is logged and the timer goes on. A failed assertion ends the world. */
    private static void handle(Handler<Long> handler, long id) {
        try {
            handler.handle(id);
        } catch (RuntimeException e) {
            System.getLogger(SimulatedJetcd.class.getName()).log(Level.ERROR, "a handler of jetcd's timers failed", e);
        }
    }

    private boolean cancel(long id) {
        Future<?> timer = timers.remove(id);
        return timer != null && timer.cancel(false);
    }

    private Object close() {
        List.copyOf(timers.keySet()).forEach(this::cancel);
        grpc.close();
        return io.vertx.core.Future.succeededFuture();
    }
}
