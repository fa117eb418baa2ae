/**
 * A real Kubernetes control plane on loopback, for benchmarks and tests. Start with {@code ControlPlane}.
 *
 * <p>There are no kubelets: pods are scheduled, but never run.
 */
@NullMarked
package dev.akkad.bench.kube;

import org.jspecify.annotations.NullMarked;
