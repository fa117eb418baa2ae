/**
 * {@code akkadctl backup run}. It uses only etcd's API, and keeps no state outside the backup.
 *
 * <p>Start with {@code Schedule}, then {@code Recorder}, which stores the changes. {@code Ownership} has the
 * rules for who may write to a target.
 *
 * <ul>
 *   <li>Whatever is stored came over a connection that answered a linearizable read and passed {@code Continuity}.
 *   <li>Programs coordinate only by creating objects: whoever loses a name continues after the winner's object.
 * </ul>
 */
@NullMarked
package dev.akkad.tools.backup.run;

import org.jspecify.annotations.NullMarked;
