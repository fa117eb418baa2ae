package dev.akkad.server.config;

import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code --lab}, which only the command line can turn on, not a variable or a file.
 *
 * @param listenUrl where the lab's API listens; port 0 = any free port
 * @param gofailHttp {@code GOFAIL_HTTP}, host:port that serves only gofail's protocol; empty = none
 * @param failpoints {@code GOFAIL_FAILPOINTS}, {@code name=terms;name=terms}
 */
public record LabFlags(EtcdUrl listenUrl, String gofailHttp, String failpoints) {
    /** @return null unless the command line says {@code --lab} */
    static @Nullable LabFlags read(
            boolean isAsked, FlagValues values, Map<String, String> environment, List<String> warnings) {
        if (!isAsked) {
            if (values.bool("lab")) {
                throw StartupException.settings("--lab: only on the command line, not in a variable or file");
            }
            if (values.isSet("listen-lab-url")) {
                throw StartupException.settings("--listen-lab-url: only together with --lab");
            }
            return null;
        }
        warnings.add("--lab: faults can be injected into this member; it is for tests, never for production");
        List<EtcdUrl> urls = values.urls("listen-lab-url");
        if (urls.size() != 1
                || !urls.get(0).scheme().equals("http")
                || !urls.get(0).isBindable()) {
            throw StartupException.settings(
                    "--listen-lab-url=" + values.text("listen-lab-url") + " (expected: http://IP:PORT)");
        }
        LabFlags flags = new LabFlags(
                urls.get(0),
                environment.getOrDefault("GOFAIL_HTTP", ""),
                environment.getOrDefault("GOFAIL_FAILPOINTS", ""));
        warnIfReachable("--listen-lab-url", flags.address(), warnings);
        InetSocketAddress gofail = flags.gofailAddress();
        if (gofail != null) {
            warnIfReachable("GOFAIL_HTTP", gofail, warnings);
        }
        return flags;
    }

    private static void warnIfReachable(String where, InetSocketAddress address, List<String> warnings) {
        if (!address.getAddress().isLoopbackAddress()) {
            warnings.add(where + ": anyone who can reach "
                    + address.getAddress().getHostAddress() + " can crash this member; there is no authentication");
        }
    }

    public InetSocketAddress address() {
        return resolved("--listen-lab-url", listenUrl.host(), listenUrl.port());
    }

    /** Null if {@code GOFAIL_HTTP} is not set. */
    public @Nullable InetSocketAddress gofailAddress() {
        if (gofailHttp.isEmpty()) {
            return null;
        }
        EtcdUrl url;
        try {
            url = EtcdUrl.parse("http://" + gofailHttp);
        } catch (IllegalArgumentException e) {
            throw StartupException.settings("GOFAIL_HTTP=" + gofailHttp + " (expected: host:port)");
        }
        return resolved("GOFAIL_HTTP", url.host(), url.port());
    }

    private static InetSocketAddress resolved(String where, String host, int port) {
        try {
            // Without a host Go would listen on all interfaces; that is too dangerous for fault injection.
            InetAddress address = host.isEmpty() ? InetAddress.getLoopbackAddress() : InetAddress.getByName(host);
            return new InetSocketAddress(address, port);
        } catch (UnknownHostException e) {
            throw StartupException.settings(where + ": unknown host " + host);
        }
    }
}
