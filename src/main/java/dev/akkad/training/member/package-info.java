/**
 * Shortens a member's start. {@link dev.akkad.training.member.TrainingRun} exercises a cluster while the JVM records
 * its class-data archive. docs/internals/jvm-tuning.md describes all such mechanisms.
 */
@NullMarked
package dev.akkad.training.member;

import org.jspecify.annotations.NullMarked;
