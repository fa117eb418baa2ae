/**
 * Users, roles and permissions as immutable values, stored in etcd's format. No clock, disk or network.
 *
 * <p>Start with {@link dev.akkad.machine.auth.Accounts}: all users and roles at one auth revision, and the check
 * whether a user may access a key range. Which permission a request needs is decided in {@code machine.AuthRules};
 * passwords and tokens are handled in {@code member.client.auth}.
 */
@NullMarked
package dev.akkad.machine.auth;

import org.jspecify.annotations.NullMarked;
