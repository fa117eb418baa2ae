/**
 * The objects in a pair's witness, and the order in which they are written and read. Read {@code WitnessClient} first.
 * Nothing is ever overwritten or deleted.
 *
 * <pre>
 * ID/0-marker              the history that uses this id; first by name, so that a recursive delete takes it first
 * ID/INDEX                 the claim for the pairing at that index: the id of the member that may take over
 * ID/INDEX-by-MEMBER       the nonce with which that member has claimed it, which its journal holds too
 * ID/9223372036854775807   a fence: a claim later than any other
 * ID/probe-N               shows that the storage creates an object only once
 * ID/token-N               written by one process, so that the other member can tell this witness from a copy
 * </pre>
 */
@NullMarked
package dev.akkad.member.consensus.witness;

import org.jspecify.annotations.NullMarked;
