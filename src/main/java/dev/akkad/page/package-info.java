/**
 * The page that a member serves with {@code --listen-page-url}: what it knows, live, also without a majority. Start
 * with {@link dev.akkad.page.PageServer}; the browser's half is in this package's resources.
 *
 * <p>It has an event loop of its own, so a viewer delays no client. It only reads, except through {@link
 * dev.akkad.page.LabRelay}, which exists only with {@code --lab}. {@link dev.akkad.page.Verdicts} is a pure function.
 */
@NullMarked
package dev.akkad.page;

import org.jspecify.annotations.NullMarked;
