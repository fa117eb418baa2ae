/**
 * The page that a member serves with {@code --listen-page-url}: what it knows, live, also without a majority. Start
 * with {@link dev.akkad.api.console.PageServer}; the browser's half is in this package's resources.
 *
 * <p>It has an event loop of its own, so a viewer delays no client. It only reads, except through {@link
 * dev.akkad.member.client.FaultApi}, which exists only with {@code --lab}.
 *
 * <p>The browser's half is ES modules without a build step; htm with Preact comes from its jar, and Maven copies
 * jsdiff to {@code lib}. The browser tests leave screenshots in {@code target/screenshots}. The stories are
 * traces of real members, recorded by {@code ./mvnw test -Dtest=StoryTest -Dstories.rewrite=true}.
 */
@NullMarked
package dev.akkad.api.console;

import org.jspecify.annotations.NullMarked;
