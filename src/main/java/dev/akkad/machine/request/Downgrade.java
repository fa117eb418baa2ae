package dev.akkad.machine.request;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.akkad.base.Bytes;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster downgrade.
 *
 * @param enabled while true, the leader holds the cluster version at the target
 * @param targetVersion such as {@code 3.6.0}; empty when cancelled
 */
public record Downgrade(boolean enabled, String targetVersion) {
    public static final Downgrade CANCELLED = new Downgrade(false, "");

    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.\\d{1,9}(?:[-+].*)?)?");

    /**
     * A downgrade to the major and minor number of {@code version}.
     *
     * @throws IllegalArgumentException if the version is malformed
     */
    public static Downgrade to(String version) {
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("version: " + version + " (expected: such as 3.6)");
        }
        return new Downgrade(true, number(matcher, 1) + "." + number(matcher, 2) + ".0");
    }

    /**
     * Why the cluster cannot be downgraded to {@code version} now, or null.
     *
     * @param clusterVersion such as {@code 3.7.0}; empty if not yet known
     * @param current null if no downgrade was ever requested
     */
    public static @Nullable EtcdError refusal(String clusterVersion, @Nullable Downgrade current, String version) {
        Matcher own = VERSION.matcher(clusterVersion);
        if (!own.matches()) {
            return EtcdError.CLUSTER_VERSION_UNAVAILABLE;
        }
        if (!VERSION.matcher(version).matches()) {
            return EtcdError.WRONG_DOWNGRADE_FORMAT;
        }
        String oneBelow = number(own, 1) + "." + (number(own, 2) - 1) + ".0";
        if (!to(version).targetVersion().equals(oneBelow)) {
            return EtcdError.INVALID_DOWNGRADE_TARGET;
        }
        return current != null && current.enabled() ? EtcdError.DOWNGRADE_IN_PROCESS : null;
    }

    private static int number(Matcher matcher, int group) {
        return Integer.parseInt(matcher.group(group));
    }

    /** As etcd stores it. */
    public Bytes encode() {
        return Bytes.utf8("{\"target-version\":\"" + targetVersion + "\",\"enabled\":" + enabled + "}");
    }

    public static Downgrade decode(Bytes encoded) {
        return JsonRecord.read(encoded, Downgrade::read);
    }

    private static Downgrade read(JsonParser in) throws IOException {
        String target = "";
        boolean enabled = false;
        while (in.nextValue() != JsonToken.END_OBJECT) {
            switch (in.currentName()) {
                case "target-version" -> target = JsonRecord.string(in);
                case "enabled" -> enabled = in.getBooleanValue();
                default -> in.skipChildren();
            }
        }
        return new Downgrade(enabled, target);
    }
}
