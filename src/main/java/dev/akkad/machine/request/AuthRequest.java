package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Permission;

/** Requests of the Auth service, named as in etcd's API. None contains a plaintext password. */
public sealed interface AuthRequest extends Request.Auth {
    /** Goes through the log. */
    sealed interface Change extends AuthRequest {}

    /** Changes nothing: answered as a linearizable read. */
    sealed interface Query extends AuthRequest {}

    record Enable() implements Change {}

    record Disable() implements Change {}

    /**
     * Registers a simple token on every member, after the password was verified.
     *
     * @param token the token's random part; the entry's index is appended to it
     */
    record Authenticate(String name, String token) implements Change {
        @Override
        public String toString() {
            return "Authenticate " + name;
        }
    }

    /** @param hash the bcrypt hash; empty for a user without a password */
    record UserAdd(String name, Bytes hash, boolean noPassword) implements Change {
        @Override
        public String toString() {
            return "UserAdd " + name;
        }
    }

    record UserDelete(String name) implements Change {}

    record UserChangePassword(String name, Bytes hash) implements Change {
        @Override
        public String toString() {
            return "UserChangePassword " + name;
        }
    }

    record UserGrantRole(String user, String role) implements Change {}

    record UserRevokeRole(String user, String role) implements Change {}

    record RoleAdd(String name) implements Change {}

    record RoleDelete(String name) implements Change {}

    record RoleGrantPermission(String role, Permission permission) implements Change {}

    record RoleRevokePermission(String role, Bytes key, Bytes end) implements Change {}

    /** A request of akkad's own service for tenants, whose records are kept with the users and roles. */
    sealed interface TenantChange extends Change {
        String name();
    }

    /** @param wantsUser whether to make a user and a role of this name, if authentication is on */
    record TenantAdd(String name, Bytes prefix, Amounts limits, boolean wantsUser, Capacity capacity)
            implements TenantChange {}

    /** @param limits each may be {@link Amounts#UNCHANGED} */
    record TenantUpdate(String name, Amounts limits, Capacity capacity) implements TenantChange {}

    /** Removes the user and the role that were made for it too, and keeps its keys. */
    record TenantRemove(String name) implements TenantChange {}

    record Status() implements Query {}

    record UserGet(String name) implements Query {}

    record UserList() implements Query {}

    record RoleGet(String name) implements Query {}

    record RoleList() implements Query {}
}
