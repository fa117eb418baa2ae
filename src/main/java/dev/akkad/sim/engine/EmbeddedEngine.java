package dev.akkad.sim.engine;

import dev.akkad.base.tls.CertificateReader;
import dev.akkad.embed.internal.Engine;
import java.util.concurrent.atomic.AtomicInteger;

/** What {@code EngineLoader} instantiates by name. */
public final class EmbeddedEngine implements Engine {
    private final AtomicInteger clusters = new AtomicInteger();
    private final Object firstStart = new Object();
    private volatile boolean isWarm;

    public EmbeddedEngine() {
        CertificateReader.neverInstall();
    }

    @Override
    public Cluster start(Plan plan) {
        if (!isWarm) {
            // One at a time while classes load: initializers that need each other could deadlock.
            synchronized (firstStart) {
                if (!isWarm) {
                    Cluster first = startNext(plan);
                    isWarm = true;
                    return first;
                }
            }
        }
        return startNext(plan);
    }

    private Cluster startNext(Plan plan) {
        EngineThreads threads = EngineThreads.ofCluster(clusters.incrementAndGet());
        return threads.call(() -> EmbeddedCluster.start(plan, threads));
    }
}
