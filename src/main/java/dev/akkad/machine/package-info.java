/**
 * The replicated state machine: keys, leases, users, alarms and members. Applying a committed
 * {@link dev.akkad.machine.request.Request} yields an {@link dev.akkad.machine.request.Outcome} and the same state on
 * every member.
 *
 * <p>Start with {@link dev.akkad.machine.Machine}. A request passes {@code CorruptLayer}, {@code NoSpaceLayer} and
 * {@code AuthLayer}, then {@code RequestApplier} dispatches it. {@code RequestRules} validates it before it is
 * proposed, {@code AuthRules} holds the permission rules, and {@code Reads} serves what bypasses the log.
 *
 * <p>Its parts are {@code mvcc} for the keys, {@code lease}, {@code auth} and {@code lineage}. {@code wire} converts
 * their types to and from protobuf.
 *
 * <p>Rules:
 *
 * <ul>
 *   <li>No clock, thread, file or socket; storage is behind {@link dev.akkad.machine.storage.MachineStore}.
 *   <li>A rejected request is a value ({@link dev.akkad.machine.request.EtcdError}), never an exception.
 *   <li>Permissions are checked when an entry is applied, so every member decides alike and no request uses a
 *       permission that an earlier entry revoked.
 *   <li>The memory available for a response ({@link dev.akkad.machine.kv.ReadBudget}) never changes an entry's effect.
 *   <li>Anything that an older release would apply differently needs a new {@link dev.akkad.machine.request.Protocol}.
 * </ul>
 */
@NullMarked
package dev.akkad.machine;

import org.jspecify.annotations.NullMarked;
