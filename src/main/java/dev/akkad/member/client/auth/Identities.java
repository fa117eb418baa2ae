package dev.akkad.member.client.auth;

import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Resolves {@link Credentials} to a principal. Thread-safe. */
public final class Identities {
    /** @param error not null if the credentials are invalid; {@code principal} is meaningless then */
    public record Identity(Principal principal, @Nullable EtcdError error) {
        private static final Identity NOBODY = new Identity(Principal.NOBODY, null);
        private static final Identity SELF = new Identity(Principal.SELF, null);
        private static final Identity UNKNOWN = new Identity(Principal.NOBODY, EtcdError.INVALID_TOKEN);
        private static final Identity OUTDATED = new Identity(Principal.NOBODY, EtcdError.AUTH_OLD_REVISION);

        public @Nullable EtcdError watchRefusal(Machine machine, KeyRange range) {
            return error != null ? error : machine.watchRefusal(principal, range);
        }
    }

    private static final long NO_INDEX = -1;

    private final AuthSettings settings;
    private final SimpleTokens tokens;
    private final VerifiedPasswords passwords;
    private final LongSupplier wallSeconds;

    /**
     * @param monotonicMillis the clock for simple tokens and verified passwords
     * @param wallSeconds Unix time, for the expiry of JSON web tokens
     */
    public Identities(AuthSettings settings, LongSupplier monotonicMillis, LongSupplier wallSeconds) {
        this.settings = settings;
        this.tokens = new SimpleTokens(settings.tokenTtlSeconds(), monotonicMillis);
        this.passwords = new VerifiedPasswords(Passwords::match, monotonicMillis);
        this.wallSeconds = wallSeconds;
    }

    public AuthSettings settings() {
        return settings;
    }

    public SimpleTokens tokens() {
        return tokens;
    }

    public VerifiedPasswords passwords() {
        return passwords;
    }

    public long wallSeconds() {
        return wallSeconds.getAsLong();
    }

    /** Identifies a caller. While authentication is off, every client is anonymous. */
    public Identity of(Credentials caller, Accounts accounts) {
        if (caller == Credentials.SELF) {
            return Identity.SELF;
        }
        if (!accounts.isEnabled()) {
            return Identity.NOBODY;
        }
        String token = caller.token();
        if (token == null) {
            return caller == Credentials.NOBODY
                    ? Identity.NOBODY
                    : new Identity(new Principal(caller.commonName(), accounts.revision()), null);
        }
        if (!settings.hasTokens()) {
            return Identity.UNKNOWN;
        }
        return settings.jwt().isPresent() ? ofJwt(settings.jwt().get(), token, accounts) : ofToken(token, accounts);
    }

    private Identity ofToken(String token, Accounts accounts) {
        String user = tokens.use(token);
        return user == null ? Identity.UNKNOWN : new Identity(new Principal(user, accounts.revision()), null);
    }

    private Identity ofJwt(Jwt jwt, String token, Accounts accounts) {
        Jwt.Claims claims = jwt.verify(token, wallSeconds.getAsLong());
        // Revisions of 0 and below mean anonymous and the cluster itself; no token may claim them.
        if (claims == null || claims.user().isEmpty() || claims.revision() <= 0) {
            return Identity.UNKNOWN;
        }
        if (!claims.hasCurrentPassword(accounts)) {
            // The first is what etcd answers when such a token asks for keys. Clients log in again after either.
            return claims.revision() < accounts.revision() ? Identity.OUTDATED : Identity.UNKNOWN;
        }
        return new Identity(new Principal(claims.user(), claims.revision()), null);
    }

    /** Whether the caller's simple token was issued by an entry that is not applied here yet. */
    public boolean isAhead(Credentials caller, long appliedIndex) {
        String token = caller.token();
        return token != null && settings.jwt().isEmpty() && index(token) > appliedIndex;
    }

    /** Whether the caller's JSON web token may be for a password that is not applied here yet. */
    public boolean isAhead(Credentials caller, Accounts accounts) {
        String token = caller.token();
        Jwt.Claims claims = token == null || settings.jwt().isEmpty()
                ? null
                : settings.jwt().get().verify(token, wallSeconds.getAsLong());
        return claims != null && claims.revision() > accounts.revision() && !claims.hasCurrentPassword(accounts);
    }

    static long index(String token) {
        int dot = token.indexOf('.');
        if (dot < 0 || token.length() - dot - 1 > 19) {
            return NO_INDEX;
        }
        try {
            return Long.parseLong(token, dot + 1, token.length(), 10);
        } catch (NumberFormatException garbage) {
            return NO_INDEX;
        }
    }
}
