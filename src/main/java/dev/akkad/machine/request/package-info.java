/**
 * The values that enter and leave the state machine. Start with {@link dev.akkad.machine.request.Request} and
 * {@link dev.akkad.machine.request.Response}. {@code RequestRules} validates a request before it is proposed.
 *
 * <p>A rejected request is an {@link dev.akkad.machine.request.EtcdError}, never an exception. The simple names of the
 * requests appear in metrics and in the audit log, so they must not change.
 */
@NullMarked
package dev.akkad.machine.request;

import org.jspecify.annotations.NullMarked;
