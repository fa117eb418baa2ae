package dev.akkad.sim.engine.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that use JUnit's assumptions, reruns and life cycle. {@code WorldsIT} knows how each must end. */
final class SweepTrials {
    private static final String CALM = "members=1 faults=0";

    /** From 1. Unlike a static field, a property outlives its world. */
    private static int countRun(String name) {
        int run = Integer.getInteger(name, 0) + 1;
        System.setProperty(name, Integer.toString(run));
        return run;
    }

    @EtcdWorlds(value = 3, set = CALM)
    void failsAfterASkippedWorld(World world) {
        world.process("p", me -> {
            assumeTrue(countRun("after") > 1);
            fail("the bug");
        });
    }

    @EtcdWorlds(value = 2, set = CALM)
    void happensOnlyInASkippedWorld(World world) {
        world.sometimes("it rains");
        world.process("p", me -> {
            if (countRun("rain") == 1) {
                world.sometimes("it rains");
                assumeTrue(false);
            }
        });
    }

    @EtcdWorlds(value = 2, set = CALM)
    void skipsEveryWorld(World world) {
        world.process("p", me -> assumeTrue(false));
    }

    @EtcdWorlds(value = 2, set = CALM)
    void isDisabled(World world) {
        assumeTrue(false);
    }

    @EtcdWorlds(value = 2, set = CALM)
    void isNeverCovered(World world) {
        world.sometimes("pigs fly");
    }

    /** Seed 1 is replayed: it has runs 1 and 2, and in a rerun 3 and 4. */
    @EtcdWorlds(value = 2, set = CALM)
    void hidesABugBehindAFlakyWorld(World world) {
        assertThat(countRun("flaky")).isBetween(2, 4);
    }

    abstract static class Inherited {
        final List<String> steps = new ArrayList<>();

        @Nested
        @TestInstance(TestInstance.Lifecycle.PER_CLASS)
        final class Inner {
            Inner(TestInfo test) {
                steps.add("new " + test.getDisplayName());
            }

            @EtcdWorlds(seed = 1, set = CALM)
            void test(World world) {
                world.atEnd(me -> steps.add("atEnd"));
            }

            @AfterAll
            void afterInner() {
                steps.add("inner afterAll");
            }
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static final class Lifecycle extends Inherited {
        @BeforeAll
        void beforeAll() {
            steps.add("beforeAll");
        }

        @BeforeEach
        void beforeEach(TestInfo test) {
            steps.add("before " + test.getDisplayName());
        }

        @AfterAll
        void afterAll() {
            System.out.println(steps);
        }
    }

    @ParameterizedClass
    @ValueSource(ints = 3)
    static final class ByField {
        @Parameter
        int workers;

        @EtcdWorlds(seed = 1, set = CALM)
        void hasAParameterField(World world) {
            assertThat(workers).isNotNegative();
        }
    }
}
