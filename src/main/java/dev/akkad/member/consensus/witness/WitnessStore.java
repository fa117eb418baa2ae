package dev.akkad.member.consensus.witness;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Small objects that are written once, in a bucket or a shared directory. A name is {@code FOLDER/OBJECT}.
 *
 * <p>No method blocks or throws. Every result completes or fails within seconds, and up to 48 may be pending. A failed
 * write may have taken effect, or may do so later. Reads and listings show every write that completed before them.
 */
public interface WitnessStore {
    /** Creates the folder durably, where storage has folders. Never creates the witness itself. */
    CompletableFuture<Void> createFolder(String folder);

    /**
     * Creates the object atomically, with one request that is never repeated. Either way the object is durable then.
     * Creates no folder, which could lie under an empty mount point.
     *
     * @return false if it existed
     */
    CompletableFuture<Boolean> create(String name, String content);

    CompletableFuture<Optional<String>> read(String name);

    /** The names of the objects in all folders. */
    CompletableFuture<Set<String>> list();
}
