/**
 * Decides whether a restore or a forcing may replace a cluster. Read {@code RecoveryRules} first. A restored member's
 * first start, {@code --force-new-cluster}, {@code akkadutl recover} and the chart all gather {@code Evidence}, and
 * then ask it.
 */
@NullMarked
package dev.akkad.member.membership.recovery;

import org.jspecify.annotations.NullMarked;
