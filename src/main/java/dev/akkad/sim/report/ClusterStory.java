package dev.akkad.sim.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes a trace on, and keeps what happened to the cluster as sentences, for the report of a failure. */
public final class ClusterStory implements Trace {
    /**
     * @param untilNanos when its effect is planned to end
     * @param isFault false for what follows from faults, such as a new leader
     */
    public record Incident(long nanos, long untilNanos, String text, boolean isFault) {}

    private final Trace next;
    private final List<Incident> incidents = new ArrayList<>();
    private Findings.@Nullable Place failure;

    public ClusterStory(Trace next) {
        this.next = next;
    }

    @Override
    public void tell(long nanos, String what, String who, Supplier<String> text) {
        next.tell(nanos, what, who, text);
        switch (what) {
            case "start" -> add(nanos, who + " starts", false);
            case "leads" -> add(nanos, who + " is the leader in " + text.get(), false);
            case "loss" -> incidents.add(new Incident(nanos, Long.MAX_VALUE, text.get(), true));
            case "healed" -> heal(nanos);
            case "crash" -> add(nanos, who + " crashes", true);
            case "ends" -> add(nanos, who + " exits: " + text.get(), true);
            case "kill", "struck" ->
                add(
                        nanos,
                        "the actor " + text.get().toLowerCase(Locale.ROOT).replace('_', '-') + " of " + who
                                + " is killed",
                        true);
            case "change" -> add(nanos, who + " is asked to change the membership: " + text.get(), true);
            case "note" -> add(nanos, (who.isEmpty() ? "" : who + ": ") + text.get(), false);
            default -> {}
        }
    }

    /** The random loss of messages goes on. */
    private void heal(long nanos) {
        incidents.replaceAll(each -> each.untilNanos() > nanos && each.untilNanos() != Long.MAX_VALUE
                ? new Incident(each.nanos(), nanos, each.text(), each.isFault())
                : each);
        add(nanos, "the faults that still last are healed early", false);
    }

    private void add(long nanos, String text, boolean isFault) {
        incidents.add(new Incident(nanos, nanos, text, isFault));
    }

    @Override
    public boolean showsRaft() {
        return next.showsRaft();
    }

    @Override
    public void show(long nanos, String what, String who, Map<String, Object> fields) {
        next.show(nanos, what, who, fields);
        if (what.equals("effect") && fields.get("until") instanceof Long until) {
            incidents.add(new Incident(nanos, until, String.valueOf(fields.get("text")), true));
        } else if (what.equals("failure")
                && fields.get("from") instanceof Long from
                && (failure == null || from < failure.nanos())) {
            failure = new Findings.Place(from, who);
        }
    }

    /** In the order of time. */
    public List<Incident> incidents() {
        return List.copyOf(incidents);
    }

    /** That of the earliest violation. */
    public Optional<Findings.Place> failure() {
        return Optional.ofNullable(failure);
    }
}
