/**
 * The API of {@code io.etcd.jetcd.test} and {@code io.etcd.jetcd.launcher} 0.8, on an embedded cluster instead of
 * Docker: a test changes only its imports. Start with {@link dev.akkad.embed.jetcd.EtcdClusterExtension}.
 *
 * <p>These are types of their own because {@code AkkadCluster.start()} is static: there, jetcd's {@code
 * cluster().start()} would compile, and start a second cluster.
 */
@NullMarked
package dev.akkad.embed.jetcd;

import org.jspecify.annotations.NullMarked;
