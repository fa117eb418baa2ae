package dev.akkad.it.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs the members of a test or a class as processes: for real kills, signals, heap limits, tracers, failpoints,
 * other releases, and whatever the launcher does.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface AsProcesses {
    /** False if the default tier may run the members in the test's JVM, where a kill is imitated. */
    boolean inCheck() default true;
}
