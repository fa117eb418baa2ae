package dev.akkad;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks integration tests that the group {@code on-etcd} repeats with {@code -Dakkad.it.program=etcd}: a test that etcd
 * fails is a wrong test. The mark leaves the test's runs against akkad as they are.
 */
@Tag("also-on-etcd")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface AlsoOnEtcd {}
