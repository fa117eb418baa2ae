/**
 * What a host gives to a member. Actors get time, randomness and ids only from
 * {@link dev.akkad.member.runtime.environment.MemberEnvironment}, and disks only from
 * {@link dev.akkad.member.runtime.environment.MemberPorts}, so that the simulation can replace them.
 */
@NullMarked
package dev.akkad.member.runtime.environment;

import org.jspecify.annotations.NullMarked;
