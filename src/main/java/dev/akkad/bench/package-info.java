/**
 * {@code akkad bench}: a load generator for any etcd v3 endpoint. Start with
 * {@link dev.akkad.bench.LoadRun}, which connects, warms up, measures and returns a
 * {@link dev.akkad.bench.Report}. A {@link dev.akkad.bench.Workload} defines what a client does.
 *
 * <p>N clients share M connections. Each event loop is a {@link dev.akkad.tools.load.Worker}, which decides when its
 * clients send.
 *
 * <p>The generator shares CPUs with the servers, so it encodes each request once and reads only the fields that
 * it checks. It never asks which server it talks to: etcd and akkad get the same bytes.
 */
@NullMarked
package dev.akkad.bench;

import org.jspecify.annotations.NullMarked;
