/**
 * Tenants: what each one uses, and which changes of them are allowed.
 *
 * <p>Start with {@link dev.akkad.machine.tenant.TenantTallies}. The records are in {@code machine.auth}, beside users
 * and roles, and {@code member.client.admission.TenantRoom} refuses the writes.
 *
 * <p>Rules:
 *
 * <ul>
 *   <li>Usage is counted from the store and never stored, so it cannot drift across a restart or a snapshot.
 *   <li>Members finish a compaction at different times, so usage decides only what is admitted, and never what a
 *       committed entry does.
 * </ul>
 */
@NullMarked
package dev.akkad.machine.tenant;

import org.jspecify.annotations.NullMarked;
