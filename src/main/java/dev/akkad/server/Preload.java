package dev.akkad.server;

import dev.akkad.api.call.MethodTable;
import dev.akkad.member.system.FreshThread;
import dev.akkad.member.system.SystemConfig;

/** Initializes the slow classes that depend on no flag, while the main thread reads the flags and opens the data. */
public final class Preload {
    private Preload() {}

    public static void start() {
        new FreshThread("akkad-preload").execute(() -> {
            SystemConfig.load();
            MethodTable.load();
        });
    }
}
