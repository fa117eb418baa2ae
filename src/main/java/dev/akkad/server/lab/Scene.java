package dev.akkad.server.lab;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.EnumNames;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.health.meter.RaftMeters;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.raft.WitnessState;
import java.util.concurrent.TimeUnit;

/** What the playground draws of one member, as JSON; {@code model.d.ts} has the types. It holds no key or value. */
final class Scene {
    private Scene() {}

    static String json(Lab lab, Inspection inspection) {
        Member member = inspection.member();
        MemberStatus status = member.status();
        LogTail tail = inspection.tail();
        ObjectNode scene = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "role",
                        tail.roleText(status.learner() || inspection.witness().absent() == status.memberId()))
                .put("term", status.raft().term())
                .put("commit", status.raft().committed())
                .put("last", tail.lastIndex())
                .putPOJO("terms", tail.lastTerms())
                .put(
                        "electionTimeout",
                        inspection.settings().timing().electionTimeout().toMillis())
                .putPOJO("actors", member.meters().actors().snapshot())
                .set("links", LabState.links(lab));
        long due = member.meters().raft().electionDueNanos.get();
        if (due != RaftMeters.NO_ELECTION) {
            scene.put(
                    "electionIn",
                    TimeUnit.NANOSECONDS.toMillis(due - inspection.clock().monotonicNanos()));
        }
        if (member.startup().isWhole()) {
            scene.putObject("auth")
                    .put("applied", status.raft().applied())
                    .put("isEnabled", member.isAuthEnabled())
                    .put("revision", inspection.authRevision());
        }
        member.pair().ifPresent(pair -> writePair(pair, inspection, scene));
        ArrayNode messages = scene.putArray("messages");
        for (SentMessages.Sent sent : lab.sent().recent(status.leaderId() == status.memberId())) {
            messages.addObject()
                    .put("number", sent.number())
                    .put("age", sent.ageMillis())
                    .put("to", LabState.name(lab, sent.to()))
                    .put("kind", sent.kind());
        }
        return scene + "\n";
    }

    private static void writePair(PairStatus status, Inspection inspection, ObjectNode scene) {
        WitnessState witness = inspection.witness();
        ObjectNode pair = scene.putObject("pair")
                .put("state", EnumNames.of(status.state()))
                .put("changeIndex", witness.changeIndex());
        boolean hasLost =
                status instanceof PairStatus.Waiting waiting && waiting.obstacle() == PairStatus.Obstacle.CLAIM_LOST;
        if (hasLost || witness.absent() == inspection.settings().memberId()) {
            pair.put("claim", "lost");
        } else if (witness.lastChange() == WitnessState.Change.TAKEOVER) {
            pair.put("claim", "won");
        }
    }
}
