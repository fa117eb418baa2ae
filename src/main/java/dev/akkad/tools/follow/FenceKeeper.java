package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Watches the fenced etcd after a cut-over. It raises the fence again when somebody disarms it, and reports what was
 * changed there, because the target will never have that. Thread-safe.
 */
final class FenceKeeper {
    private static final String RAISED_AGAIN = "somebody disarmed the source's alarm; raised the fence again";

    private final Workspace workspace;
    private final Set<String> missed = new LinkedHashSet<>();
    private Replicator.Drained last;

    /** @param last the source's state at the decision, as far as that is known */
    FenceKeeper(Replicator.Drained last, Workspace workspace) {
        this.last = last;
        this.workspace = workspace;
    }

    /** For a command that has not seen the decision. The target's users have only changed further since. */
    static FenceKeeper afterEarlierCommand(Context context)
            throws RpcException, Refusal, Failure, InterruptedException {
        if (context.protocol().fence(false)) {
            context.workspace().log(RAISED_AGAIN);
        }
        AuthStatusResponse source = context.source().auth();
        AuthStatusResponse target = context.target().auth();
        return new FenceKeeper(
                new Replicator.Drained(
                        context.source().revision(),
                        source.getAuthRevision() > target.getAuthRevision() ? target : source),
                context.workspace());
    }

    synchronized void check(Cluster source, Cluster target) throws RpcException, Failure, InterruptedException {
        try {
            if (Context.protocol(source, target).fence(true)) {
                workspace.log(RAISED_AGAIN);
            }
        } catch (Refusal e) {
            throw Context.failure(e);
        }
        Replicator.Drained now = new Replicator.Drained(source.revision(), source.auth());
        if (now.revision() != last.revision()) {
            // In etcd 3.5 a NOSPACE alarm displaces the fence, although that is still listed.
            report(
                    "writes",
                    "the source took writes after revision %d, which the target lacks: stop the source at once"
                            .formatted(last.revision()));
        }
        if (!now.auth().equals(last.auth())) {
            report(
                    "changes of users or roles",
                    "users or roles were changed at the fenced source: repeat that at the target");
        }
        last = now;
    }

    private void report(String what, String line) {
        missed.add(what);
        workspace.log(line);
    }

    synchronized void requireNothingMissed() throws Failure {
        if (!missed.isEmpty()) {
            throw Failure.error("the target serves, but lacks " + String.join(" and ", missed)
                            + " that the source took after the cut-over")
                    .withHint("akkadctl: keep the source's data directories, and repeat those changes at the target");
        }
    }
}
