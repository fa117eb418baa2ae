/** The version of this program, and the one that {@link dev.akkad.member.membership.version.ClusterVersion} records. */
@NullMarked
package dev.akkad.member.membership.version;

import org.jspecify.annotations.NullMarked;
