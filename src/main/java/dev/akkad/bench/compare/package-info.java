/**
 * {@code akkad bench compare}: runs etcd and akkad in turn on this machine, under the same loads. {@code Rows} is the
 * registry of all rows, and {@code Comparison} runs those that were named.
 */
@NullMarked
package dev.akkad.bench.compare;

import org.jspecify.annotations.NullMarked;
