package dev.akkad.tools.daemon;

import dev.akkad.api.metrics.MetricFamilies;
import dev.akkad.base.LogThrottle;
import dev.akkad.base.input.FileText;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Work that is repeated until it succeeds: logs and counts its failures, and backs off. */
public final class Task {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Pattern REFUSAL =
            Pattern.compile("authentication failed|permission denied|user name is empty");

    @FunctionalInterface
    public interface Step {
        void run() throws IOException, RpcException, Failure, InterruptedException;
    }

    private final String name;
    private final Duration pauseMax;
    private final long attemptsMax;
    private final Workspace workspace;
    private final AtomicLong failures = new AtomicLong();
    private final LogThrottle reasons = LogThrottle.perMinute(1);
    private boolean hasSucceeded;
    private long failuresInARow;
    private Deadline retry = Deadline.after(Duration.ZERO);

    public Task(String name, Duration pauseMax, long attemptsMax, Workspace workspace) {
        this.name = name;
        this.pauseMax = pauseMax;
        this.attemptsMax = attemptsMax;
        this.workspace = workspace;
    }

    /** Runs the step, unless the pause after a failure still lasts; returns whether it succeeded. */
    public boolean attempt(Step step) throws Failure, InterruptedException {
        if (!retry.isOver()) {
            return false;
        }
        try {
            step.run();
            succeeded();
            return true;
        } catch (IOException | UncheckedIOException | RpcException e) {
            failed(e);
            return false;
        }
    }

    public void complete(Step step) throws Failure, InterruptedException {
        while (!attempt(step)) {
            awaitRetry();
        }
    }

    /** @throws Failure if that was the last attempt, or the cluster has refused the user from the start */
    public void failed(Exception e) throws Failure {
        String text = e instanceof RpcException call ? describe(call) : FileText.of(e);
        if (!hasSucceeded && e instanceof RpcException && REFUSAL.matcher(text).find()) {
            throw Failure.error(text)
                    .withHint("akkadctl: this command needs the root role")
                    .withCause(e);
        }
        if (failures.incrementAndGet() >= attemptsMax) {
            throw Failure.error(name + " failed: " + text);
        }
        if (reasons.admits(text, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
            workspace.log(name + " failed, retrying: " + text);
        }
        retry = Deadline.after(FIRST_PAUSE.multipliedBy(1L << Math.min(failuresInARow++, 20)))
                .within(pauseMax);
    }

    public static String describe(RpcException e) {
        return (e.cluster().isEmpty() ? "" : "the " + e.cluster() + ": ") + FileText.of(e) + detail(e);
    }

    private static String detail(RpcException e) {
        if (!e.tried().isEmpty()) {
            return ": " + e.tried();
        }
        return e.code() == GrpcCode.DEADLINE_EXCEEDED ? ": the member is slow, or has no majority" : "";
    }

    public void succeeded() {
        if (failuresInARow > 0) {
            workspace.log(name + " works again");
        }
        hasSucceeded = true;
        failuresInARow = 0;
        reasons.reset();
    }

    public void awaitRetry() throws InterruptedException {
        retry.await();
    }

    public String name() {
        return name;
    }

    /** Adds this task's series to the counter {@code metric}. Any thread may call it. */
    public void reportFailures(MetricFamilies page, String metric) {
        page.counter(metric, "Failed attempts.", failures.get(), "task", name);
    }
}
