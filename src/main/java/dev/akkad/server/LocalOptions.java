package dev.akkad.server;

import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.server.config.LabFlags;
import dev.akkad.server.config.OversightFlags;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.CommandLine;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.AuditFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The options of {@code akkad local}.
 *
 * <p>Without a base port, member i (from 0) serves clients on 2379, 22379, 32379, 42379, 52379, 62379, 12379 and its
 * peers one port higher; with {@code --base-port P} on P + 10 × i and one higher. Its page is three ports higher.
 *
 * @param members 1..7
 * @param pair whether they are two, with a witness beside their data
 * @param basePort 0 = the ports above
 * @param dataDir one directory per member in it, {@code n1} to {@code n7}
 * @param ephemeral whether the data is thrown away at the end
 * @param training whether to serve a few requests and end, for the class-data archive
 * @param child the only member that this process runs, from 0, if it is a child of the playground
 * @param others flags passed on to every member
 */
public record LocalOptions(
        int members,
        boolean pair,
        int basePort,
        Path dataDir,
        boolean ephemeral,
        boolean training,
        OptionalInt child,
        List<String> others) {
    static final int MEMBERS_MAX = 7;
    static final String WITNESS_FILE = "witness.yml";

    private static final String CHILD = "child=";
    private static final String DATA_DIR_DEFAULT = "akkad.local";
    private static final List<Integer> CLIENT_PORTS = List.of(2379, 22379, 32379, 42379, 52379, 62379, 12379);
    /** Two higher is where kubeadm puts etcd's metrics. */
    private static final int PAGE_ABOVE_CLIENTS = 3;

    public static final int PORTS_APART = 10;
    private static final int BASE_PORT_MAX = 65_535 - PORTS_APART * MEMBERS_MAX;
    private static final List<String> OWN_FLAGS = List.of("members", "base-port", "data-dir");

    /** @throws StartupException when they cannot be parsed */
    public static LocalOptions parse(List<String> arguments) {
        boolean pair = arguments.contains("--pair") || arguments.contains("-pair");
        int members = pair ? 2 : 3;
        int basePort = 0;
        Path dataDir = Path.of(DATA_DIR_DEFAULT);
        boolean ephemeral = false;
        boolean training = false;
        OptionalInt child = OptionalInt.empty();
        List<String> others = new ArrayList<>();
        for (int next = 0; next < arguments.size(); next++) {
            String argument = arguments.get(next);
            String body = argument.startsWith("-") ? argument.replaceFirst("^--?", "") : "";
            Optional<String> own = OWN_FLAGS.stream()
                    .filter(name -> body.equals(name) || body.startsWith(name + "="))
                    .findFirst();
            if (own.isPresent()) {
                boolean joined = body.length() > own.get().length();
                if (!joined && next + 1 == arguments.size()) {
                    throw StartupException.flags("flag needs an argument: -" + own.get());
                }
                String value = joined ? body.substring(own.get().length() + 1) : arguments.get(++next);
                switch (own.get()) {
                    case "members" -> members = number("members", value, 1, MEMBERS_MAX);
                    case "base-port" -> basePort = number("base-port", value, 1, BASE_PORT_MAX);
                    default -> dataDir = TypedPaths.directory(value);
                }
            } else if (body.equals("ephemeral")) {
                ephemeral = true;
            } else if (body.equals("train")) {
                training = true;
            } else if (body.startsWith(CHILD)) {
                child = OptionalInt.of(number("child", body.substring(CHILD.length()), 0, members - 1));
            } else if (!body.equals("pair")) {
                others.add(argument);
            }
        }
        var unused = CommandLine.parse(
                others,
                "akkad local",
                Stream.concat(OWN_FLAGS.stream(), Stream.of("ephemeral", "pair"))
                        .toList());
        if (pair && members != 2) {
            throw StartupException.flags("--pair has two members; leave out --members");
        }
        if (training && basePort == 0) {
            basePort = Ports.freeRun(PORTS_APART * members);
        }
        return new LocalOptions(members, pair, basePort, dataDir, ephemeral, training, child, List.copyOf(others));
    }

    /** Fixes the labs' ports, which the playground must know and a restart must keep. They follow each other. */
    LocalOptions withLabAt(EtcdUrl first) {
        int port = first.port() == 0 ? Ports.freeRun(members) : first.port();
        // In the playground, a learner asks a member without a majority on purpose.
        List<String> flags = new ArrayList<>(List.of("--wait-for-leader=false"));
        flags.addAll(others);
        flags.add(labFlag(first, port));
        return new LocalOptions(members, pair, basePort, dataDir, ephemeral, training, child, List.copyOf(flags));
    }

    private static String labFlag(EtcdUrl url, int port) {
        return "--listen-lab-url=" + new EtcdUrl(url.scheme(), url.host(), port).text();
    }

    /** The arguments of the process that runs only this member. */
    List<String> ofChild(int member, Path directory) {
        List<String> arguments =
                new ArrayList<>(List.of("--members=" + members, "--" + CHILD + member, "--data-dir=" + directory));
        if (pair) {
            arguments.add("--pair");
        }
        if (basePort != 0) {
            arguments.add("--base-port=" + basePort);
        }
        arguments.addAll(others);
        return arguments;
    }

    int playgroundPort() {
        return clientPort(0) + PAGE_ABOVE_CLIENTS + 1;
    }

    /** The settings of every member, their data under {@code directory}. */
    public List<ServerSettings> settings(Path directory) {
        List<ServerSettings> all = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            List<String> arguments = new ArrayList<>(List.of(
                    "--name=" + name(i),
                    "--data-dir=" + directory.resolve(name(i)),
                    "--listen-client-urls=" + clientUrl(i),
                    "--advertise-client-urls=" + clientUrl(i),
                    "--listen-peer-urls=" + peerUrl(i),
                    "--initial-advertise-peer-urls=" + peerUrl(i),
                    "--listen-page-url=http://127.0.0.1:" + (clientPort(i) + PAGE_ABOVE_CLIENTS),
                    "--initial-cluster=" + initialCluster(),
                    "--initial-cluster-token=akkad-local"));
            if (pair) {
                arguments.add("--witness-file=" + directory.resolve(WITNESS_FILE));
            }
            arguments.addAll(others);
            ServerSettings settings = ServerSettings.of(arguments, Map.of());
            OversightFlags.Audit audit = settings.oversight().audit();
            if (audit != null && members > 1 && !AuditFile.isStream(audit.file())) { // each rotates its own file
                arguments.add("--audit-log="
                        + audit.file()
                                .resolveSibling(name(i) + "-" + audit.file().getFileName()));
                settings = ServerSettings.of(arguments, Map.of());
            }
            LabFlags lab = settings.lab();
            if (lab != null && lab.listenUrl().port() != 0) {
                arguments.add(labFlag(lab.listenUrl(), lab.listenUrl().port() + i));
                settings = ServerSettings.of(arguments, Map.of());
            }
            all.add(settings);
        }
        return all;
    }

    /** What must stay the same for one data directory. */
    String identity() {
        return initialCluster() + (pair ? " with --pair" : "");
    }

    String initialCluster() {
        StringJoiner cluster = new StringJoiner(",");
        for (int i = 0; i < members; i++) {
            cluster.add(name(i) + "=" + peerUrl(i));
        }
        return cluster.toString();
    }

    /** The client URLs in the format of {@code --endpoints}. */
    String endpoints() {
        StringJoiner endpoints = new StringJoiner(",");
        for (int i = 0; i < members; i++) {
            endpoints.add(clientUrl(i));
        }
        return endpoints.toString();
    }

    private static String name(int i) {
        return "n" + (i + 1);
    }

    private String clientUrl(int i) {
        return "http://127.0.0.1:" + clientPort(i);
    }

    private String peerUrl(int i) {
        return "http://127.0.0.1:" + (clientPort(i) + 1);
    }

    private int clientPort(int i) {
        return basePort == 0 ? CLIENT_PORTS.get(i) : basePort + PORTS_APART * i;
    }

    private static int number(String name, String value, int min, int max) {
        try {
            long number = GoParse.flagNumber(value);
            if (number >= min && number <= max) {
                return (int) number;
            }
        } catch (IllegalArgumentException e) {
            // Refused below, with the bounds.
        }
        throw StartupException.flags(
                "invalid value \"" + value + "\" for flag -" + name + " (expected: " + min + ".." + max + ")");
    }
}
