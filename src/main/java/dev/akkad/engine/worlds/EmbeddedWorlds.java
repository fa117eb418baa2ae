package dev.akkad.engine.worlds;

import dev.akkad.embed.internal.WorldEngine;
import dev.akkad.engine.rewrite.ClassFiles;
import dev.akkad.sim.Sweep;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What {@code EngineLoader} instantiates by name. */
public final class EmbeddedWorlds implements WorldEngine {
    private final Map<ClassLoader, ClassFiles> files = new ConcurrentHashMap<>();

    @Override
    public Sweep sweep(Plan plan) {
        return new WorldSweep(plan, files.computeIfAbsent(plan.classes(), ClassFiles::new));
    }
}
