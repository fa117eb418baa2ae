/** The clients that load a cluster: akkad's own, and etcd's Go client. Start with {@code Load}. */
@NullMarked
package dev.akkad.bench.compare.load;

import org.jspecify.annotations.NullMarked;
