package dev.akkad.member.membership.recovery;

import dev.akkad.machine.lineage.Lineage;

/**
 * What an operator has chosen for a forcing, or for a restored member's first start.
 *
 * @param confirmation {@code --confirm-recovery}; may be empty
 * @param bump {@code --bump-revision}
 * @param isFromFile whether the member reads a settings file, and so ignores flags
 */
public record RecoverySettings(String confirmation, long bump, boolean isFromFile) {
    public static final RecoverySettings DEFAULT = new RecoverySettings("", Lineage.REVISION_GAP, false);

    /** How an operator gives this member that confirmation. */
    public String advice(String wanted) {
        return isFromFile
                ? "add this line to its settings file: confirm-recovery: " + wanted
                : "start it with --confirm-recovery=" + wanted;
    }
}
