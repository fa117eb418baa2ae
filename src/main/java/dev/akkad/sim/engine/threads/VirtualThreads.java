package dev.akkad.sim.engine.threads;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.Executor;

/** The JDK has no public way to give a virtual thread a scheduler. */
final class VirtualThreads {
    private static final MethodHandle CONSTRUCTOR;
    private static final MethodHandle FORGET;

    static {
        try {
            MethodHandles.Lookup jdk = JdkInternals.trustedLookup();
            CONSTRUCTOR = jdk.findConstructor(
                    Class.forName("java.lang.VirtualThread"),
                    MethodType.methodType(void.class, Executor.class, String.class, int.class, Runnable.class));
            Class<?> container = Class.forName("jdk.internal.vm.ThreadContainer");
            MethodHandle root = jdk.findStatic(
                    Class.forName("jdk.internal.vm.ThreadContainers"), "root", MethodType.methodType(container));
            FORGET = MethodHandles.foldArguments(
                    jdk.findVirtual(container, "onExit", MethodType.methodType(void.class, Thread.class)), root);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(
                    "akkad cannot schedule the virtual threads of Java " + Runtime.version()
                            + "; it needs sun.misc.Unsafe's memory access, and is tested on Java 25",
                    e);
        }
    }

    private VirtualThreads() {}

    static Thread unstarted(Executor scheduler, String name, Runnable work) {
        try {
            return (Thread) CONSTRUCTOR.invoke(scheduler, name, 0, work);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot make a virtual thread", e);
        }
    }

    /** The JDK keeps every thread that has not ended, and through those of a killed process it would keep the world. */
    static void startUntracked(Thread thread) {
        thread.start();
        try {
            FORGET.invoke(thread);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot hide a virtual thread from the JDK", e);
        }
    }
}
