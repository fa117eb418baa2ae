package dev.akkad.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.Occupancy;
import dev.akkad.member.client.Reply;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A member's client-visible state as a few lines of text; equal states give equal text. */
final class MemberContents {
    private static final Bytes ZERO = Bytes.wrap(new byte[1]);
    private static final KeyRange ALL_KEYS = new KeyRange(ZERO, ZERO);
    private static final long LIMIT_SECONDS = 30;

    private final Member member;
    private final StringBuilder text = new StringBuilder();

    private MemberContents(Member member) {
        this.member = member;
    }

    static String of(Member member) throws Exception {
        MemberContents contents = new MemberContents(member);
        contents.keys();
        contents.hash();
        contents.leases();
        contents.accounts();
        contents.tenants();
        return contents.text.toString();
    }

    /** The digest is over a line {@code key|value|create|mod|version|lease} for each key, bytes in base64. */
    private void keys() throws Exception {
        Response.Range range =
                (Response.Range) ask(new Request.Range(ALL_KEYS, 0, false, Request.RangeOptions.DEFAULT));
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        range.kvs().forEach(kv -> digest.update(line(kv).getBytes(UTF_8)));
        add("revision %d, %d keys", range.revision(), range.count());
        add("sha256 %s", HexFormat.of().formatHex(digest.digest()));
    }

    private static String line(KeyValue kv) {
        return "%s|%s|%d|%d|%d|%d%n"
                .formatted(
                        base64(kv.key()),
                        base64(kv.value()),
                        kv.createRevision(),
                        kv.modRevision(),
                        kv.version(),
                        kv.lease());
    }

    private void hash() throws Exception {
        Response.HashKv hash = (Response.HashKv) answer(reply -> member.hashKv(0, reply));
        add(
                "hashkv %d at %d, compacted at %d",
                Integer.toUnsignedLong(hash.hash()), hash.hashRevision(), hash.compactRevision());
    }

    private void leases() throws Exception {
        Response.LeaseLeases leases = (Response.LeaseLeases) answer(member::leases);
        for (long id : leases.ids().stream().sorted().toList()) { // they come in the order of their expiry
            Response.LeaseTimeToLive lease =
                    (Response.LeaseTimeToLive) answer(reply -> member.timeToLive(id, true, reply));
            add(
                    "lease %x of %d s on %s",
                    id,
                    lease.grantedTtlSeconds(),
                    lease.keys().stream().map(Bytes::utf8).toList());
        }
    }

    private void accounts() throws Exception {
        add("authentication %s", ((Response.AuthStatus) ask(new AuthRequest.Status())).enabled() ? "on" : "off");
        for (String user : ((Response.Names) ask(new AuthRequest.UserList())).names()) {
            add("user %s %s", user, ((Response.Names) ask(new AuthRequest.UserGet(user))).names());
        }
        for (String role : ((Response.Names) ask(new AuthRequest.RoleList())).names()) {
            add("role %s", role);
            for (Permission permission : ((Response.Permissions) ask(new AuthRequest.RoleGet(role))).permissions()) {
                add(
                        "  %s [%s, %s)",
                        permission.type(),
                        permission.key().utf8(),
                        permission.end().utf8());
            }
        }
    }

    private void tenants() {
        Occupancy occupancy = member.diagnosis().occupancy("").orElseThrow();
        for (TenantUsage usage : occupancy.tenants()) {
            Tenant tenant = usage.tenant();
            add("tenant %s at %s, with %s", tenant.name(), tenant.prefix().utf8(), tenant.limits());
            add("  uses %s, owns a user: %s, a role: %s", usage.used(), tenant.hasUser(), tenant.hasRole());
        }
        occupancy.browser().leases().largestOwners(Integer.MAX_VALUE).stream()
                .filter(owner -> !owner.name().isEmpty())
                .forEach(owner -> add("owner %s of %d leases", owner.name(), owner.leases()));
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is in a library that tests do not have
    private void add(String format, Object... arguments) {
        text.append(format.formatted(arguments)).append('\n');
    }

    private Response ask(Request request) throws Exception {
        return answer(reply -> member.submit(request, reply));
    }

    private static Response answer(Consumer<Reply<Outcome>> call) throws Exception {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        call.accept(answer::complete);
        if (answer.get(LIMIT_SECONDS, TimeUnit.SECONDS) instanceof Outcome.Done done) {
            return done.response();
        }
        throw new AssertionError("refused: " + answer.join());
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.unsafeArray());
    }
}
