package dev.akkad.tools.backup.storage;

import dev.akkad.tools.parser.Failure;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a proxy by {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, as Go programs such as kubectl do.
 * Of loopback, only the name localhost is exempt by itself.
 */
final class Proxies extends ProxySelector {
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.*)]|([^:]*))(?::(\\d{1,5}))?");

    private final Map<String, URI> byScheme = new HashMap<>();
    private final List<String> exemptions;

    private Proxies(String noProxy) {
        this.exemptions = Stream.of(noProxy.toLowerCase(Locale.ROOT).split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** A variable that cannot be used is an error only if {@code storage} needs it. */
    static Proxies of(Map<String, String> environment, URI storage) throws Failure {
        Proxies proxies = new Proxies(variable(environment, "no"));
        for (String scheme : List.of("http", "https")) {
            String text = variable(environment, scheme);
            Optional<URI> url = parse(text);
            url.ifPresent(proxy -> proxies.byScheme.put(scheme, proxy));
            if (url.isEmpty() && !text.isEmpty() && scheme.equals(storage.getScheme()) && !proxies.isExempt(storage)) {
                // Without the URL, which may hold a password.
                throw Failure.arguments(scheme.toUpperCase(Locale.ROOT)
                        + "_PROXY must be [http:// or socks5://][USER:PASSWORD@]HOST[:PORT]");
            }
        }
        return proxies;
    }

    private static String variable(Map<String, String> environment, String prefix) {
        String name = prefix + "_proxy";
        String upper = environment.getOrDefault(name.toUpperCase(Locale.ROOT), "");
        return (upper.isEmpty() ? environment.getOrDefault(name, "") : upper).strip();
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text.contains("://") ? text : "http://" + text))
                    .filter(url -> url.getHost() != null
                            && String.valueOf(url.getScheme()).matches("http|socks5h?"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    boolean isEmpty() {
        return byScheme.isEmpty();
    }

    private boolean isExempt(URI target) {
        String host = String.valueOf(target.getHost()).toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        int port = target.getPort() >= 0 ? target.getPort() : "https".equals(target.getScheme()) ? 443 : 80;
        return host.equals("localhost") || exemptions.stream().anyMatch(entry -> exempts(entry, host, port));
    }

    private static boolean exempts(String entry, String host, int port) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (entry.contains("/")) {
            return address != null && isInNetwork(address, entry);
        }
        Matcher parts = HOST_AND_PORT.matcher(entry);
        String name = !parts.matches() ? entry : parts.group(1) != null ? parts.group(1) : parts.group(2);
        if (parts.matches() && parts.group(3) != null && Integer.parseInt(parts.group(3)) != port) {
            return false;
        }
        if (address != null) {
            return entry.equals("*") || Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
        }
        String domain = name.replaceFirst("^\\*\\.", ".");
        return entry.equals("*")
                || host.equals(domain)
                || host.endsWith(domain.startsWith(".") ? domain : "." + domain);
    }

    private static boolean isInNetwork(byte[] address, String cidr) {
        String[] parts = cidr.split("/", 2);
        byte[] network = NetUtil.createByteArrayFromIpAddressString(parts[0]);
        if (network == null || network.length != address.length || !parts[1].matches("\\d{1,3}")) {
            return false;
        }
        int hostBits = address.length * Byte.SIZE - Integer.parseInt(parts[1]);
        return new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= hostBits;
    }

    @Override
    public List<Proxy> select(URI target) {
        return List.of(Optional.ofNullable(isExempt(target) ? null : byScheme.get(target.getScheme()))
                .map(url -> {
                    boolean isHttp = url.getScheme().equals("http");
                    int port = url.getPort() >= 0 ? url.getPort() : isHttp ? 80 : 1080;
                    return new Proxy(
                            isHttp ? Proxy.Type.HTTP : Proxy.Type.SOCKS, new InetSocketAddress(url.getHost(), port));
                })
                .orElse(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {}

    /** For the whole process, so that the SDK's own requests for credentials use them too. */
    void install() {
        ProxySelector.setDefault(this);
    }

    /** For the whole process too, because SOCKS asks nowhere else. Only these proxies get an answer. */
    void installPasswords() {
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", ""); // or CONNECT sends no password
        Authenticator.setDefault(new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                boolean isProxy = getRequestorType() == RequestorType.PROXY || "SOCKS5".equals(getRequestingProtocol());
                return byScheme.values().stream()
                        .filter(url -> isProxy
                                && url.getRawUserInfo() != null
                                && url.getHost().equalsIgnoreCase(getRequestingHost()))
                        .map(url -> url.getUserInfo().split(":", 2))
                        .map(login ->
                                new PasswordAuthentication(login[0], (login.length > 1 ? login[1] : "").toCharArray()))
                        .findFirst()
                        .orElse(null);
            }
        });
    }
}
