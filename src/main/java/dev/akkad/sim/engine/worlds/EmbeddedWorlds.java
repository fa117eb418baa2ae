package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.WorldEngine;
import dev.akkad.sim.Sweep;
import dev.akkad.sim.engine.rewrite.ClassFiles;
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
