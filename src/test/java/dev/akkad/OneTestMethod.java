package dev.akkad;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs {@code Class#method} without Maven, for {@code src/test/tools/holes}. Only the counts go to standard output. */
public final class OneTestMethod {
    private OneTestMethod() {}

    public static void main(String[] arguments) throws ClassNotFoundException {
        PrintStream counts = System.out;
        System.setOut(System.err);
        String[] names = arguments[0].split("#", 2);
        String source = TestSources.find(names[0]).orElseThrow().toString();
        Class<?> type =
                Class.forName(source.replaceAll("^src/test/java/|\\.java$", "").replace('/', '.'));
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
        Stream.of(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(names[1]))
                .forEach(method -> request.selectors(DiscoverySelectors.selectMethod(type, method)));

        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);

        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.err, true, UTF_8));
        counts.println(summary.getTestsSucceededCount() + " passed, " + summary.getTotalFailureCount() + " failed, "
                + (summary.getTestsAbortedCount() + summary.getContainersAbortedCount()) + " skipped");
        System.exit(0); // a failed test may have left threads
    }
}
