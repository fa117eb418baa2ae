/**
 * Writes the log in etcd's format, through Logback.
 *
 * <p>Start with {@link dev.akkad.server.log.Logging}, which applies the log flags;
 * {@link dev.akkad.server.log.JsonLine} is the line format.
 *
 * <ul>
 *   <li>A line that cannot be written is dropped: a full log disk must not stop a member.
 *   <li>The reason for an exit is never dropped: it goes to standard error if it is fatal or cannot be written.
 *   <li>Repeated lines are rate-limited, except debug lines and the fatal last line.
 * </ul>
 */
@NullMarked
package dev.akkad.server.log;

import org.jspecify.annotations.NullMarked;
