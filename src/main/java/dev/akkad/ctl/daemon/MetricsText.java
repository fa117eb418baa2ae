package dev.akkad.ctl.daemon;

import java.util.List;

/** A page in Prometheus' text format. */
public final class MetricsText {
    private final String prefix;
    private final StringBuilder text = new StringBuilder();

    public MetricsText(String prefix) {
        this.prefix = prefix;
    }

    public MetricsText gauge(String name, String help, Number value) {
        describe(name, help, "gauge");
        text.append(prefix + name + " " + value + "\n");
        return this;
    }

    public MetricsText failures(List<Task> tasks) {
        describe("failures_total", "Failed attempts.", "counter");
        tasks.forEach(
                task -> text.append(prefix + "failures_total{task=\"" + task.name() + "\"} " + task.failures() + "\n"));
        return this;
    }

    private void describe(String name, String help, String type) {
        text.append("# HELP " + prefix + name + " " + help + "\n# TYPE " + prefix + name + " " + type + "\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
