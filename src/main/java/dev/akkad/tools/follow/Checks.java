package dev.akkad.tools.follow;

import dev.akkad.base.EnumNames;
import dev.akkad.base.input.FileText;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the checks of {@code follow --check} and of a cut-over. None changes either cluster. */
final class Checks implements AutoCloseable {
    private static final String LINE = "%-8s %s";
    private static final String INDENT = " ".repeat(9);

    private final Context context;
    private final Set<Check> ignored;
    private final Roster source;
    private final Roster target;
    private final List<Roster.Node> measured;

    Checks(Context context) throws RpcException, Failure, InterruptedException {
        this.context = context;
        this.ignored = Check.ignoredBy(context.flags());
        this.source = Roster.of(context.source());
        this.target = Roster.of(context.target());
        this.measured = source.nodes().stream()
                .filter(node -> node.metrics().isPresent())
                .toList();
    }

    Roster source() {
        return source;
    }

    Roster target() {
        return target;
    }

    /** {@code follow --check} */
    static void report(Context context) throws RpcException, Failure, InterruptedException {
        try (Checks checks = new Checks(context)) {
            checks.run(EnumSet.allOf(Check.class), context::print, true);
            context.print("Nothing stands in the way of a cut-over.");
        }
    }

    void require(Set<Check> checks) throws Failure, InterruptedException {
        run(checks, context.workspace()::log, false);
    }

    private void run(Set<Check> checks, Consumer<String> out, boolean isReport) throws Failure, InterruptedException {
        Set<Check> failed = EnumSet.noneOf(Check.class);
        boolean isFatal = false;
        for (Check check : checks) {
            List<Risk> risks = risks(check);
            if (risks.isEmpty() && isReport) {
                out.accept(LINE.formatted("ok", EnumNames.of(check)));
            }
            for (Risk risk : risks) {
                boolean isIgnored = risk.severity() == Risk.Severity.FAILED && ignored.contains(check);
                boolean fails = risk.severity() != Risk.Severity.WARNING && !isIgnored;
                String verdict = fails ? "FAILED" : isIgnored ? "ignored" : "warning";
                out.accept(LINE.formatted(verdict, EnumNames.of(check) + ": " + risk.text()));
                risk.remedy().lines().forEach(line -> out.accept(INDENT + line));
                if (fails) {
                    failed.add(check);
                }
                isFatal |= risk.severity() == Risk.Severity.FATAL;
            }
        }
        if (!failed.isEmpty()) {
            throw new Failure(
                            isReport ? Failure.CLUSTER_WARNING : Failure.ERROR,
                            "a cut-over would go wrong: " + Check.names(failed, ", "))
                    .withHint(isFatal ? "" : override(failed, isReport ? "--check" : "--cut-over"));
        }
    }

    private String override(Set<Check> failed, String action) {
        Set<Check> all = EnumSet.copyOf(failed);
        all.addAll(ignored);
        List<String> flags = new ArrayList<>(List.of(action, "--ignore-check=" + Check.names(all, ",")));
        Stream.of("no-wait", "max-lag", "hold-timeout", "work-dir")
                .filter(context.flags()::isGiven)
                .forEach(flag -> flags.add("--" + flag + "=" + context.flags().text(flag)));
        return "akkadctl: mend that, or accept the consequences with:"
                + context.advice().follow(flags.toArray(String[]::new));
    }

    private List<Risk> risks(Check check) throws InterruptedException {
        return risks(check, true);
    }

    private List<Risk> risks(Check check, boolean isFirstTry) throws InterruptedException {
        try {
            return switch (check) {
                case ENDPOINTS -> endpoints();
                case STATE -> state();
                case DATA -> data();
                case FENCE -> SessionChecks.fence(source);
                case FRONTS -> new FrontChecks(source, target).upstreams();
                case CERTIFICATES -> new FrontChecks(source, target).certificates();
                case CLIENTS -> new ClientChecks(source, target).direct();
                case DISCOVERY -> new FrontChecks(source, target).discovery();
                case MAX_TXN_OPS -> new LimitChecks(source, target).operations();
                case MAX_REQUEST_BYTES -> new LimitChecks(source, target).requestBytes();
                case QUOTA -> new LimitChecks(source, target).quota();
                case COMPACTION -> new LimitChecks(source, target).compaction();
                case LEASES -> SessionChecks.leases(context.source());
                case USERS -> SessionChecks.users(source, target);
                case TOKENS -> SessionChecks.tokens(context, target);
            };
        } catch (RpcException e) {
            // A call that began just before the replicator enabled authentication on the target counts as anonymous.
            // And the source may compact the revision that the target had when the check began.
            return isFirstTry && (e.isStaleToken() || e.isCompacted())
                    ? risks(check, false)
                    : List.of(Risk.failure("cannot be checked: " + Task.describe(e), ""));
        } catch (IOException e) {
            return List.of(Risk.failure("cannot be checked: " + FileText.of(e), ""));
        } catch (Refusal e) {
            return List.of(fatal(Context.failure(e)));
        } catch (Failure e) {
            return List.of(fatal(e));
        }
    }

    private Risk fatal(Failure failure) throws InterruptedException {
        String hint = context.advice().complete(failure, context).hint().replaceFirst("^akkadctl: ", "");
        return Risk.fatal(
                failure.text(), hint.isEmpty() ? "" : Character.toUpperCase(hint.charAt(0)) + hint.substring(1));
    }

    private List<Risk> endpoints() throws RpcException, Failure, InterruptedException {
        List<Risk> risks = new ArrayList<>(new FrontChecks(source, target).endpoints());
        for (Roster side : List.of(source, target)) {
            // A fence of etcd is in its log, and so holds for members that are down. Fronts must be seen to close.
            boolean needsAll = side.equals(target) || side.cluster().hasStandbyState();
            for (Member member : side.missing()) {
                risks.add(new Risk(
                        needsAll ? Risk.Severity.FATAL : Risk.Severity.WARNING,
                        "member " + member.getName() + " of the "
                                + side.cluster().role() + " does not answer",
                        "Start it, list its client URL, or remove it from the cluster."));
            }
            for (Address address : side.cluster().requireOneCluster()) {
                risks.add(new Risk(
                        needsAll ? Risk.Severity.FAILED : Risk.Severity.WARNING,
                        "nobody answers at " + address.text() + ", an endpoint of the "
                                + side.cluster().role(),
                        "If it belongs to another cluster, that one's clients would be left behind."));
            }
        }
        return risks;
    }

    private List<Risk> state() throws RpcException, Refusal, InterruptedException {
        var unused = context.protocol().attempt(StandbyCalls.newStateId());
        return List.of();
    }

    /** A cut-over catches up first, and then compares every member. */
    private List<Risk> data() throws RpcException, IOException, Failure, InterruptedException {
        long revision = Continuation.check(context.source(), context.target());
        Source member = context.source().currentMember();
        // For the compact revision by number, a member returns the hash from before that compaction.
        HashKVResponse hash = member.hash(member.position().revision() == revision ? 0 : revision);
        if (hash.getHashRevision() == revision && Hashes.compare(hash, context.target())) {
            return List.of();
        }
        Hashes.requireSameCompactions(context.source(), context.target());
        return List.of(Risk.warning(
                "the hashes cannot be compared at the moment", "A cut-over catches up, and compares them."));
    }

    /** While clients wait. */
    void requireNoClients() throws IOException, Failure, InterruptedException {
        if (!ignored.contains(Check.CLIENTS)) {
            Optional<Risk> risk = ClientChecks.remaining(
                    measured, context.flags().duration("hold-timeout").dividedBy(2));
            if (risk.isPresent()) {
                throw Failure.error(risk.get().text() + ". " + risk.get().remedy())
                        .withHint(override(EnumSet.of(Check.CLIENTS), "--cut-over"));
            }
        }
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
