package dev.akkad.embed.launcher;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.embed.AkkadException;
import dev.akkad.embed.jetcd.EtcdCluster;
import dev.akkad.embed.jetcd.EtcdClusterExtension;
import dev.akkad.embed.junit.AkkadExtension;
import dev.akkad.embed.junit.AkkadTest;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Starts and closes one member in the background when a plan of tests begins that will need a cluster. The first start
 * of a JVM loads thousands of classes; this way that overlaps with other tests, or with the start of Spring.
 */
public final class WarmUp implements TestExecutionListener {
    private static final String SWITCH = "akkad.embed.warm-up";
    private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();

    /** For JUnit. */
    public WarmUp() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        boolean isOn = plan.getConfigurationParameters().getBoolean(SWITCH).orElse(true);
        if (isOn && !HAS_BEGUN.get() && needsCluster(plan) && !HAS_BEGUN.getAndSet(true)) {
            Thread thread = new Thread(WarmUp::startOne, "akkad-warm-up");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void startOne() {
        try {
            AkkadCluster.start().close();
        } catch (AkkadException e) {
            // The test's own start will fail the same way, and report it.
        }
    }

    private static boolean needsCluster(TestPlan plan) {
        return plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .flatMap(test -> test.getSource().stream())
                .anyMatch(source -> source instanceof ClassSource type && needsCluster(type));
    }

    private static boolean needsCluster(ClassSource source) {
        try {
            Class<?> test = source.getJavaClass();
            return AnnotationSupport.isAnnotated(test, AkkadTest.class)
                    || Stream.<Class<?>>iterate(test, type -> type != null, Class::getSuperclass)
                            .flatMap(WarmUp::withHelpers)
                            .anyMatch(WarmUp::holdsCluster);
        } catch (RuntimeException | LinkageError unloadable) {
            return false; // JUnit reports that when it runs the class
        }
    }

    /** A class, those nested in it, and those that its annotations name, such as Spring's {@code @Import}. */
    private static Stream<Class<?>> withHelpers(Class<?> type) {
        Stream<Class<?>> named = Arrays.stream(type.getAnnotations()).flatMap(WarmUp::namedBy);
        return Stream.concat(Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses())), named);
    }

    private static Stream<Class<?>> namedBy(Annotation annotation) {
        List<Class<?>> named = new ArrayList<>();
        for (Method attribute : annotation.annotationType().getDeclaredMethods()) {
            try {
                if (attribute.getReturnType() == Class[].class) {
                    named.addAll(List.of((Class<?>[]) attribute.invoke(annotation)));
                }
            } catch (ReflectiveOperationException e) {
                // An annotation that is not public; the others still count.
            }
        }
        return named.stream();
    }

    private static boolean holdsCluster(Class<?> type) {
        return Stream.concat(
                        Arrays.stream(type.getDeclaredFields()).map(Field::getType),
                        Arrays.stream(type.getDeclaredMethods()).map(Method::getReturnType))
                .anyMatch(held -> held == AkkadCluster.class
                        || held == AkkadExtension.class
                        || held == EtcdCluster.class
                        || EtcdClusterExtension.class.isAssignableFrom(held));
    }
}
