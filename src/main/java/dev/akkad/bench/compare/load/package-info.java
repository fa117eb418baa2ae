/** The clients that load a cluster: akkad's own, etcd's Go client, and h2load. Start with {@code Load}. */
@NullMarked
package dev.akkad.bench.compare.load;

import org.jspecify.annotations.NullMarked;
