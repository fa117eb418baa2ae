package dev.akkad.member.node;

import dev.akkad.auth.User;
import dev.akkad.base.Bytes;
import dev.akkad.lineage.Lineage;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Request;
import dev.akkad.member.settings.MemberSettings;
import java.util.List;

/**
 * {@code --initial-auth}. A founder serves only once it has published itself, and proposes these entries before that.
 */
final class InitialAuth {
    /** Any number of founders may propose them, because a repetition changes nothing. */
    static final List<Request> ENTRIES = List.of(
            new AuthRequest.UserAdd(User.ROOT, Bytes.EMPTY, true),
            new AuthRequest.UserGrantRole(User.ROOT, User.ROOT),
            new AuthRequest.Enable());

    /** Of users and roles, after them. Turning authentication off raises it. */
    private static final long REVISION = 3;

    private InitialAuth() {}

    static boolean isDue(MemberSettings settings, Machine machine) {
        return settings.auth().isInitial()
                && !settings.founding().isEmpty()
                && machine.lineage().kind() == Lineage.Kind.FOUNDED
                && !machine.isPublished(settings.memberId())
                && !machine.accounts().isEnabled()
                && machine.accounts().revision() <= REVISION;
    }
}
