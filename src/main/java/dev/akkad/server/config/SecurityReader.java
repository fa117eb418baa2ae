package dev.akkad.server.config;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.input.TypedPaths;
import dev.akkad.base.tls.Protocols;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.base.tls.TlsSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the TLS flags into {@link TransportSecurity} with etcd's checks and error texts. Beyond those, it refuses a
 * flag whose protection would not be in force.
 */
final class SecurityReader {
    /**
     * How etcd names the flags of one port.
     *
     * @param plainScheme what etcd's warnings call a URL without TLS
     */
    record Port(String name, String flagPrefix, String allowedPrefix, String plainScheme) {
        String flag(String suffix) {
            return flagPrefix + suffix;
        }

        Stream<String> callerFlags() {
            return Stream.of(
                    flag("client-cert-auth"), allowedPrefix + "cn", allowedPrefix + "hostname", name + "-crl-file");
        }
    }

    private static final Port CLIENT = new Port("client", "", "client-cert-allowed-", "http or unix");

    /** The year in a certificate has four digits. */
    private static final int VALIDITY_YEARS_MAX = 5000;

    private final FlagValues values;
    private final Path dataDir;
    private final List<String> warnings;

    SecurityReader(FlagValues values, Path dataDir, List<String> warnings) {
        this.values = values;
        this.dataDir = dataDir;
        this.warnings = warnings;
    }

    /** @throws IllegalArgumentException with etcd's text */
    TransportSecurity read(PeerSettings peer) {
        Protocols protocols =
                Protocols.of(values.text("tls-min-version"), values.text("tls-max-version"), cipherSuites());
        PeerSecurityReader peers = new PeerSecurityReader(this, peer, dataDir);
        TransportSecurity security = new TransportSecurity(
                client(protocols),
                peers.read(protocols),
                peers.isOpen(),
                Math.min(values.number("self-signed-cert-validity"), VALIDITY_YEARS_MAX));
        require(
                !isGiven("crl-file") || isGiven("trusted-ca-file") || isGiven("peer-trusted-ca-file"),
                "--crl-file would keep nobody out, because no certificates are required;"
                        + " add --trusted-ca-file or --peer-trusted-ca-file, or remove it");
        return security;
    }

    /** Leaves out disabled suites, unless none would remain: an empty list means the default suites. */
    private List<String> cipherSuites() {
        List<String> named = values.list("cipher-suites");
        List<String> disabled = named.stream().filter(Protocols::isDisabled).toList();
        if (disabled.equals(named)) {
            return named;
        }
        disabled.forEach(name -> warnings.add("ignoring the disabled TLS cipher suite " + name));
        return named.stream().filter(name -> !disabled.contains(name)).toList();
    }

    private TransportSecurity.@Nullable Side client(Protocols protocols) {
        List<EtcdUrl> listen = new ArrayList<>(values.urls("listen-client-urls"));
        listen.addAll(values.urls("listen-client-http-urls"));
        FrontUrl.of(values).forEach(front -> listen.add(front.listen()));
        boolean hasTlsApi = listen.stream().anyMatch(EtcdUrl::isTls);
        listen.addAll(values.urls("listen-page-url"));
        boolean hasTlsMetrics = values.urls("listen-metrics-urls").stream().anyMatch(EtcdUrl::isTls);
        checkUrls(
                CLIENT,
                listen,
                url -> "TLS key/cert (--cert-file, --key-file) must be provided for client url " + url
                        + " with HTTPS scheme");
        require(
                !hasTlsMetrics || hasCertificate(CLIENT),
                "client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url");
        if (!hasTlsMetrics && listen.stream().noneMatch(EtcdUrl::isTls)) {
            requireNone(tlsFlag(CLIENT), CLIENT);
            return null;
        }
        TransportSecurity.Side side =
                side(CLIENT, listen, isGiven("trusted-ca-file"), values.bool("client-cert-auth"), protocols);
        requireAuthority(CLIENT);
        if (!hasTlsApi) { // an https console or metrics URL guards no key
            requireNone(callerFlag(CLIENT), CLIENT);
        }
        return side;
    }

    /** The first flag that asks for TLS on this port, if there is one. */
    Optional<String> tlsFlag(Port port) {
        return firstInUse(Stream.concat(
                port.callerFlags(),
                Stream.of("trusted-ca-file", "cert-file", "key-file", "auto-tls")
                        .map(port::flag)));
    }

    /** The first flag that admits callers by their certificates, if there is one. */
    Optional<String> callerFlag(Port port) {
        return firstInUse(port.callerFlags());
    }

    /** For a port without a TLS URL. */
    static void requireNone(Optional<String> flag, Port port) {
        if (flag.isPresent()) {
            throw new IllegalArgumentException("--" + flag.get() + " would have no effect, because no " + port.name()
                    + " URL is https; write https in the " + port.name() + " URLs, or remove the TLS flags");
        }
    }

    /** Without a CA file, either no certificate would be asked for, or any public authority's would pass. */
    void requireAuthority(Port port) {
        String authority = port.flag("trusted-ca-file");
        Optional<String> asking = callerFlag(port);
        if (asking.isPresent() && !isGiven(authority)) {
            throw new IllegalArgumentException("--" + asking.get() + " needs --" + authority
                    + ", or strangers would get in; name the authority that issues the " + port.name()
                    + " certificates");
        }
    }

    private Optional<String> firstInUse(Stream<String> flags) {
        return flags.filter(flag -> !values.isDefault(flag)).findFirst();
    }

    /** Refuses a TLS URL without a certificate, and warns of TLS flags that a plain URL ignores. */
    void checkUrls(Port port, List<EtcdUrl> listen, Function<EtcdUrl, String> noCertificate) {
        for (EtcdUrl url : listen) {
            if (url.isTls() && !hasCertificate(port)) {
                throw new IllegalArgumentException(noCertificate.apply(url));
            }
            if (!url.isTls() && hasFiles(port)) {
                warnings.add("scheme is " + port.plainScheme()
                        + " while key and cert files are present; ignoring key and cert files: " + url);
            }
            if (!url.isTls() && values.bool(port.flag("client-cert-auth"))) {
                warnings.add("scheme is " + port.plainScheme() + " while --" + port.flag("client-cert-auth")
                        + " is enabled; ignoring client cert auth for this URL: " + url);
            }
        }
    }

    boolean hasFiles(Port port) {
        return isGiven(port.flag("cert-file")) || isGiven(port.flag("key-file"));
    }

    boolean hasCertificate(Port port) {
        return hasFiles(port) || values.bool(port.flag("auto-tls"));
    }

    TlsSettings.Allowed allowed(String prefix) {
        List<String> names = values.list(prefix + "cn");
        List<String> hosts = values.list(prefix + "hostname");
        if (!names.isEmpty() && !hosts.isEmpty()) {
            throw new IllegalArgumentException("AllowedCNs and AllowedHostnames are mutually exclusive (cns="
                    + quoted(names) + ", hostnames=" + quoted(hosts) + ")");
        }
        return new TlsSettings.Allowed(names, hosts);
    }

    TransportSecurity.Side side(
            Port port, List<EtcdUrl> listen, boolean asksForCertificate, boolean namesUsers, Protocols protocols) {
        TlsSettings settings = new TlsSettings(
                files(port), asksForCertificate, namesUsers, allowed(port.allowedPrefix()), protocols, !hasFiles(port));
        if (hasFiles(port)) {
            require(
                    isGiven(port.flag("cert-file")) && isGiven(port.flag("key-file")),
                    "KeyFile and CertFile must both be present[key: %s, cert: %s]",
                    settings.files().key(),
                    settings.files().certificate());
            if (values.bool(port.flag("auto-tls"))) {
                warnings.add("ignoring " + port.name() + " auto TLS since certs given");
            }
            return new TransportSecurity.Side(settings, null);
        }
        require(
                values.number("self-signed-cert-validity") != 0,
                "selfSignedCertValidity is invalid,it should be greater than 0");
        List<String> hosts =
                listen.stream().filter(url -> !url.isUnix()).map(EtcdUrl::host).toList();
        return new TransportSecurity.Side(
                settings, new TransportSecurity.Made(dataDir.resolve("fixtures").resolve(port.name()), hosts));
    }

    /**
     * On the client port the client certificate is only validated: etcd's gateway uses it to call its own member, and
     * akkad's gateway needs no connection for that.
     */
    TlsFiles files(Port port) {
        String certificate = port.flag("client-cert-file");
        String key = port.flag("client-key-file");
        require(
                isGiven(certificate) == isGiven(key),
                "ClientKeyFile and ClientCertFile must both be present or both absent: key: %s, cert: %s]",
                values.text(key),
                values.text(certificate));
        return new TlsFiles(
                file(port.flag("cert-file")),
                file(port.flag("key-file")),
                values.path(certificate),
                values.path(key),
                values.path(port.flag("trusted-ca-file")),
                values.path(port.name() + "-crl-file"),
                values.path("crl-file"));
    }

    boolean isGiven(String flag) {
        return !values.text(flag).isEmpty();
    }

    private Path file(String flag) {
        return TypedPaths.of(values.text(flag));
    }

    private static String quoted(List<String> texts) {
        return "["
                + String.join(" ", texts.stream().map(text -> '"' + text + '"').toList()) + "]";
    }
}
