package dev.akkad.sim.engine;

import dev.akkad.base.tls.TlsFiles;
import dev.akkad.embed.internal.Engine;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The flags of an embedded member: the test's, and those that the cluster chooses itself. */
final class MemberFlags {
    private static final Pattern CHOSEN = Pattern.compile(
            "--?(name|data-dir|wal-dir|config-file|force-new-cluster|autopilot|audit-log|client-limits|"
                    + "auto-tls|initial-cluster(-state)?|[a-z-]*-urls?|front|lab|discovery[a-z-]*)(=.*)?",
            Pattern.DOTALL);
    private static final Pattern CERTIFICATE = Pattern.compile("--?cert-file(=.+)?", Pattern.DOTALL);
    private static final Pattern WITHOUT_EFFECT =
            Pattern.compile("--?(log-format|enable-log-rotation|[a-z-]*distributed-tracing[a-z-]*)(=.*)?|"
                    + "(--?log-outputs=)?systemd/journal");

    private final Engine.Plan plan;
    private final int place;
    private final List<String> arguments;
    private final List<String> common = new ArrayList<>();
    private final String scheme;

    /** @param made the certificate of {@code withSsl}; null = none */
    MemberFlags(Engine.Plan plan, int place, @Nullable TlsFiles made) {
        this.plan = plan;
        this.place = place;
        this.arguments = plan.members().get(place).arguments();
        boolean hasOwnCertificate = arguments.stream().anyMatch(CERTIFICATE.asMatchPredicate());
        for (String argument : arguments) {
            if (CHOSEN.matcher(argument).matches()) {
                throw StartupException.refused(argument + " cannot be set for an embedded cluster");
            }
        }
        if (made != null && hasOwnCertificate) {
            throw StartupException.refused("withSsl makes its own certificate: leave out either it or --cert-file");
        }
        if (made != null) {
            common.addAll(List.of("--cert-file=" + made.certificate(), "--key-file=" + made.key()));
        }
        this.scheme = made != null || hasOwnCertificate ? "https" : "http";
        common.add(IntStream.range(0, plan.members().size())
                .mapToObj(each -> plan.members().get(each).name() + "=" + peerUrl(each))
                .collect(Collectors.joining(",", "--initial-cluster=", "")));
        common.add("--bcrypt-cost=4"); // the minimum; a flag of the test comes later and wins
        common.add("--wait-for-leader=false"); // a test looks at a member without a majority on purpose
        common.addAll(arguments);
    }

    /** Stands for a member in threads, URLs and directories, whatever its name. */
    static String label(int place) {
        return "m" + (place + 1);
    }

    /** Nothing listens there. It never changes, because ids are derived from it. */
    private static String peerUrl(int place) {
        return "http://" + label(place) + ".invalid:2380";
    }

    List<String> warnings() {
        return arguments.stream()
                .filter(WITHOUT_EFFECT.asMatchPredicate())
                .map(argument -> argument + " has no effect on an embedded cluster")
                .toList();
    }

    URI endpoint(int port) {
        return URI.create(scheme + "://" + StablePort.HOST + ":" + port);
    }

    /** Variables such as {@code ETCD_NAME} are not read: they are meant for some other program. */
    ServerSettings settings(int stablePort) {
        Path directory = plan.dataDirectory();
        List<String> flags = new ArrayList<>(List.of(
                "--name=" + plan.members().get(place).name(),
                "--data-dir=" + (directory == null ? "memory" : directory.resolve(label(place))),
                "--listen-client-urls=" + endpoint(0),
                "--advertise-client-urls=" + endpoint(stablePort),
                "--initial-advertise-peer-urls=" + peerUrl(place)));
        flags.addAll(common);
        return ServerSettings.of(flags, Map.of());
    }
}
