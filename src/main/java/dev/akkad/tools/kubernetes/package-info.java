/**
 * {@code akkadctl kubernetes}: what the Helm chart's pods run beside the members. Three pure rules decide. A member's
 * init container acts by {@code StartRule}, and writes a {@code Report}. The {@code Controller} acts by
 * {@code ClusterRule} and {@code UpdateRule}, and writes the {@code ClusterState}.
 */
@NullMarked
package dev.akkad.tools.kubernetes;

import org.jspecify.annotations.NullMarked;
