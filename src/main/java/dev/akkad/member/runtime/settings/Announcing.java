package dev.akkad.member.runtime.settings;

/** When a leader lets its followers commit by themselves. Any answer is safe, so the simulation answers at random. */
@FunctionalInterface
public interface Announcing {
    Announcing WHERE_IT_GAINS = gains -> gains;
    Announcing NEVER = _ -> false;

    /** @param gains whether the members are far apart, and their disks keep up */
    boolean isOn(boolean gains);
}
