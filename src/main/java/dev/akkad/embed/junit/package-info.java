/**
 * An etcd cluster for JUnit 5: {@link dev.akkad.embed.junit.AkkadTest} on a class, or {@link
 * dev.akkad.embed.junit.AkkadExtension} in a field.
 */
@NullMarked
package dev.akkad.embed.junit;

import org.jspecify.annotations.NullMarked;
