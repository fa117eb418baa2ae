package dev.akkad.embed.junit;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.embed.AkkadMember;
import dev.akkad.embed.internal.FailureLog;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A cluster for JUnit 5. In a static field marked {@code @RegisterExtension} it lives as long as the class; in an
 * instance field, as long as one test. A test that fails prints the members' last 50 log lines.
 *
 * <p>Tests written for jetcd-test use {@link dev.akkad.embed.jetcd.EtcdClusterExtension} instead.
 */
public final class AkkadExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterAllCallback,
                AfterEachCallback,
                ParameterResolver,
                TestWatcher {
    private static final ExtensionContext.Namespace ANNOTATED = ExtensionContext.Namespace.create(AkkadExtension.class);
    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    /**
     * Null in the instance that JUnit makes for {@link AkkadTest}: each annotated class gets an extension of its own.
     */
    private final AkkadCluster.@Nullable Builder builder;

    private final boolean resetsBeforeEach;

    /** The classes and tests that have begun and not ended. A static field of a base class serves many. */
    private final Set<String> users = new HashSet<>();

    /** Kept after it is closed, for its log. */
    private @Nullable AkkadCluster cluster;

    private boolean isClosed;

    AkkadExtension() {
        this(null, false);
    }

    private AkkadExtension(AkkadCluster.@Nullable Builder builder, boolean resetsBeforeEach) {
        this.builder = builder;
        this.resetsBeforeEach = resetsBeforeEach;
    }

    /** One member, in memory. */
    public static AkkadExtension create() {
        return of(AkkadCluster.builder());
    }

    /** A cluster with these settings. */
    public static AkkadExtension of(AkkadCluster.Builder builder) {
        return new AkkadExtension(Objects.requireNonNull(builder), false);
    }

    private static AkkadExtension from(AkkadTest test) {
        return new AkkadExtension(
                AkkadCluster.builder()
                        .withNodes(test.members())
                        .withAdditionalArgs(test.flags())
                        .withPorts(test.ports()),
                test.reset());
    }

    /** Starts the cluster if JUnit has not done so yet, as when a static initializer asks for its address. */
    public synchronized AkkadCluster cluster() {
        if (cluster == null || isClosed) {
            cluster = Objects.requireNonNull(builder).start();
            isClosed = false;
        }
        return cluster;
    }

    /** See {@link AkkadCluster#clientEndpoints}. */
    public List<URI> clientEndpoints() {
        return cluster().clientEndpoints();
    }

    /** See {@link AkkadCluster#connectString}. */
    public String connectString() {
        return cluster().connectString();
    }

    /** Kills all members, waits, and returns when they serve again, with their data and on their ports. */
    public void restart(long delay, TimeUnit unit) {
        AkkadCluster running = cluster();
        running.members().forEach(AkkadMember::kill);
        try {
            unit.sleep(delay);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.heal();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        inCharge(context).begin(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        AkkadExtension extension = inCharge(context);
        extension.begin(context);
        if (extension.resetsBeforeEach) {
            requireSequential(context);
            extension.cluster().reset();
        }
    }

    private static void requireSequential(ExtensionContext context) {
        if (context.getExecutionMode() == ExecutionMode.CONCURRENT
                && context.getConfigurationParameter(PARALLEL)
                        .map(Boolean::parseBoolean)
                        .orElse(false)) {
            throw new ExtensionConfigurationException(
                    "@AkkadTest(reset = true) would remove the data of concurrent tests: add @Execution(SAME_THREAD)");
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        inCharge(context).end(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        inCharge(context).end(context);
    }

    private AkkadExtension inCharge(ExtensionContext context) {
        if (builder != null) {
            return this;
        }
        ExtensionContext scope = context;
        // Up to the nearest annotated class: a nested class without the annotation shares the cluster of the outer one.
        while (annotation(scope).isEmpty()
                && scope.getParent().flatMap(ExtensionContext::getTestClass).isPresent()) {
            scope = scope.getParent().orElseThrow();
        }
        Optional<AkkadTest> test = annotation(scope);
        return scope.getStore(ANNOTATED)
                .getOrComputeIfAbsent(
                        scope.getUniqueId(),
                        absent -> test.map(AkkadExtension::from).orElseGet(AkkadExtension::create),
                        AkkadExtension.class);
    }

    private static Optional<AkkadTest> annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), AkkadTest.class);
    }

    private synchronized void begin(ExtensionContext context) {
        users.add(context.getUniqueId());
        cluster();
    }

    private synchronized void end(ExtensionContext context) {
        if (users.remove(context.getUniqueId()) && users.isEmpty() && cluster != null) {
            isClosed = true;
            cluster.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == AkkadCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return inCharge(context).cluster();
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        inCharge(context).printLog(context.getDisplayName());
    }

    private synchronized void printLog(String test) {
        if (cluster != null) {
            FailureLog.print(test, cluster.log());
        }
    }
}
