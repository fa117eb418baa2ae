package dev.akkad.page;

/** Hands a request of the page on to the member's lab. */
@FunctionalInterface
public interface LabRelay {
    /** @param json what the lab's own port would send */
    record Answer(int status, String json) {}

    /** @param path what follows {@code /lab} */
    Answer answer(String method, String path, String body);
}
