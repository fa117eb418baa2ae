package dev.akkad.store;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.store.level.LevelDriver;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Aborts the tests of the native driver where its library does not load, as on arm64. As an extension of all tests, it
 * does so for each case that has {@link LevelDriver#NATIVE} among its arguments.
 */
public final class NativeLevelDb implements InvocationInterceptor {
    public static LevelDriver require() {
        assumeTrue(
                LevelDriver.AUTO.usesNative(Path.of("/")),
                "the native LevelDB does not load: it needs x86-64 and glibc");
        return LevelDriver.NATIVE;
    }

    /** @param driver as {@code -Dakkad.leveldb} takes it */
    public static void requireFor(String driver) {
        if (LevelDriver.valueOf(driver.toUpperCase(Locale.ROOT)) == LevelDriver.NATIVE) {
            require();
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (call.getArguments().contains(LevelDriver.NATIVE)) {
            require();
        }
        test.proceed();
    }
}
