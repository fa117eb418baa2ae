/**
 * {@code akkad bench compare}: runs etcd and akkad in turn on this machine, under the same loads. Start with
 * {@code CompareCommand}; {@code Comparison} makes one measurement.
 *
 * <p>Each measurement starts a new cluster on empty directories (with {@code --together}, each round does), and both
 * servers get the same warm-up. Rounds alternate between the two, so background noise affects both; the table shows
 * medians.
 *
 * <p>A {@code LoadGenerator} runs the closed loops: akkad's own client, or with {@code --load go} etcd's.
 *
 * <p>Rows without a number are {@code Topic}s. {@code Overview} schedules them on clusters that it reuses, and
 * {@code Trials} measures them. {@code ClientRows} adds those of Kubernetes and other real clients.
 *
 * <p>{@code StorageRow}s are long single runs, printed as they end: {@code StorageComparison} beside etcd,
 * {@code LargeStore} beyond etcd's sizes, and {@code FeatureRows} for backups, following, the audit log and client
 * limits. Each of those last rows works on a {@code RowRun}, which ends its clusters and {@code Tool}s.
 *
 * <p>Servers, loads and tools are started through {@code Cleanup}.
 */
@NullMarked
package dev.akkad.ctl.bench.compare;

import org.jspecify.annotations.NullMarked;
