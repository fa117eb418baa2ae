package dev.akkad.tools.kubernetes;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/** {@code akkadctl kubernetes await}. Helm does not wait for a StatefulSet under {@code OnDelete}, but for this. */
public final class Rollout {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private Rollout() {}

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(1, "kubernetes await expects one argument: the checksum of the rollout");
        Release release = Release.ofThisPod();
        PodLog log = new PodLog(session.io());
        while (true) {
            try {
                if (release.statefulSets().isRolledOut(session.word(0))) {
                    return;
                }
                log.say("waiting: " + release.read().state().status());
            } catch (IOException | UncheckedIOException e) {
                log.say("will try again: " + FileText.of(e));
            }
            Deadline.after(PAUSE).await();
        }
    }
}
