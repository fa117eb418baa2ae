/**
 * {@code akkadctl kubernetes}: what the Helm chart's pods run beside the members. A {@link
 * dev.akkad.kubernetes.Controller} decides by the pure {@link dev.akkad.kubernetes.Rules}, and the init
 * container of each member prepares its volume. They speak through one ConfigMap, the {@link
 * dev.akkad.kubernetes.ClusterState}.
 */
@NullMarked
package dev.akkad.kubernetes;

import org.jspecify.annotations.NullMarked;
