package dev.akkad.member.auth;

import dev.akkad.auth.Accounts;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import dev.akkad.mvcc.KeyRange;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Resolves {@link Credentials} to a principal. Thread-safe. */
public final class Identities {
    /** @param error not null if the credentials are invalid; {@code principal} is meaningless then */
    public record Identity(Principal principal, @Nullable EtcdError error) {
        private static final Identity NOBODY = new Identity(Principal.NOBODY, null);
        private static final Identity SELF = new Identity(Principal.SELF, null);
        private static final Identity UNKNOWN = new Identity(Principal.NOBODY, EtcdError.INVALID_TOKEN);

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
        Principal principal =
                settings.jwt().isPresent() ? ofJwt(settings.jwt().get(), token) : ofToken(token, accounts);
        return principal == null ? Identity.UNKNOWN : new Identity(principal, null);
    }

    private @Nullable Principal ofToken(String token, Accounts accounts) {
        String user = tokens.use(token);
        return user == null ? null : new Principal(user, accounts.revision());
    }

    private @Nullable Principal ofJwt(Jwt jwt, String token) {
        Jwt.Claims claims = jwt.verify(token, wallSeconds.getAsLong());
        // Revisions of 0 and below mean anonymous and the cluster itself; no token may claim them.
        return claims == null || claims.user().isEmpty() || claims.revision() <= 0
                ? null
                : new Principal(claims.user(), claims.revision());
    }

    /** Whether the caller's simple token was issued by an entry that is not applied here yet. */
    public boolean isAhead(Credentials caller, long appliedIndex) {
        String token = caller.token();
        return token != null && settings.jwt().isEmpty() && index(token) > appliedIndex;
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
