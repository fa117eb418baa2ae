/** The clients that load a cluster: akkad's own, etcd's Go client, and h2load. */
@NullMarked
package dev.akkad.bench.compare.load;

import org.jspecify.annotations.NullMarked;
