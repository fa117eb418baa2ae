package dev.akkad.member.peer.port;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.remote.Roster;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The client of {@link PeerPages}. */
record HttpProbe(PortContext port, LongSupplier ownUptimeNanos) implements Probe {

    private static final Executor ON_LOOP = Runnable::run;

    @Override
    public Optional<Responder> responder(List<String> peerUrls) {
        return limited(ask(peerUrls, get(PeerPages.VERSION), (headers, body) -> responderOf(headers), ON_LOOP))
                .join();
    }

    /** The own uptime is read after the responder's, so a process is never older than itself. */
    private Responder responderOf(HttpHeaders headers) {
        return new Responder(
                new Greeting(id(headers, PeerPages.CLUSTER_ID), id(headers, PeerPages.MEMBER_ID)),
                Long.parseLong(headers.get(PeerPages.UPTIME)) > ownUptimeNanos.getAsLong());
    }

    @Override
    public List<Roster> rosters(List<List<String>> peerUrlsOfEach) {
        var answers =
                peerUrlsOfEach.stream().map(urls -> limited(askMembers(urls))).toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    CompletableFuture<Roster> askMembers(List<String> peerUrls) {
        return ask(
                peerUrls,
                get(PeerPages.MEMBERS),
                (headers, body) -> new Roster(id(headers, PeerPages.CLUSTER_ID), MembersJson.decode(body)),
                port.handshakes());
    }

    CompletableFuture<List<Sighting>> sight(List<List<String>> peerUrlsOfEach) {
        var answers = peerUrlsOfEach.stream()
                .map(urls -> limited(ask(
                        urls,
                        get(PeerPages.MEMBERS),
                        (headers, body) -> sighting(String.join(",", urls), headers, MembersJson.decode(body)),
                        port.handshakes())))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .toList());
    }

    /** A member that does not say what it does may serve. */
    private static Sighting sighting(String urls, HttpHeaders headers, List<MemberRecord> members) {
        if (!headers.contains(PeerPages.ACTIVITY)) {
            return Sighting.serving(urls);
        }
        long memberId = id(headers, PeerPages.MEMBER_ID);
        Collection<Long> voters = MemberRecord.voters(members);
        return new Sighting(
                members.stream()
                        .filter(member -> member.id() == memberId)
                        .map(MemberRecord::name)
                        .filter(own -> !own.isEmpty())
                        .findAny()
                        .orElse(urls),
                id(headers, PeerPages.CLUSTER_ID),
                memberId,
                Lineage.of(id(headers, PeerPages.HISTORY), id(headers, PeerPages.SNAPSHOT)),
                voters.contains(memberId) ? voters.size() : 0,
                Sighting.Activity.valueOf(headers.get(PeerPages.ACTIVITY)));
    }

    /** Encodes off the loop, because the first request loads Jackson. */
    void askToJoin(JoinRequest request, Consumer<Optional<JoinAnswer>> reply) {
        CompletableFuture<Optional<JoinAnswer>> answer;
        try {
            answer = CompletableFuture.supplyAsync(() -> JoinJson.encode(request), port.lookups())
                    .thenCompose(encoded -> {
                        HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.PUT, JoinJson.PATH);
                        head.headers().set(JoinJson.HEADER, encoded);
                        return limited(ask(request.to(), head, (headers, body) -> JoinJson.answer(body), ON_LOOP));
                    });
        } catch (RejectedExecutionException e) {
            answer = CompletableFuture.completedFuture(Optional.empty());
        }
        var unused = answer.exceptionally(failure -> Optional.empty()).thenAccept(reply);
    }

    private static HttpRequest get(String path) {
        return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
    }

    private <T> CompletableFuture<T> ask(
            List<String> peerUrls, HttpRequest head, PageQuery.Parser<T> parser, Executor parsing) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        for (String url : port.settings().urlsToDial(peerUrls)) {
            PeerPort.unlessClosed(port.loop(), new PageQuery<>(port, url, head, parser, parsing, answer)::ask);
        }
        return answer;
    }

    private static <T> CompletableFuture<Optional<T>> limited(CompletableFuture<T> answer) {
        return answer.orTimeout(JoinTransport.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .handle((value, late) -> Optional.ofNullable(value));
    }

    private static long id(HttpHeaders headers, String header) {
        return Long.parseUnsignedLong(headers.get(header), 16);
    }
}
