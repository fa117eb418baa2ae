package dev.akkad.embed.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts one cluster for the class. Its tests, constructor and lifecycle methods may take an {@code AkkadCluster} as a
 * parameter. The tests share it; {@link #reset} empties it between them.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(AkkadExtension.class)
public @interface AkkadTest {
    /** 1 to 7. */
    int members() default 1;

    /** Flags of etcd for every member, such as {@code --quota-backend-bytes=65536}. */
    String[] flags() default {};

    /** Fixed client ports, one for each member; by default, free ones. */
    int[] ports() default {};

    /**
     * Whether to {@link dev.akkad.embed.AkkadCluster#reset reset} the cluster before each test and its
     * {@code @BeforeEach} methods. That removes what {@code @BeforeAll} wrote. The tests must not run concurrently.
     */
    boolean reset() default false;
}
