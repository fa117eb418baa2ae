package dev.akkad.member.watch;

import dev.akkad.base.Checks;
import dev.akkad.base.SizeLimits;
import java.time.Duration;

/**
 * @param progressInterval time between two progress notifications, to which each stream adds 0–10 % of jitter; at least
 *     100 ms, etcd's default is 10 minutes
 * @param fragmentBytesMax a response of at least this size is fragmented for watchers that asked for it:
 *     max-request-bytes + 512 KiB
 */
public record WatchSettings(Duration progressInterval, int fragmentBytesMax) {
    public WatchSettings {
        Checks.require(
                progressInterval.toMillis() >= 100,
                "progressInterval: %s (expected: at least 100 ms)",
                progressInterval);
        Checks.require(fragmentBytesMax > 0, "fragmentBytesMax: %s (expected: positive)", fragmentBytesMax);
    }

    public static WatchSettings of(Duration progressInterval, int maxRequestBytes) {
        return new WatchSettings(progressInterval, maxRequestBytes + SizeLimits.MESSAGE_OVERHEAD_BYTES);
    }
}
