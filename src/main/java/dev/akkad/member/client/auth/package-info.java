/**
 * Authentication: resolves a token or a certificate's common name to a principal, and hashes passwords. Authorization
 * is not here: a log entry carries its principal, and the machine checks it when it applies the entry, so that all
 * members decide alike.
 *
 * <p>Start with {@link dev.akkad.member.client.auth.Identities}.
 *
 * <p>The member that receives a call identifies the caller. A simple token is issued by a log entry and ends in that
 * entry's index; if the entry is not applied here yet, the call first waits for a read barrier. Tokens and passwords
 * never reach the server log.
 */
@NullMarked
package dev.akkad.member.client.auth;

import org.jspecify.annotations.NullMarked;
