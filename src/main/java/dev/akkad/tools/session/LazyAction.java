package dev.akkad.tools.session;

import dev.akkad.base.input.NameCache;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.UndeclaredThrowableException;

/**
 * An action outside akkadctl's short class path, loaded when it runs. The launcher gives its command all libraries, the
 * optimizing compiler and the user's JVM options: {@code bin/jvm/commands.sh} is generated from these declarations.
 *
 * @param method the name of a public static method that takes the session
 */
public record LazyAction(String className, String method) implements Command.Action<Session> {
    @Override
    public void run(Session session) throws Failure, InterruptedException, IOException {
        // Several of these commands outlive the pods that they call.
        NameCache.shorten();
        try {
            load().invokeExact(session);
        } catch (Failure | InterruptedException | IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    /** Finds the method without running it. */
    public MethodHandle load() throws Failure {
        try {
            return MethodHandles.lookup()
                    .findStatic(Class.forName(className), method, MethodType.methodType(void.class, Session.class));
        } catch (ReflectiveOperationException e) {
            throw Failure.error("cannot load " + className + "; this command needs the akkadctl script")
                    .withCause(e);
        }
    }
}
