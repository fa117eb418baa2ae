/**
 * Shortens a member's start. {@link dev.akkad.tools.training.member.TrainingRun} exercises a cluster while the JVM
 * records its class-data archive. docs/internals/building.md describes all such mechanisms.
 */
@NullMarked
package dev.akkad.tools.training.member;

import org.jspecify.annotations.NullMarked;
