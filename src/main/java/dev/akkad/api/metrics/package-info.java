/**
 * The /metrics page, with etcd's names, labels and buckets.
 *
 * <p>Start with {@link Metrics}. Values are counted where things happen (here for the port, in
 * {@code member.health.meter} for the member) and read only during a scrape, which writes them into a new
 * {@code MetricFamilies}. Counting takes no lock.
 *
 * <p>Names and labels are an interface, because etcd's alerts and dashboards must work unchanged; what etcd has no name
 * for begins with {@code akkad_}. A client must not be able to create an unbounded number of series.
 */
@NullMarked
package dev.akkad.api.metrics;

import org.jspecify.annotations.NullMarked;
