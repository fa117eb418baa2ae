/**
 * {@code akkadctl kubernetes}: what the Helm chart's pods run beside the members. Start with {@code DataRule}, which
 * says what may start. The {@code Controller} acts by the pure {@code Rules} and {@code Updates}, and writes the
 * {@code ClusterState}. Each member's init container acts by the pure {@code StartRule}, and writes a {@code Report}.
 */
@NullMarked
package dev.akkad.kubernetes;

import org.jspecify.annotations.NullMarked;
