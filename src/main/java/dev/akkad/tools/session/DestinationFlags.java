package dev.akkad.tools.session;

import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.TlsException;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Values;
import java.util.List;
import java.util.stream.Stream;

/** How {@code make-mirror} and {@code follow} reach their second cluster. */
public final class DestinationFlags {
    public static final List<Flag> ALL = List.of(
            Flag.text("dest-cert", "", "identify secure client using this TLS certificate file"),
            Flag.text("dest-key", "", "identify secure client using this TLS key file"),
            Flag.text("dest-cacert", "", "verify certificates of TLS enabled secure servers with this CA"),
            Flag.on("dest-insecure-transport", "disable transport security for client connections"),
            Flag.text("dest-user", "", "destination username[:password] for authentication"),
            Flag.text("dest-password", "", "destination password for authentication"),
            Flag.text("dest-password-file", "", "file whose first line is the destination password"));

    private DestinationFlags() {}

    /** For the endpoints in the first argument. A copy has its source's users, and usually its CA. */
    public static ClientSettings orThoseOfSource(Session session) throws Failure {
        Values flags = session.flags();
        ClientSettings source = session.client().settings();
        ClientSettings given = settings(session, List.of(session.word(0).split(",", -1)));
        boolean hasTls = Stream.of("dest-cert", "dest-key", "dest-cacert", "dest-insecure-transport")
                .anyMatch(flags::isGiven);
        // Until the replicator has copied a new password the target has the old one, and afterwards the source's.
        Login login = flags.isGiven("dest-user") ? given.login().or(source.login()) : source.login();
        return new ClientSettings(
                given.addresses(),
                hasTls || source.tls() == null ? given.tls() : source.tls(),
                login,
                source.dialTimeout(),
                source.keepAliveTime(),
                source.keepAliveTimeout());
    }

    public static ClientSettings settings(Session session, List<String> endpoints) throws Failure {
        Values flags = session.flags();
        ClientSettings source = session.client().settings();
        Login login = Logins.destination(flags, new Passwords(session.io()));
        try {
            List<Address> addresses = endpoints.stream().map(Address::parse).toList();
            boolean isSecure = addresses.stream().anyMatch(address -> address.security() == Address.Security.ALWAYS)
                    || !flags.isSet("dest-insecure-transport")
                    || !(flags.text("dest-cert") + flags.text("dest-cacert")).isEmpty();
            ClientTls tls = isSecure
                    ? new ClientTls(
                            GlobalFlags.path(flags.text("dest-cacert")),
                            GlobalFlags.path(flags.text("dest-cert")),
                            GlobalFlags.path(flags.text("dest-key")),
                            flags.isSet("insecure-skip-tls-verify"))
                    : null;
            return new ClientSettings(
                    addresses, tls, login, source.dialTimeout(), source.keepAliveTime(), source.keepAliveTimeout());
        } catch (IllegalArgumentException e) {
            throw Failure.arguments(String.valueOf(e.getMessage()));
        } catch (TlsException e) {
            throw new Failure(Failure.BAD_CONNECTION, e.text());
        }
    }
}
