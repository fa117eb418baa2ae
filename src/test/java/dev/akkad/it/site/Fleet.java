package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.site.Connection.Failed;
import java.util.function.Consumer;

/** An application without limits that overloads one member. The member must live, and serve the others meanwhile. */
final class Fleet {
    static final String USER = "fleet";

    private static final int WATCHERS = 2_000;

    /** With 200 watches each, they ask for more than the member's heap. */
    private static final int LEAKED_CONNECTIONS = 600;

    private final Traffic traffic;
    private final int putsOfBurst;

    Fleet(Traffic traffic, int putsOfBurst) {
        this.traffic = traffic;
        this.putsOfBurst = putsOfBurst;
    }

    void burst(Faults.Draw draw, boolean isAlone) {
        at(draw.victim(), isAlone, client -> {
            long acknowledged = client.burst("app/burst/", WATCHERS, putsOfBurst);
            Violations.log("  %d watchers have seen %d puts".formatted(WATCHERS, acknowledged));
            if (isAlone) {
                assertThat(acknowledged).as("the acknowledged puts of a burst").isEqualTo(putsOfBurst);
            }
        });
    }

    void stall(Faults.Draw draw, boolean isAlone) {
        at(draw.victim(), isAlone, client -> {
            client.stall(Catalog.PREFIX);
            holdOn(draw, isAlone);
        });
    }

    void leak(Faults.Draw draw, boolean isAlone) {
        at(draw.victim(), isAlone, client -> {
            long leaked = client.leak("app/quiet/", LEAKED_CONNECTIONS);
            Violations.log("  %d connections have leaked".formatted(leaked));
            if (isAlone) {
                assertThat(leaked).as("the leaked connections").isPositive();
            }
            holdOn(draw, isAlone);
        });
    }

    private void holdOn(Faults.Draw draw, boolean isAlone) {
        draw.meanwhile().run();
        if (isAlone) {
            traffic.awaitEach("writes", "reads", "watches", "locks");
            traffic.awaitWatchAt(draw.victim());
        }
    }

    /** Another incident excuses a failure, but no lost or repeated event. */
    private void at(Service member, boolean isAlone, Consumer<GoConnection> work) {
        try (GoConnection client = traffic.connect("prod/clients/" + USER, member)) {
            work.accept(client);
        } catch (Failed e) {
            assertThat(isAlone || e.says("violation")).as("the fleet: %s", e).isFalse();
            Violations.log("  the fleet gives up: " + e.getMessage());
        }
    }
}
