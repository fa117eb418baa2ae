package dev.akkad.member.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.member.join.JoinAnswer;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.link.Greeting;
import dev.akkad.member.remote.ClusterInfo;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The client of {@link PeerPages}. */
final class HttpProbe implements Probe {
    private static final long ANSWER_SECONDS_MAX = 5;

    private final PortContext port;
    private final LongSupplier ownUptimeNanos;

    HttpProbe(PortContext port, LongSupplier ownUptimeNanos) {
        this.port = port;
        this.ownUptimeNanos = ownUptimeNanos;
    }

    @Override
    public Optional<Responder> responder(List<String> peerUrls) {
        return limited(ask(peerUrls, get(PeerPages.VERSION), this::responderOf)).join();
    }

    /** The own uptime is read after the responder's, so a process is never older than itself. */
    private Responder responderOf(FullHttpResponse response) {
        return new Responder(
                new Greeting(id(response, PeerPages.CLUSTER_ID), id(response, PeerPages.MEMBER_ID)),
                Long.parseLong(response.headers().get(PeerPages.UPTIME)) > ownUptimeNanos.getAsLong());
    }

    @Override
    public List<ClusterInfo.Answer> rosters(List<List<String>> peerUrlsOfEach) {
        var answers =
                peerUrlsOfEach.stream().map(urls -> limited(askMembers(urls))).toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    CompletableFuture<ClusterInfo.Answer> askMembers(List<String> peerUrls) {
        return ask(
                peerUrls,
                get(PeerPages.MEMBERS),
                response -> new ClusterInfo.Answer(
                        id(response, PeerPages.CLUSTER_ID),
                        MembersJson.decode(response.content().toString(UTF_8))));
    }

    SortedMap<String, JoinAnswer> askToJoin(JoinRequest request, Map<String, List<String>> peers) {
        HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.PUT, JoinJson.PATH);
        head.headers().set(JoinJson.HEADER, JoinJson.encode(request));
        Map<String, CompletableFuture<Optional<JoinAnswer>>> pending = new HashMap<>();
        peers.forEach((name, urls) -> pending.put(
                name,
                limited(ask(
                        urls,
                        head,
                        response -> JoinJson.answer(response.content().toString(UTF_8))))));
        SortedMap<String, JoinAnswer> answers = new TreeMap<>();
        pending.forEach((name, answer) -> answer.join().ifPresent(given -> answers.put(name, given)));
        return answers;
    }

    private static HttpRequest get(String path) {
        return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
    }

    private <T> CompletableFuture<T> ask(List<String> peerUrls, HttpRequest head, PageQuery.Parser<T> parser) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        for (String url : port.settings().urlsToDial(peerUrls)) {
            PeerPort.unlessClosed(port.loop(), new PageQuery<>(port, url, head, parser, answer)::ask);
        }
        return answer;
    }

    private static <T> CompletableFuture<Optional<T>> limited(CompletableFuture<T> answer) {
        return answer.orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .handle((value, late) -> Optional.ofNullable(value));
    }

    private static long id(FullHttpResponse response, String header) {
        return Long.parseUnsignedLong(response.headers().get(header), 16);
    }
}
