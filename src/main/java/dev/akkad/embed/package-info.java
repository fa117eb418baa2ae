/**
 * An etcd cluster inside the JVM of a test. Start with {@link dev.akkad.embed.AkkadCluster}.
 *
 * <p>This package and {@code dev.akkad.embed.junit} are a promise: a program written against them keeps working. They
 * use types of the JDK only; the members run behind a class loader of their own.
 */
@NullMarked
package dev.akkad.embed;

import org.jspecify.annotations.NullMarked;
