package dev.akkad.member.recovery;

import dev.akkad.lineage.Lineage;

/**
 * What an operator has chosen for a forcing, or for a restored member's first start.
 *
 * @param confirmation {@code --confirm-recovery}; may be empty
 * @param bump {@code --bump-revision}
 */
public record RecoverySettings(String confirmation, long bump) {
    public static final RecoverySettings DEFAULT = new RecoverySettings("", Lineage.REVISION_GAP);
}
