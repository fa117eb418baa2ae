package dev.akkad.sim.engine.threads;

import java.util.Queue;

/** Where a world ends. Rewritten classes call this just before they would leave it. */
public final class Border {
    public static final String HOW_TO_CONNECT =
            "(build jetcd's client with SimulatedGrpc.connect(me, builder).build())";

    private Border() {}

    /** Fails the world, even if the program catches the error. */
    public static void refuse(String call) {
        Life life = Life.currentOrNull();
        if (life != null) {
            Error refusal = new Error(call + " does not work in a simulated world");
            life.scheduler().listener().crossed(life, "calls " + call, refusal.getStackTrace());
            throw refusal;
        }
    }

    /** @param call a clock that the user's own code asks, and its line */
    public static void notice(String call) {
        Life life = Life.currentOrNull();
        if (life != null) {
            life.scheduler().listener().noticed(call);
        }
    }

    /** Takes the place of {@code Vertx.vertx()}, for a jetcd that cannot be given one. */
    public static Object vertx() {
        Queue<Object> offered = Life.current().vertxOffered();
        if (offered.isEmpty()) {
            refuse("Vertx.vertx() " + HOW_TO_CONNECT);
        }
        return offered.remove();
    }
}
