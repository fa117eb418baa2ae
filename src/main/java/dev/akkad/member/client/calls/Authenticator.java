package dev.akkad.member.client.calls;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.auth.Jwt;
import dev.akkad.member.client.auth.Passwords;
import dev.akkad.member.client.auth.VerifiedPasswords;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Handles all plain-text passwords: hashes them before they reach the log, or verifies them and issues a token.
 *
 * <p>bcrypt is slow by design. It runs on a small dispatcher of its own behind a {@link PasswordQueue}, so a flood of
 * login attempts cannot use up the processor.
 */
final class Authenticator {
    /** A watch has no deadline, and logs in again whenever its stream is opened. */
    private static final int WAITING_MAX = 16_384;

    /** Of a waiting name or password. bcrypt reads only 72 bytes. */
    private static final int KEPT_LETTERS_MAX = 256;

    /** Limit of attempts at one login. It is repeated if users or roles changed while its password was verified. */
    private static final int TRIES_MAX = 10;

    private static final int TOKEN_LETTERS = 16;
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private final MemberNode node;

    private final Identities identities;
    private final RandomGenerator secrets;

    /** Verified in place of an unknown user's hash, so that timing does not reveal which users exist. */
    private final Bytes dummyHash;

    private final PasswordQueue waiting;

    /** Asked in the queue's turn only, or a guess could be tried against it without waiting for bcrypt. */
    private final VerifiedPasswords verified;

    private record Attempt(String name, String password, Bytes hash) {}

    /**
     * @param secrets a cryptographically secure generator
     * @param hashing runs bcrypt
     */
    Authenticator(MemberNode node, Identities identities, RandomGenerator secrets, Executor hashing) {

        this.node = node;

        this.identities = identities;
        this.secrets = secrets;
        MemberEnvironment env = node.context().env();
        this.waiting =
                new PasswordQueue((int) Math.min(WAITING_MAX, env.heap().plan().waitingLogins()), hashing, env.clock());
        this.verified = identities.passwords();
        node.reports.loginWait(waiting::waitMillis);
        this.dummyHash = Passwords.unmatched(identities.settings().bcryptCost());
    }

    void addUser(Credentials caller, String name, String password, boolean noPassword, Reply<Outcome> reply) {
        if (noPassword) {
            node.submit(caller, new AuthRequest.UserAdd(name, Bytes.EMPTY, true), reply);
        } else {
            hash(password, reply, hash -> node.submit(caller, new AuthRequest.UserAdd(name, hash, false), reply));
        }
    }

    /** The state machine would acknowledge a password for a user who takes none, and drop it. */
    void changePassword(Credentials caller, String name, String password, Reply<Outcome> reply) {
        // The user may just have been added through another member.
        node.linearize(reply.via(outcome -> {
            Machine machine = node.machine();
            User user = machine == null ? null : machine.accounts().user(name);
            if (!(outcome instanceof Outcome.Done)) {
                reply.complete(outcome);
            } else if (user != null && user.noPassword() && !password.isEmpty()) {
                reply.complete(new Outcome.Refused(EtcdError.NO_PASSWORD_USER));
            } else {
                hash(
                        password,
                        reply,
                        hash -> node.submit(caller, new AuthRequest.UserChangePassword(name, hash), reply));
            }
        }));
    }

    private void hash(String password, Reply<Outcome> reply, Reply<Bytes> then) {
        if (Passwords.isTooLong(password)) {
            reply.complete(new Outcome.Refused(EtcdError.PASSWORD_TOO_LONG));
            return;
        }
        int cost = identities.settings().bcryptCost();
        waiting.add(
                PasswordQueue.ROOT, new Object(), reply, () -> Passwords.hash(password, cost, secrets), then::complete);
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), KEPT_LETTERS_MAX));
    }

    void authenticate(String name, String password, Reply<Outcome> reply) {
        // The user may just have been added, or its password changed, through another member.
        node.linearize(reply.via(outcome -> {
            if (outcome instanceof Outcome.Done) {
                compare(name, cut(password), TRIES_MAX, reply);
            } else {
                reply.complete(outcome);
            }
        }));
    }

    private void compare(String name, String password, int tries, Reply<Outcome> reply) {
        ifMatches(
                name,
                password,
                reply,
                (machine, accounts, user) -> issue(machine, accounts, user, outcome -> {
                    boolean again = outcome instanceof Outcome.Done && !isCurrent(accounts);
                    if (!again) {
                        reply.complete(outcome);
                    } else if (tries > 1) {
                        compare(user.name(), password, tries - 1, reply);
                    } else {
                        reply.complete(new Outcome.Refused(EtcdError.AUTH_OLD_REVISION));
                    }
                }));
    }

    /** Like a login, but needs no leader and issues no token: the users are as applied here. */
    void verify(String name, String password, Reply<Outcome> reply) {
        ifMatches(
                name,
                password,
                reply,
                (machine, accounts, user) -> reply.complete(
                        isCurrent(accounts)
                                ? new Outcome.Done(
                                        new Response.AuthStatus(machine.revision(), true, accounts.revision()))
                                : new Outcome.Refused(EtcdError.AUTH_OLD_REVISION)));
    }

    /** A login may wait long, and even the state machine may be replaced meanwhile. */
    private boolean isCurrent(Accounts accounts) {
        Machine machine = node.machine();
        return machine != null && machine.accounts().revision() == accounts.revision();
    }

    private interface Matched {
        void accept(Machine machine, Accounts accounts, User user);
    }

    private void ifMatches(String name, String password, Reply<Outcome> reply, Matched then) {
        Machine machine = node.machine();
        if (machine == null) {
            reply.complete(new Outcome.Refused(EtcdError.STOPPED));
            return;
        }
        Accounts accounts = machine.accounts();
        User user = accounts.user(name);
        if (!accounts.isEnabled()) {
            reply.complete(new Outcome.Refused(EtcdError.AUTH_NOT_ENABLED));
        } else if (!identities.settings().hasTokens()) {
            reply.complete(new Outcome.Refused(EtcdError.AUTH_FAILED));
        } else if (user != null && user.noPassword()) {
            reply.complete(new Outcome.Refused(EtcdError.NO_PASSWORD_USER));
        } else {
            Attempt attempt = new Attempt(cut(name), cut(password), user == null ? dummyHash : user.hash());
            waiting.add(
                    attempt.name(),
                    attempt,
                    reply,
                    () -> verified.match(attempt.password(), attempt.hash()) ? attempt.hash() : Bytes.EMPTY,
                    matched -> {
                        // A user with an empty password can authenticate by certificate only.
                        if (!matched.isEmpty()
                                && user != null
                                && !attempt.password().isEmpty()) {
                            then.accept(machine, accounts, user);
                        } else {
                            reply.complete(new Outcome.Refused(EtcdError.AUTH_FAILED));
                        }
                    });
        }
    }

    private void issue(Machine machine, Accounts accounts, User user, Reply<Outcome> reply) {
        if (identities.settings().jwt().isEmpty()) {
            node.admission.propose(
                    machine, Principal.NOBODY, new AuthRequest.Authenticate(user.name(), letters()), reply);
            return;
        }
        Jwt jwt = identities.settings().jwt().get();
        if (!jwt.canSign()) {
            reply.complete(new Outcome.Refused(EtcdError.TOKEN_UNSIGNED));
            return;
        }
        Jwt.Claims claims = Jwt.Claims.of(user, accounts.revision());
        String token = jwt.sign(claims, identities.wallSeconds());
        reply.complete(new Outcome.Done(new Response.Authenticated(machine.revision(), token)));
    }

    private String letters() {
        StringBuilder token = new StringBuilder(TOKEN_LETTERS);
        for (int i = 0; i < TOKEN_LETTERS; i++) {
            token.append(LETTERS.charAt(secrets.nextInt(LETTERS.length())));
        }
        return token.toString();
    }
}
