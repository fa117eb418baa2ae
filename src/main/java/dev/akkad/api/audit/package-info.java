/**
 * The audit log: who did what, from where, at which revision. Read {@link dev.akkad.api.audit.AuditedMember} first.
 *
 * <p>A line never holds a value, password, hash or token: {@code RequestFields} names every field that is written. No
 * request waits for the file.
 */
@NullMarked
package dev.akkad.api.audit;

import org.jspecify.annotations.NullMarked;
