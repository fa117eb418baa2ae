package dev.akkad.server;

import dev.akkad.member.node.MemberSystem;
import dev.akkad.member.system.FreshThread;
import dev.akkad.server.config.EtcdUrl;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.store.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Repeats the {@link IdentityCheck} in the background until the member has its first leader, and ends the member on a
 * conflict. No start waits for it.
 */
final class IdentityWatch {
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
                Replacement.advise(settings, conflict.roster(), conflict.member(), conflict.isDuplicate());
                member.refuse(conflict.reason());
                return;
            }
            pause = Math.min(2 * pause, PAUSE_SECONDS_MAX);
        }
    }
}
