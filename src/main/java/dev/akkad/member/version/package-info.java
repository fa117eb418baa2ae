/** The version of this program, and the one that {@link dev.akkad.member.version.ClusterVersion} records. */
@NullMarked
package dev.akkad.member.version;

import org.jspecify.annotations.NullMarked;
