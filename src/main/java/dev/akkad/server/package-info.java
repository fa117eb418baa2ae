/**
 * Runs members as a process: startup, joining a cluster, restore, and shutdown.
 *
 * <p>Start with {@link dev.akkad.server.Launcher}. It reads the settings ({@code server.config}) and passes them to
 * {@link dev.akkad.server.Server}, which checks directories and ports and starts each
 * {@link dev.akkad.server.ActorMember}. {@code Stopper} ends the process.
 *
 * <ul>
 *   <li>A refused start prints one line, and exits with 2 if a restart cannot help.
 *   <li>Ports and settings are checked before the data directory is created.
 *   <li>Once a member has data, its identity comes from the directory and not from the flags.
 *   <li>The process exits within two seconds of SIGTERM, or ten if a member waits for calls, a successor or its
 *       journal. It exits at once after a broken invariant.
 *   <li>Only {@code LabHook} refers to the lab.
 * </ul>
 */
@NullMarked
package dev.akkad.server;

import org.jspecify.annotations.NullMarked;
