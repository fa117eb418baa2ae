package dev.akkad.server.flags;

import dev.akkad.base.input.GoText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Replaces the values that etcd treats as unset, or adjusts. */
public final class EtcdDefaults {
    private static final Duration WATCH_PROGRESS_MIN = Duration.ofMillis(100);

    private EtcdDefaults() {}

    public static void apply(FlagValues values, boolean isFile, List<String> warnings) {
        Stream.of("snapshot-count", "snapshot-catchup-entries", "max-concurrent-streams")
                .filter(name -> values.number(name) == 0)
                .forEach(values::unset);
        Stream.of("log-level", "log-format", "metrics")
                .filter(name -> values.text(name).isEmpty())
                .forEach(values::unset);
        if (values.duration("warning-unary-request-duration").isZero()) {
            values.unset("warning-unary-request-duration");
        }
        if (isFile && values.number("self-signed-cert-validity") == 0) {
            values.unset("self-signed-cert-validity");
        }
        if (values.isDefault("initial-cluster") && (isFile || !values.isDefault("name"))) {
            values.unset("initial-cluster");
        }
        String progress = "watch-progress-notify-interval";
        if (values.duration(progress).toNanos() <= 0) {
            values.unset(progress);
        } else if (values.duration(progress).compareTo(WATCH_PROGRESS_MIN) < 0) {
            values.set(Flags.named(progress), GoText.duration(WATCH_PROGRESS_MIN));
            warnings.add("adjusting watch progress notify interval to minimum period");
        }
    }
}
