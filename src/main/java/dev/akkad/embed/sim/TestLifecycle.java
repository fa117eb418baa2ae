package dev.akkad.embed.sim;

import static org.junit.platform.commons.support.HierarchyTraversalMode.BOTTOM_UP;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the constructors, set-up, test and tear-down methods of one world's copy of a test class, in JUnit's order. */
final class TestLifecycle {
    private static final String PARAMETER_FIELD = "org.junit.jupiter.params.Parameter";

    private final Class<?> type;
    private final ExtensionContext classContext;
    /** Null unless the class is {@code @Nested}. */
    private final @Nullable TestLifecycle enclosing;

    private @Nullable Object instance;

    private TestLifecycle(ExtensionContext classContext, ClassLoader loader) throws ClassNotFoundException {
        this.type = loader.loadClass(classContext.getRequiredTestClass().getName());
        this.classContext = classContext;
        // Not getEnclosingClass(): a nested class may be inherited, and then runs within the subclass.
        ExtensionContext outer = classContext;
        while (outer.getTestClass().equals(classContext.getTestClass())) {
            outer = outer.getParent().orElseThrow();
        }
        this.enclosing = outer.getTestClass().isPresent() ? new TestLifecycle(outer, loader) : null;
    }

    /** @return the tear-down methods */
    static Runnable run(ExtensionContext test, ClassLoader loader, Object world) throws ClassNotFoundException {
        TestLifecycle lifecycle = new TestLifecycle(test.getParent().orElseThrow(), loader);
        List<TestLifecycle> outwards = new ArrayList<>();
        for (TestLifecycle each = lifecycle; each != null; each = each.enclosing) {
            outwards.add(each);
        }
        List<TestLifecycle> inwards = new ArrayList<>(outwards);
        Collections.reverse(inwards);

        inwards.forEach(each -> each.invoke(BeforeAll.class, TOP_DOWN, each.classContext));
        Object instance = lifecycle.instance();
        inwards.forEach(each -> each.invoke(BeforeEach.class, TOP_DOWN, test));
        String name = test.getRequiredTestMethod().getName();
        ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(lifecycle.type, name, World.class).orElseThrow(), instance, world);
        return () -> {
            outwards.forEach(each -> each.invoke(AfterEach.class, BOTTOM_UP, test));
            outwards.forEach(each -> each.invoke(AfterAll.class, BOTTOM_UP, each.classContext));
        };
    }

    private Object instance() {
        if (instance == null) {
            refuseParameterFields();
            Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                    .filter(each -> !each.isSynthetic())
                    .findFirst()
                    .orElseThrow();
            Object[] outer = enclosing == null ? new Object[0] : new Object[] {enclosing.instance()};
            // JUnit before 5.9 has no invoker.
            instance = constructor.getParameterCount() == outer.length
                    ? construct(constructor, outer)
                    : classContext.getExecutableInvoker().invoke(constructor, outer.length == 0 ? null : outer[0]);
        }
        return instance;
    }

    private static Object construct(Constructor<?> constructor, Object[] arguments) {
        try {
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " failed: " + Objects.requireNonNullElse(e.getCause(), e), e);
        }
    }

    /** Every run of a parameterized class would test the field's default value. */
    private void refuseParameterFields() {
        List<Field> fields = ReflectionSupport.findFields(
                type,
                field -> Stream.of(field.getAnnotations())
                        .anyMatch(marked -> marked.annotationType().getName().equals(PARAMETER_FIELD)),
                TOP_DOWN);
        if (!fields.isEmpty()) {
            throw new ExtensionConfigurationException(
                    "a world cannot inject the arguments of a parameterized class: " + fields);
        }
    }

    private void invoke(Class<? extends Annotation> marked, HierarchyTraversalMode order, ExtensionContext context) {
        for (Method method : AnnotationSupport.findAnnotatedMethods(type, marked, order)) {
            Object target = Modifier.isStatic(method.getModifiers()) ? null : instance();
            if (method.getParameterCount() == 0) {
                ReflectionSupport.invokeMethod(method, target);
            } else {
                context.getExecutableInvoker().invoke(method, target);
            }
        }
    }
}
