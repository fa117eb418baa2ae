package dev.akkad.embed.sim;

import dev.akkad.ctl.cli.Invocation;
import dev.akkad.embed.internal.EngineLoader;
import dev.akkad.embed.internal.WorldEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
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
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Turns {@link EtcdWorlds} into one test for each seed, and a last one that asks whether enough has happened. */
final class WorldsExtension implements TestTemplateInvocationContextProvider, ExecutionCondition {
    private static final int JAVA_MIN = 25;

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return Runtime.version().feature() >= JAVA_MIN
                ? ConditionEvaluationResult.enabled("Java " + JAVA_MIN + " or newer")
                : ConditionEvaluationResult.disabled(
                        "@EtcdWorlds needs Java " + JAVA_MIN + " or newer: on an older one,"
                                + " a thread that waits in synchronized would hold the world's only thread");
    }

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
        WorldEngine.Sweep sweep = sweep(context.getRequiredTestClass(), method, worlds);
        if (worlds.seed() != 0) {
            return Stream.of(new OneTest("seed " + worlds.seed(), () -> sweep.run(worlds.seed())));
        }
        AtomicBoolean hasFailed = new AtomicBoolean();
        Stream<TestTemplateInvocationContext> seeds = LongStream.rangeClosed(1, worlds.value())
                .mapToObj(seed -> new OneTest("seed " + seed, () -> {
                    hasFailed.set(true);
                    sweep.run(seed);
                    hasFailed.set(false);
                }));
        OneTest coverage = new OneTest("enough happened", () -> {
            System.out.println(method.getName() + ": " + sweep.summary());
            sweep.requireCoverage();
        });
        // JUnit takes the next from the stream only after it has run the one before.
        return Stream.concat(seeds, Stream.of(coverage)).takeWhile(next -> !hasFailed.get());
    }

    private static WorldEngine.Sweep sweep(Class<?> type, Method method, EtcdWorlds worlds) {
        WorldEngine.Body body = (loader, world) -> runInWorld(loader.loadClass(type.getName()), method, world);
        try {
            return EngineLoader.worlds()
                    .sweep(new WorldEngine.Plan(
                            type.getClassLoader(), method.getName(), worlds.set(), worlds.seed() != 0, body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param type the world's copy of the test's class */
    private static void runInWorld(Class<?> type, Method method, Object world) throws ReflectiveOperationException {
        List<Object> instances = new ArrayList<>();
        invokeStatic(type, BeforeAll.class, HierarchyTraversalMode.TOP_DOWN);
        Object test = instantiate(type, instances);
        for (Object instance : instances) {
            invokeAll(instance, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN);
        }
        ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(type, method.getName(), World.class)
                        .orElseThrow(),
                test,
                world);
        ((World) world).atEnd(me -> {
            for (int i = instances.size() - 1; i >= 0; i--) {
                invokeAll(instances.get(i), AfterEach.class, HierarchyTraversalMode.BOTTOM_UP);
            }
            invokeStatic(type, AfterAll.class, HierarchyTraversalMode.BOTTOM_UP);
        });
    }

    /** @param instances takes those of the enclosing classes of a nested test, and then its own */
    private static Object instantiate(Class<?> type, List<Object> instances) throws ReflectiveOperationException {
        boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        Constructor<?> constructor =
                isInner ? type.getDeclaredConstructor(type.getEnclosingClass()) : type.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object instance = isInner
                ? constructor.newInstance(instantiate(type.getEnclosingClass(), instances))
                : constructor.newInstance();
        instances.add(instance);
        return instance;
    }

    private static void invokeStatic(Class<?> type, Class<? extends Annotation> marked, HierarchyTraversalMode order) {
        if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
            invokeStatic(type.getEnclosingClass(), marked, order);
        }
        invoke(
                AnnotationSupport.findAnnotatedMethods(type, marked, order).stream()
                        .filter(method -> Modifier.isStatic(method.getModifiers()))
                        .toList(),
                null);
    }

    private static void invokeAll(Object instance, Class<? extends Annotation> marked, HierarchyTraversalMode order) {
        invoke(AnnotationSupport.findAnnotatedMethods(instance.getClass(), marked, order), instance);
    }

    private static void invoke(List<Method> methods, @Nullable Object instance) {
        for (Method method : methods) {
            if (method.getParameterCount() > 0) {
                throw new ExtensionConfigurationException("in a world, " + method + " can get no parameters");
            }
            ReflectionSupport.invokeMethod(method, instance);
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
