/**
 * Shortens a member's start. {@link dev.akkad.startup.member.TrainingRun} exercises a cluster while the JVM records its
 * class-data archive. docs/internals/jvm-tuning.md describes all such mechanisms.
 */
@NullMarked
package dev.akkad.startup.member;

import org.jspecify.annotations.NullMarked;
