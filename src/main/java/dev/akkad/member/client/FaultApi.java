package dev.akkad.member.client;

import org.jspecify.annotations.Nullable;

/** The requests of a member's lab, as its own port and the page pass them on. It exists only with {@code --lab}. */
@FunctionalInterface
public interface FaultApi {
    /**
     * @param body empty = none
     * @param afterwards runs once the lab's own port has sent the answer; null = nothing
     */
    record Answer(int status, String body, @Nullable Runnable afterwards) {
        public static Answer of(int status, String body) {
            return new Answer(status, body, null);
        }
    }

    /** @param path what follows {@code /lab} */
    Answer answer(String method, String path, String body);
}
