package dev.akkad.embed.sim;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A test that is run in many simulated worlds. Each is one test in the report; the first that fails stops the rest.
 *
 * <p>The method takes a {@link World}. Each world loads the test's classes anew, makes an instance of its own, and runs
 * its set-up and tear-down methods. JUnit resolves their parameters and the constructor's, but injects no fields. JUnit
 * also runs {@code @BeforeAll} and {@code @AfterAll} once outside the worlds.
 *
 * <p>A failed assumption skips one world. If processes skip every world, the test fails; if the set-up or the test
 * method does, it is skipped.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(WorldsExtension.class)
public @interface EtcdWorlds {
    /** The worlds of the seeds from 1 to this. The system property {@code akkad.worlds.count} overrides it. */
    int value() default 100;

    /** Only this one, to have a failure again. The default is the system property {@code akkad.worlds.seed}. */
    long seed() default 0;

    /**
     * As {@code akkad sim --set} takes them: {@code "members=5 crash=0"}. {@code faults=N} multiplies the rates of all
     * faults. {@code faults=0} also turns off lost and slow messages, clock drift and compactions; what the other
     * settings, {@link World#mayKill} and {@link World#mayPause} ask for still happens.
     */
    String set() default "";
}
