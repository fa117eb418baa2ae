package dev.akkad.api.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.calls.Inspection;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * Finds out who asks: by a token or a client certificate, as on the client port, or by a login of the page's own. An
 * etcd token is issued through the log, so nobody could get one just when the cluster has lost its majority. Used on
 * the loop.
 */
final class Logins {
    private static final int LOGINS_MAX = 1000;
    private static final int TOKEN_BYTES = 24;
    private static final long IDLE_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);

    /** It ends with any change of users, roles or passwords. */
    private record Login(String user, long authRevision, long usedMillis) {}

    private final Inspection member;
    private final PageAudit audit;
    private final boolean certificatesNameUsers;
    private final SecureRandom random = new SecureRandom();
    /** The one used longest ago comes first. */
    private final Map<String, Login> logins = new LinkedHashMap<>();

    Logins(Inspection member, PageAudit audit, boolean certificatesNameUsers) {
        this.member = member;
        this.audit = audit;
        this.certificatesNameUsers = certificatesNameUsers;
    }

    /** An ended login is kept, so that each of its requests can be told why. */
    Credentials of(Exchange exchange) {
        RequestHead request = exchange.request();
        String token = request.header("Authorization");
        Login login = token == null ? null : logins.get(token);
        if (token != null && login != null) {
            long now = member.clock().monotonicMillis();
            if (login.authRevision() != member.authRevision()) {
                exchange.loginHasEnded("Your login has ended, because users or roles have changed.");
            } else if (now - login.usedMillis() >= IDLE_MILLIS_MAX) {
                exchange.loginHasEnded("Your login has ended, because it was unused for an hour.");
            } else {
                logins.remove(token);
                logins.put(token, new Login(login.user(), login.authRevision(), now));
                return Credentials.of(null, login.user());
            }
        }
        SSLSession tls = certificatesNameUsers ? request.tls() : null;
        return Credentials.of(token, tls == null ? "" : TlsContext.commonName(tls));
    }

    /** {@code POST /api/login}. */
    void login(Exchange exchange) {
        exchange.withBody(body -> {
            try {
                JsonNode given = new ObjectMapper().readTree(body);
                String name = given.path("name").asText();
                Reply<Outcome> reply = exchange.then(users ->
                        exchange.answer(Json.object().put("token", issue(name, (Response.AuthStatus) users))));
                member.verify(name, given.path("password").asText(), audit.login(exchange, name, reply));
            } catch (JsonProcessingException e) {
                exchange.fail(Exchange.BAD_REQUEST, "expected: a JSON object with name and password");
            }
        });
    }

    /** {@code POST /api/logout}. The login's streams end at their next check, within a second. */
    void logout(Exchange exchange) {
        Login ended = logins.remove(exchange.request().header("Authorization"));
        exchange.answer(Json.object().put("ended", ended != null));
    }

    private String issue(String user, Response.AuthStatus users) {
        byte[] secret = new byte[TOKEN_BYTES];
        random.nextBytes(secret);
        String token = HexFormat.of().formatHex(secret);
        if (logins.size() == LOGINS_MAX) {
            logins.remove(logins.keySet().iterator().next());
        }
        logins.put(token, new Login(user, users.authRevision(), member.clock().monotonicMillis()));
        return token;
    }
}
