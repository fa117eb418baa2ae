package dev.akkad.tools.cutover;

/** The clusters are not in a state for what was asked. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    /** What the operator has to do differs by kind, and what mends one would destroy data in another. */
    public enum Kind {
        /** The target serves, but has never taken over: it was wiped, or restored without {@code --standby}. */
        NOT_A_STANDBY,
        /** The target has taken over and is ahead, but the source takes writes too. */
        SUPERSEDED,
        /** Both take writes, and the source may have the newer ones. */
        BOTH_SERVE,
        /** The source is fenced for a target that is not this one, or for this one before it lost its data. */
        TARGET_LOST,
        OTHER
    }

    private final Kind kind;

    Refusal(Kind kind, String text) {
        super(text, null, false, false);
        this.kind = kind;
    }

    public Refusal(String text) {
        this(Kind.OTHER, text);
    }

    public Kind kind() {
        return kind;
    }
}
