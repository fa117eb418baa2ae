/**
 * Fault injection into a real member that was started with {@code --lab}. Start with {@link dev.akkad.server.lab.Lab};
 * docs/develop/simulation.md is the manual.
 *
 * <pre>
 *   LabServer ─┬─ LabApi        kill, pause, disk, link, clock, crash, heal: JSON over HTTP
 *              └─ GofailPages   named points, in gofail's protocol
 *                     │
 *   Lab ──────────────┴─ Points, Links, DiskFault, LabClock, Pauses     the active faults
 *    │
 *    └─ LabTransport, LabJournal, LabStore, LabPorts, PauseInterceptor   decorators that apply them
 * </pre>
 *
 * <p>The lab only decorates a member's ports ({@link dev.akkad.member.PortDecorator}); the member's code never
 * checks for it. Only {@code LabHook} in {@code server} refers to this package, and a member without the flag loads
 * none of its classes ({@code LabIT} checks that).
 */
@NullMarked
package dev.akkad.server.lab;

import org.jspecify.annotations.NullMarked;
