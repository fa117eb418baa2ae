/**
 * The entry points of every program other than the member itself.
 *
 * <p>Start with {@link dev.akkad.tools.cli.Akkadctl} or {@link dev.akkad.tools.cli.Akkadutl};
 * {@link dev.akkad.tools.cli.Runner} turns their command lines into exit codes. {@link dev.akkad.tools.cli.Subprogram}
 * does the same for {@code akkad bench}, {@code lab}, {@code sim} and {@code snapshot}, and
 * {@link dev.akkad.tools.cli.HelpProgram} provides help and completion for all of them.
 * {@link dev.akkad.tools.cli.SeparatePrograms} loads the two that have jars of their own.
 *
 * <p>akkadctl starts quickly because it loads little: its own flag parser and HTTP/2 client, no
 * logging framework, a short class path ({@code akkad-ctl.jar} of {@code pom.xml}, and the libraries named in {@code
 * bin/akkad}), and a class-data archive recorded by {@link dev.akkad.tools.training.akkadctl.Training}. A new
 * dependency of akkadctl must be added to that class path and slows every command.
 */
@NullMarked
package dev.akkad.tools.cli;

import org.jspecify.annotations.NullMarked;
