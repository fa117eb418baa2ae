/**
 * The members of an embedded cluster: the real actors and the real client port, with disks in memory, peers by method
 * call and ports that outlive their members. Start with {@link dev.akkad.sim.engine.EmbeddedCluster}.
 *
 * <p>It runs behind {@code EngineLoader}, in somebody else's JVM. So it sets no property, loads no native code, starts
 * only daemon threads, and keeps its work off the caller's thread, whose thread-locals would pin the loader. The jars
 * of Akka's cluster, remoting and streams, of Logback and of leveldbjni are not there.
 */
@NullMarked
package dev.akkad.sim.engine;

import org.jspecify.annotations.NullMarked;
