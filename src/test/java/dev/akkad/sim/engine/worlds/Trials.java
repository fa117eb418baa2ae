package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.sim.World;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs tests, and prints each failure and each reason to skip after its method. */
public final class Trials implements TestExecutionListener {
    private Trials() {}

    /**
     * @param steps each a system property {@code NAME=VALUE}, or what to run: {@code CLASS}, {@code CLASS#METHOD}, or
     *     {@code CLASS#METHOD#N} for its Nth test alone, as a build tool reruns it
     */
    public static void main(String[] steps) {
        for (String step : steps) {
            String[] property = step.split("=", 2);
            if (property.length == 2) {
                System.setProperty(property[0], property[1]);
            } else {
                LauncherFactory.create()
                        .execute(
                                LauncherDiscoveryRequestBuilder.request()
                                        .selectors(select(step.split("#", -1)))
                                        .build(),
                                new Trials());
            }
        }
    }

    private static DiscoverySelector select(String[] parts) {
        if (parts.length == 1) {
            return DiscoverySelectors.selectClass(parts[0]);
        }
        DiscoverySelector method = DiscoverySelectors.selectMethod(parts[0], parts[1], World.class.getName());
        return parts.length == 2 ? method : DiscoverySelectors.selectIteration(method, Integer.parseInt(parts[2]) - 1);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        System.out.println("SKIPPED " + method(test) + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable()
                .ifPresent(failure -> System.out.println(result.getStatus() + " " + method(test) + ": " + failure));
    }

    private static String method(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource source ? source.getMethodName() : "";
    }
}
