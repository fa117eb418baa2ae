package dev.akkad.tools.cli.command.auth;

import dev.akkad.machine.wire.pb.authpb.UserAddOptions;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateRequest;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Passwords;
import dev.akkad.tools.session.Session;
import java.util.List;

/** user add, delete, get, list, passwd, grant-role, revoke-role. */
public final class UserCommands {
    private static final String TAKES_NO_PASSWORD = "password was given for no password user";
    private static final Flag INTERACTIVE =
            Flag.on("interactive", "read password from stdin instead of interactive terminal");

    public static final Command<Session> USER = Command.group(
            "user",
            "User related commands",
            List.of(
                    Command.<Session>of(
                                    "add",
                                    "<user name or user:password> [options]",
                                    "Adds a new user",
                                    UserCommands::add,
                                    INTERACTIVE,
                                    Flag.text("new-user-password", "", "supply password from the command line flag"),
                                    Flag.bool("no-password", "create a user without password (CN based auth only)"))
                            .examples("user add root", "asks for a password"),
                    Command.<Session>of("delete", "<user name>", "Deletes a user", UserCommands::delete)
                            .examples("user delete alice", "takes effect immediately"),
                    Command.<Session>of(
                                    "get",
                                    "<user name> [options]",
                                    "Gets detailed information of a user",
                                    UserCommands::get,
                                    Flag.bool("detail", "show permissions of roles granted to the user"))
                            .examples("user get alice --detail", "roles and their permissions"),
                    Command.<Session>of("list", "", "Lists all users", UserCommands::list)
                            .examples("user list", "sorted by name"),
                    Command.<Session>of(
                                    "passwd",
                                    "<user name>",
                                    "Changes password of user",
                                    UserCommands::password,
                                    INTERACTIVE)
                            .examples("user passwd alice", "asks for it twice"),
                    Command.<Session>of(
                                    "grant-role",
                                    "<user name> <role name>",
                                    "Grants a role to a user",
                                    UserCommands::grant)
                            .examples("user grant-role alice readers", "alice gets the role's permissions"),
                    Command.<Session>of(
                                    "revoke-role",
                                    "<user name> <role name>",
                                    "Revokes a role from a user",
                                    UserCommands::revoke)
                            .examples("user revoke-role alice readers", "alice loses the role")));

    private UserCommands() {}

    private static void add(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "user add command requires user name as its argument");
        String user = session.word(0);
        String password = session.flags().text("new-user-password");
        boolean hasNone = session.flags().isSet("no-password");
        if (!hasNone && password.isEmpty()) {
            int colon = user.indexOf(':');
            if (colon < 0) {
                password = askPassword(session, user);
            } else {
                password = user.substring(colon + 1);
                user = user.substring(0, colon);
                if (user.isEmpty()) {
                    throw Failure.arguments("empty user name is not allowed");
                }
            }
        }
        AuthUserAddRequest request = AuthUserAddRequest.newBuilder()
                .setName(user)
                .setPassword(hasNone ? "" : password)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(hasNone))
                .build();
        session.printer().done("User " + user + " created", session.call(AuthCalls.USER_ADD, request));
    }

    private static String askPassword(Session session, String user) throws Failure {
        return session.flags().isSet("interactive")
                ? new Passwords(session.io()).askTwice(user)
                : new Passwords(session.io()).line().strip();
    }

    private static void delete(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "user delete command requires user name as its argument");
        AuthUserDeleteRequest request =
                AuthUserDeleteRequest.newBuilder().setName(session.word(0)).build();
        session.printer().done("User " + session.word(0) + " deleted", session.call(AuthCalls.USER_DELETE, request));
    }

    private static void get(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "user get command requires user name as its argument");
        String user = session.word(0);
        AuthUserGetResponse found = session.call(
                AuthCalls.USER_GET,
                AuthUserGetRequest.newBuilder().setName(user).build());
        if (!session.flags().isSet("detail")) {
            session.printer().userGet(user, found);
            return;
        }
        session.println("User: " + user);
        for (String role : found.getRolesList()) {
            session.io().out().println();
            AuthRoleGetRequest request =
                    AuthRoleGetRequest.newBuilder().setRole(role).build();
            session.printer().roleGet(role, session.call(AuthCalls.ROLE_GET, request));
        }
    }

    private static void list(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "user list command requires no arguments");
        session.printer().userList(session.call(AuthCalls.USER_LIST, AuthUserListRequest.getDefaultInstance()));
    }

    private static void password(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "user passwd command requires user name as its argument");
        AuthUserChangePasswordRequest request = AuthUserChangePasswordRequest.newBuilder()
                .setName(session.word(0))
                .setPassword(askPassword(session, session.word(0)))
                .build();
        AuthUserChangePasswordResponse response;
        try {
            response = session.call(AuthCalls.USER_CHANGE_PASSWORD, request);
        } catch (Failure e) {
            throw e.text().endsWith(TAKES_NO_PASSWORD) ? takesNoPassword(request.getName()) : e;
        }
        if (isIgnored(session, request)) {
            throw takesNoPassword(request.getName());
        }
        session.printer().done("Password updated", response);
    }

    /** etcd acknowledges a password for a user who takes none, and only a login tells that it has dropped it. */
    private static boolean isIgnored(Session session, AuthUserChangePasswordRequest change)
            throws Failure, InterruptedException {
        AuthenticateRequest login = AuthenticateRequest.newBuilder()
                .setName(change.getName())
                .setPassword(change.getPassword())
                .build();
        try {
            session.client().call(AuthCalls.AUTHENTICATE, login, session.deadline());
            return false;
        } catch (RpcException e) {
            return e.text().endsWith(TAKES_NO_PASSWORD);
        }
    }

    private static Failure takesNoPassword(String user) {
        return Failure.error("user " + user + " was added with --no-password, and cannot get a password")
                .withHint("akkadctl: delete the user, add it again with a password, and grant its roles again");
    }

    private static void grant(Session session) throws Failure, InterruptedException {
        session.requireWords(2, "user grant command requires user name and role name as its argument");
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(session.word(0))
                .setRole(session.word(1))
                .build();
        String text = "Role " + request.getRole() + " is granted to user " + request.getUser();
        session.printer().done(text, session.call(AuthCalls.USER_GRANT_ROLE, request));
    }

    private static void revoke(Session session) throws Failure, InterruptedException {
        session.requireWords(2, "user revoke-role requires user name and role name as its argument");
        AuthUserRevokeRoleRequest request = AuthUserRevokeRoleRequest.newBuilder()
                .setName(session.word(0))
                .setRole(session.word(1))
                .build();
        String text = "Role " + request.getRole() + " is revoked from user " + request.getName();
        session.printer().done(text, session.call(AuthCalls.USER_REVOKE_ROLE, request));
    }
}
