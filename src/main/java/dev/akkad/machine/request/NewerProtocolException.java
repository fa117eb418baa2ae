package dev.akkad.machine.request;

/**
 * Thrown when the log or the store holds something that only a newer release understands. Skipping it would make this
 * member diverge silently, so the member must exit.
 */
public final class NewerProtocolException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public NewerProtocolException(String what) {
        super(what + ", which only a newer release of akkad knows: start this member with the release of the others");
    }
}
