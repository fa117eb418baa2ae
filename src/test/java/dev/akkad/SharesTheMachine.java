package dev.akkad;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks integration tests that may run beside others so marked, in other JVMs, because no assertion
 * depends on machine load. All other integration tests run alone.
 */
@Tag("shares-the-machine")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface SharesTheMachine {}
