package dev.akkad.member.membership.recovery;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Looks for signs of life of the cluster that a recovery would replace. Its results never fail, and come in time. */
public interface Lookout {
    /** For a host that has no other machines to ask. */
    Lookout BLIND = new Lookout() {
        @Override
        public CompletableFuture<List<Sighting>> members(boolean asksOwnUrl, List<String> moreUrls) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<Boolean> backupAdvances() {
            return CompletableFuture.completedFuture(false);
        }
    };

    /**
     * Those that answer, of all members that the data or the settings name.
     *
     * @param asksOwnUrl whether to ask at the URL that the data record for this member, where their original may run
     */
    CompletableFuture<List<Sighting>> members(boolean asksOwnUrl, List<String> moreUrls);

    /** Whether the backup's heartbeat shows that its cluster still answers linearizable reads. */
    CompletableFuture<Boolean> backupAdvances();
}
