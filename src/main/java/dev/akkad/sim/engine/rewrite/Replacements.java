package dev.akkad.sim.engine.rewrite;

import dev.akkad.sim.engine.threads.Barriers;
import dev.akkad.sim.engine.threads.Chances;
import dev.akkad.sim.engine.threads.Clocks;
import dev.akkad.sim.engine.threads.Joins;
import dev.akkad.sim.engine.threads.Locks;
import dev.akkad.sim.engine.threads.Monitors;
import dev.akkad.sim.engine.threads.PlainForkJoinPool;
import dev.akkad.sim.engine.threads.Pools;
import dev.akkad.sim.engine.threads.Replaces;
import dev.akkad.sim.engine.threads.ShutdownHooks;
import dev.akkad.sim.engine.threads.SynchronizedCollections;
import dev.akkad.sim.engine.threads.Threads;
import dev.akkad.sim.engine.threads.Waits;
import dev.akkad.sim.engine.threads.WorldConcurrentMap;
import dev.akkad.sim.engine.threads.WorldExecutor;
import dev.akkad.sim.engine.threads.WorldExecutorService;
import dev.akkad.sim.engine.threads.WorldPool;
import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Which calls of the JDK a world replaces, and which it refuses. Types have their internal names. */
final class Replacements {
    private static final String THREAD_LOCAL_RANDOM = "java/util/concurrent/ThreadLocalRandom";

    /**
     * Replaced wherever they are named, as ours are no subclasses: one is final, the other needs another superclass.
     */
    static final Map<String, String> RENAMED = Map.of(
            THREAD_LOCAL_RANDOM,
            "java/util/Random",
            Type.getInternalName(ScheduledThreadPoolExecutor.class),
            Type.getInternalName(WorldExecutor.class));

    /** Made, and extended, in place of the JDK's. */
    private static final Map<String, String> CLASSES = Map.ofEntries(
            substitute(ThreadPoolExecutor.class, WorldPool.class),
            substitute(AbstractExecutorService.class, WorldExecutorService.class),
            substitute(ConcurrentHashMap.class, WorldConcurrentMap.class),
            substitute(ForkJoinPool.class, PlainForkJoinPool.class),
            substitute(ReentrantLock.class, Locks.Reentrant.class),
            substitute(ReentrantReadWriteLock.class, Locks.ReadWrite.class),
            substitute(StampedLock.class, Locks.Stamped.class),
            substitute(SecureRandom.class, Chances.Secure.class));

    /** Real threads, real waits and the real network, by the name of the method. */
    private static final Map<String, List<String>> REFUSED = Map.ofEntries(
            Map.entry(
                    "<init>",
                    List.of(
                            "java/util/Timer",
                            "java/util/concurrent/DelayQueue",
                            "java/net/Socket",
                            "java/net/ServerSocket",
                            "java/net/DatagramSocket",
                            "io/netty/channel/MultithreadEventLoopGroup")),
            Map.entry("open", List.of("java/nio/channels/NetworkChannel", "java/nio/channels/Selector")),
            Map.entry("createSocket", List.of("javax/net/SocketFactory")),
            Map.entry("newHttpClient", List.of("java/net/http/HttpClient")),
            Map.entry("build", List.of("java/net/http/HttpClient$Builder")),
            Map.entry("builder", List.of("io/vertx/core/Vertx")),
            Map.entry("invoke", List.of("java/util/concurrent/ForkJoinPool")),
            Map.entry("newWorkStealingPool", List.of("java/util/concurrent/Executors")),
            Map.entry("fork", List.of("java/util/concurrent/ForkJoinTask")),
            Map.entry("parallel", List.of("java/util/stream/BaseStream")),
            Map.entry("parallelStream", List.of("java/util/Collection")),
            Map.entry("invokeAll", List.of("java/util/concurrent/ForkJoinTask")),
            Map.entry("invokeAllUninterruptibly", List.of("java/util/concurrent/ForkJoinPool")),
            Map.entry("externalSubmit", List.of("java/util/concurrent/ForkJoinPool")),
            Map.entry("lazySubmit", List.of("java/util/concurrent/ForkJoinPool")),
            Map.entry("submitWithTimeout", List.of("java/util/concurrent/ForkJoinPool")),
            Map.entry("halt", List.of("java/lang/Runtime")),
            Map.entry("parkUntil", List.of("java/util/concurrent/locks/LockSupport")),
            Map.entry("awaitUntil", List.of("java/util/concurrent/locks/Condition")),
            Map.entry("exit", List.of("java/lang/System", "java/lang/Runtime")));

    private record Rule(String type, boolean isStatic, boolean inSuperCalls, Handle replacement) {}

    /** By the name and descriptor of the JDK's method. */
    private static final Map<String, List<Rule>> RULES = rules(
            Barriers.class,
            Clocks.class,
            Chances.class,
            Joins.class,
            Monitors.class,
            Pools.class,
            ShutdownHooks.class,
            SynchronizedCollections.class,
            Threads.class,
            Waits.class);

    private Replacements() {}

    private static <T> Map.Entry<String, String> substitute(Class<T> ofJdk, Class<? extends T> ours) {
        return Map.entry(Type.getInternalName(ofJdk), Type.getInternalName(ours));
    }

    private static Map<String, List<Rule>> rules(Class<?>... classes) {
        Map<String, List<Rule>> rules = new HashMap<>();
        for (Method method :
                Stream.of(classes).flatMap(type -> Stream.of(type.getMethods())).toList()) {
            Replaces marked = method.getAnnotation(Replaces.class);
            if (marked != null) {
                boolean isStatic = !marked.value().isEmpty();
                Type[] all = Type.getArgumentTypes(method);
                String key = (marked.name().isEmpty() ? method.getName() : marked.name())
                        + Type.getMethodDescriptor(
                                Type.getReturnType(method), Arrays.copyOfRange(all, isStatic ? 0 : 1, all.length));
                String type = isStatic ? marked.value().replace('.', '/') : all[0].getInternalName();
                rules.computeIfAbsent(key, first -> new ArrayList<>())
                        .add(new Rule(
                                type,
                                isStatic,
                                marked.inSuperCalls(),
                                handle(
                                        method.getDeclaringClass(),
                                        method.getName(),
                                        Type.getMethodDescriptor(method))));
            }
        }
        return rules;
    }

    static Handle handle(Class<?> type, String name, String descriptor) {
        return new Handle(Opcodes.H_INVOKESTATIC, Type.getInternalName(type), name, descriptor, false);
    }

    /** The static method to call instead; null if the call stays. */
    static @Nullable Handle of(ClassFiles files, int opcode, String owner, String name, String descriptor) {
        if (owner.equals(THREAD_LOCAL_RANDOM) && name.equals("current")) {
            return handle(Chances.class, name, "()Ljava/util/Random;");
        }
        List<Rule> rules = RULES.getOrDefault(name + descriptor, List.of());
        for (Rule rule : opcode == Opcodes.INVOKESPECIAL
                ? RULES.getOrDefault(Replaces.SUPER + name + descriptor, rules)
                : rules) {
            if (rule.isStatic() == (opcode == Opcodes.INVOKESTATIC)
                    && (rule.inSuperCalls() || opcode != Opcodes.INVOKESPECIAL)
                    && files.isSubtype(owner, rule.type())
                    && !files.isOverridden(owner, name + descriptor)) {
                return rule.replacement();
            }
        }
        return null;
    }

    static String ofClass(String type) {
        return CLASSES.getOrDefault(type, type);
    }

    static boolean isRefused(ClassFiles files, String owner, String name) {
        return REFUSED.getOrDefault(name, List.of()).stream().anyMatch(type -> files.isSubtype(owner, type));
    }
}
