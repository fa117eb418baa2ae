package dev.akkad.api.console.playground;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may use the playground: with authentication on, only root, as on a member's Lab screen. It remembers what
 * the members last said, so that root can restart them when all are down. Thread-safe.
 */
final class Access {
    private static final int LOGINS_MAX = 100;
    private static final long IDLE_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);

    enum Decision {
        ALLOWED,
        /** No member has had the cluster's state yet. Their roles and timers may be watched, but nothing changed. */
        WATCH_ONLY,
        NEEDS_LOGIN
    }

    /**
     * What one member says of authentication.
     *
     * @param applied the index of its last applied entry
     * @param revision rises with every change of users and roles
     */
    record Auth(long applied, boolean isEnabled, long revision) {}

    /** @param revision at which the token was root's */
    private record Login(long revision, long usedMillis) {}

    /** By token; the oldest is first. */
    private final Map<String, Login> logins = new LinkedHashMap<>();

    private final LongSupplier monotonicMillis;
    private @Nullable Auth newest;

    Access(LongSupplier monotonicMillis) {
        this.monotonicMillis = monotonicMillis;
    }

    /** A member that is cut off or has restarted may be behind, and must not open the playground again. */
    synchronized void observe(Auth auth) {
        if (newest == null || auth.applied() >= newest.applied()) {
            newest = auth;
        }
    }

    synchronized long revision() {
        return newest == null ? 0 : newest.revision();
    }

    /** @param revision from before the check that this token is root's */
    synchronized void admit(String token, long revision) {
        if (logins.size() == LOGINS_MAX) {
            logins.remove(logins.keySet().iterator().next());
        }
        logins.put(token, new Login(revision, monotonicMillis.getAsLong()));
    }

    synchronized void logOut(String token) {
        logins.remove(token);
    }

    synchronized Decision decide(String token) {
        if (newest == null) {
            return Decision.WATCH_ONLY;
        }
        long now = monotonicMillis.getAsLong();
        Login login = logins.get(token);
        if (login != null && login.revision() == newest.revision() && now - login.usedMillis() <= IDLE_MILLIS_MAX) {
            logins.put(token, new Login(login.revision(), now));
            return Decision.ALLOWED;
        }
        return newest.isEnabled() ? Decision.NEEDS_LOGIN : Decision.ALLOWED;
    }
}
