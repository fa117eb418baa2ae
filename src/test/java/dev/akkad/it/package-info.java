/**
 * akkad from outside: real servers, the real etcdctl, clients that record what they see.
 *
 * <p>Every test here runs against the akkad of this checkout; those marked {@link dev.akkad.AlsoOnEtcd} also run
 * against etcd itself. {@link dev.akkad.it.cluster.TestCluster} is where to start.
 */
@NullMarked
package dev.akkad.it;

import org.jspecify.annotations.NullMarked;
