/**
 * The Helm chart on a real control plane. {@link dev.akkad.it.helm.HelmIT} runs each scenario as a process in
 * namespaces of its own, where a {@link dev.akkad.it.helm.Kubelet} runs the pods from the image's files.
 */
package dev.akkad.it.helm;
