package dev.akkad.server;

import dev.akkad.server.config.CommandLine;
import dev.akkad.server.config.SettingsReader;
import dev.akkad.server.log.Logging;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads the log level on SIGHUP. Certificates need no signal: {@code TlsContext} reloads changed files. */
final class Hangup {
    private static final Logger LOG = LoggerFactory.getLogger(Hangup.class);

    private Hangup() {}

    static void install(List<String> arguments, Map<String, String> environment) {
        Runnable reload = () -> reload(arguments, environment);
        try {
            // By reflection, because javac's warning about sun.misc cannot be suppressed.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.lookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(reload);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("HUP"),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(run, 0, signal)));
        } catch (ReflectiveOperationException e) {
            LOG.warn("cannot handle SIGHUP", e);
        }
    }

    private static synchronized void reload(List<String> arguments, Map<String, String> environment) {
        try {
            // A reload must not register with a discovery service.
            String level = SettingsReader.read(CommandLine.parse(arguments), environment, (flags, id, alone) -> alone)
                    .log()
                    .level();
            Logging.setLevel(level);
            LOG.info("received SIGHUP; the log level is {}", level);
        } catch (RuntimeException e) {
            LOG.error("received SIGHUP; keeping the log level because the settings are invalid: {}", e.getMessage());
        }
    }
}
