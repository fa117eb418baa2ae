package dev.akkad.server;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Runs reloads on SIGHUP, which would otherwise end the process. */
public final class Hangup {
    private final List<Runnable> reloads = new ArrayList<>();
    private boolean wasReceived;
    private boolean isHandled;

    /** Uses no logger, so that it can run early in the start. */
    public void install() {
        InvocationHandler receive = (proxy, method, arguments) -> {
            receive();
            return null;
        };
        try {
            // By reflection, because javac's warning about sun.misc cannot be suppressed.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object previous = signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("HUP"),
                            Proxy.newProxyInstance(Hangup.class.getClassLoader(), new Class<?>[] {handler}, receive));
            // The JVM leaves an ignored signal ignored.
            isHandled = !handler.getField("SIG_IGN").get(null).equals(previous);
        } catch (ReflectiveOperationException e) {
            isHandled = false;
        }
    }

    void logIfUnhandled() {
        if (!isHandled) {
            LoggerFactory.getLogger(Hangup.class)
                    .info("SIGHUP will not reload: Java cannot handle it, as under nohup or -Xrs");
        }
    }

    /** Runs {@code reload} on each signal, and now if one came earlier: the start may have read the old files. */
    synchronized void add(Runnable reload) {
        reloads.add(reload);
        if (wasReceived) {
            run(reload);
        }
    }

    synchronized void receive() {
        wasReceived = true;
        reloads.forEach(Hangup::run);
    }

    private static void run(Runnable reload) {
        try {
            reload.run();
        } catch (RuntimeException | StackOverflowError e) {
            LoggerFactory.getLogger(Hangup.class).error("received SIGHUP; cannot reload", e);
        }
    }
}
