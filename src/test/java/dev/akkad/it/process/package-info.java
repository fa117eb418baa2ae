/** The programs as an operator runs them: start and stop, flags, certificates, files, akkadctl. */
@NullMarked
package dev.akkad.it.process;

import org.jspecify.annotations.NullMarked;
