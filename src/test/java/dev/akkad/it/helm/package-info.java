/**
 * The Helm chart. {@code ChartIT} needs only an API server. The other tests run on real kubelets ({@code Nodes}), and
 * use only helm and kubectl, as an {@code Operator} does.
 */
package dev.akkad.it.helm;
