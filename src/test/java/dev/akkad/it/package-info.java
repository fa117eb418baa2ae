/**
 * akkad from outside: real servers, the real etcdctl, clients that record what they see.
 *
 * <p>Every test here runs against the akkad of this checkout, or with {@code -Dakkad.it.program=etcd} against etcd
 * itself: a test that etcd fails is a wrong test. {@link dev.akkad.it.cluster.TestCluster} is where to start.
 */
@NullMarked
package dev.akkad.it;

import org.jspecify.annotations.NullMarked;
