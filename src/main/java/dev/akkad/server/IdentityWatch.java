package dev.akkad.server;

import dev.akkad.member.MemberSystem;
import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.store.directory.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the {@link IdentityCheck} in the background until the member has its first leader, and ends a duplicate. A
 * member that meets another cluster says so and waits, as in etcd. No start waits for the check.
 */
final class IdentityWatch {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityWatch.class);
    /** By then most starts have a leader, and a predecessor that was told to stop is gone. */
    private static final long FIRST_PAUSE_SECONDS = 3;

    private static final long PAUSE_SECONDS_MAX = 30;

    private IdentityWatch() {}

    static void start(MemberSystem member, ServerSettings settings, Identity self, boolean isLogEmpty) {
        List<List<String>> peers = member.storedPeers().orElseGet(() -> Joining.urlsOfOthers(settings));
        if (!peers.isEmpty() && !settings.reconfiguration().alone()) {
            List<String> ownUrls = EtcdUrl.texts(settings.peer().advertiseUrls());
            IdentityCheck check = new IdentityCheck(self, isLogEmpty, ownUrls, peers);
            new FreshThread("akkad-identity").execute(() -> watch(member, settings, check));
        }
    }

    private static void watch(MemberSystem member, ServerSettings settings, IdentityCheck check) {
        long pause = FIRST_PAUSE_SECONDS;
        while (member.lacksFirstLeaderAfter(Duration.ofSeconds(pause))) {
            Optional<IdentityCheck.Conflict> found = check.conflict(member.probe());
            if (found.isPresent() && member.lacksFirstLeaderAfter(Duration.ZERO)) {
                IdentityCheck.Conflict conflict = found.get();
                if (conflict.isDuplicate()) {
                    Replacement.advise(settings, conflict.roster(), conflict.member(), true);
                    member.refuse(conflict.reason());
                } else {
                    // A forgotten token looks the same as the first member of a cluster that is rebuilt in place.
                    LOG.warn(
                            "{}; waiting for the members of the new cluster. If none is meant, stop this member:",
                            conflict.reason());
                    Replacement.advise(settings, conflict.roster(), conflict.member(), false);
                }
                return;
            }
            pause = Math.min(2 * pause, PAUSE_SECONDS_MAX);
        }
    }
}
