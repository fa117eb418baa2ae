package dev.akkad.embed.sim;

import dev.akkad.embed.internal.EngineLoader;
import dev.akkad.embed.internal.WorldEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Turns {@link EtcdWorlds} into one test for each seed, and a last one that asks whether enough has happened. */
final class WorldsExtension implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        EtcdWorlds worlds =
                AnnotationSupport.findAnnotation(method, EtcdWorlds.class).orElseThrow();
        if (!List.of(method.getParameterTypes()).equals(List.of(World.class)) || worlds.value() < 1) {
            throw new ExtensionConfigurationException(
                    "@EtcdWorlds needs one world or more, and a method whose one parameter is a World: " + method);
        }
        long count = property(context, WorldEngine.COUNT_PROPERTY, worlds.value());
        long only = worlds.seed() != 0 ? worlds.seed() : property(context, WorldEngine.SEED_PROPERTY, 0);
        WorldEngine.Sweep sweep = sweep(context, worlds.set(), only != 0);
        if (only != 0) {
            return Stream.of(new OneTest("seed " + only, () -> sweep.run(only).ifPresent(WorldsExtension::skip)));
        }
        Seeds seeds = new Seeds(sweep, context.getUniqueId(), count);
        Stream<TestTemplateInvocationContext> tests = LongStream.rangeClosed(1, count)
                .mapToObj(seed ->
                        new OneTest("seed " + seed, () -> seeds.run(seed).ifPresent(WorldsExtension::skip)));
        OneTest coverage = new OneTest("enough happened", () -> {
            seeds.runMissing();
            System.out.println(method.getName() + ": " + sweep.summary());
            sweep.requireCoverage();
        });
        // JUnit takes the next from the stream only after it has run the one before.
        return Stream.concat(tests, Stream.of(coverage)).takeWhile(next -> !seeds.isOver());
    }

    private static void skip(RuntimeException assumption) {
        throw assumption;
    }

    /** JUnit's configuration includes the system properties. Build scripts pass an unset one on as empty. */
    private static long property(ExtensionContext context, String name, long otherwise) {
        String value = context.getConfigurationParameter(name).orElse("").strip();
        if (!value.matches("([1-9]\\d{0,17})?")) {
            throw new ExtensionConfigurationException(name + "=" + value + " (expected: a number from 1)");
        }
        return value.isEmpty() ? otherwise : Long.parseLong(value);
    }

    private static WorldEngine.Sweep sweep(ExtensionContext context, String set, boolean isOneSeed) {
        WorldEngine.Plan plan = new WorldEngine.Plan(
                context.getRequiredTestClass().getClassLoader(),
                context.getRequiredTestMethod().getName(),
                set,
                isOneSeed,
                (loader, world) -> TestLifecycle.run(context, loader, world));
        try {
            return EngineLoader.worlds().sweep(plan);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs in place of the methods of JUnit's own instance, which is not of the world. */
    private record OneTest(String name, Executable work)
            implements TestTemplateInvocationContext, InvocationInterceptor, ParameterResolver {
        @Override
        public String getDisplayName(int index) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == World.class;
        }

        @Override
        public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return null;
        }

        @Override
        public void interceptBeforeEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            invocation.skip();
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            invocation.skip();
            work.execute();
        }

        @Override
        public void interceptAfterEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            invocation.skip();
        }
    }
}
