package dev.akkad.tools.setup;

import dev.akkad.base.Checks;
import dev.akkad.server.flags.EtcdUrl;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.util.IPAddress;

/** A member, and where it runs.
 *
 * @param address a name, or an IP address without brackets
 */
public record Host(String name, String address, int clientPort, int peerPort) {
    private static final Pattern WITH_PORTS =
            Pattern.compile("(?:\\[(.*:.*)]|([^:]*))(?::(\\d{1,5})(?::(\\d{1,5}))?)?");
    private static final String LABEL = "[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?";
    private static final Set<String> RESERVED = Set.of(
            "root", "admin", "authority", "clients", "backup.key", "backup.yml", "settings.yml", WitnessPlan.NAME);
    private static final int CLIENT_PORT = 2379;
    private static final int PORT_MAX = 65_535;
    private static final int ADDRESS_LETTERS_MAX = 253;

    /** Reads {@code NAME=HOST[:CLIENT_PORT[:PEER_PORT]]}. */
    public static Host parse(String text) {
        String[] sides = text.split("=", 2);
        Checks.require(sides.length == 2, "%s (expected: NAME=HOST)", text);
        requireName(sides[0]);
        Checks.require(!RESERVED.contains(sides[0].toLowerCase(Locale.ROOT)), "a member cannot be named %s", sides[0]);
        Matcher parts = WITH_PORTS.matcher(IPAddress.isValidIPv6(sides[1]) ? "[" + sides[1] + "]" : sides[1]);
        String address = parts.matches()
                ? Objects.requireNonNullElse(parts.group(1), parts.group(2)).toLowerCase(Locale.ROOT)
                : "";
        Checks.require(
                isAddress(address),
                "%s (expected: a host's name or address, as in db1, 10.0.0.1:2379 or [fd00::1]:2379)",
                text);
        int client = parts.group(3) == null ? CLIENT_PORT : Integer.parseInt(parts.group(3));
        int peer = parts.group(4) == null ? client + 1 : Integer.parseInt(parts.group(4));
        Checks.require(
                Math.min(client, peer) > 0 && Math.max(client, peer) <= PORT_MAX,
                "%s (expected: two ports from 1 to 65535)",
                text);
        return new Host(sides[0], address, client, peer);
    }

    static Host at(String name, EtcdUrl peer, int clientPort) {
        return new Host(name, peer.host().replaceAll("[\\[\\]]", ""), clientPort, peer.port());
    }

    /** It becomes a folder, and a certificate's common name. */
    static void requireName(String name) {
        Checks.require(
                name.matches("[A-Za-z0-9][\\w.@-]{0,63}"),
                "the name \"%s\" (expected: up to 64 letters, digits, dots and dashes)",
                name);
    }

    private static boolean isAddress(String text) {
        if (IPAddress.isValid(text)) {
            return !text.matches("[0.:]+|(.*\\.)?0\\d[\\d.]*"); // no wildcard, and nothing that may be read as octal
        }
        return text.length() <= ADDRESS_LETTERS_MAX && text.matches("(" + LABEL + "\\.)*(?!\\d+$)" + LABEL);
    }

    static void requireDistinct(List<Host> hosts) {
        Set<String> names = new HashSet<>();
        Set<String> ports = new HashSet<>();
        for (Host host : hosts) {
            Checks.require(names.add(host.name.toLowerCase(Locale.ROOT)), "two members are named %s", host.name);
            for (int port : List.of(host.clientPort, host.peerPort)) {
                Checks.require(
                        ports.add(host.address.replace("localhost", "127.0.0.1") + " " + port),
                        "port %d of %s is used twice; each member takes its own port and the next",
                        port,
                        host.address);
            }
        }
    }

    boolean isLoopback() {
        return address.matches("localhost|127(\\.\\d+){3}|::1");
    }

    String url(int port) {
        return "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }

    /** As in etcd, a listener cannot be given a name. */
    String listenUrl(int port) {
        return IPAddress.isValid(address) || isLoopback() ? url(port) : "https://0.0.0.0:" + port;
    }

    /** The first free port from the usual one on. @param taken by members on the same machine */
    String pageUrl(Set<Integer> taken) {
        int port = Math.min(clientPort + 3, PORT_MAX - taken.size());
        while (!taken.add(port)) {
            port++;
        }
        return "https://127.0.0.1:" + port;
    }

    /** Equal for members that share one. */
    String machine() {
        return isLoopback() ? "" : address;
    }
}
