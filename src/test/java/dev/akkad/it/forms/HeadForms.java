package dev.akkad.it.forms;

import static dev.akkad.it.forms.Accepted.BOTH;
import static dev.akkad.it.forms.Accepted.HARMLESS;
import static dev.akkad.it.forms.Accepted.NEITHER;
import static dev.akkad.it.forms.Accepted.onlyByEtcd;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Requests that are served with the status 200, or with a message of gRPC, if they are accepted. */
final class HeadForms {
    /** The only one in {@code --host-whitelist}. */
    static final String HOST = "localhost";

    private static final Accepted AMBIGUOUS = onlyByEtcd(Reasons.PROXY);
    private static final Accepted TOO_LONG = onlyByEtcd(Reasons.SMALL_HEAP);
    private static final String GET = "GET /version HTTP/1.1\r\n";
    private static final String NAMED = "Host: " + HOST + "\r\n";
    private static final String POST = "POST /v3/kv/range HTTP/1.1\r\n" + NAMED;
    private static final String KEY = "{\"key\":\"YQ==\"}";
    private static final String LENGTH = "Content-Length: 14\r\n";
    private static final String CHUNKED = "Transfer-Encoding: chunked\r\n";
    private static final String CHUNKS = "e\r\n" + KEY + "\r\n0\r\n\r\n";
    private static final List<String> CALL = List.of(
            ":method POST",
            ":scheme http",
            ":path /etcdserverpb.Maintenance/Status",
            ":authority " + HOST,
            "content-type application/grpc");

    private HeadForms() {}

    static List<Form<String>> ofHttp1() {
        return Stream.of(lines(), headers(), bodies()).flatMap(List::stream).toList();
    }

    private static List<Form<String>> lines() {
        return List.of(
                line(BOTH, "GET /version HTTP/1.1"),
                line(BOTH, "GET /version HTTP/1.0"),
                line(BOTH, "GET /version HTTP/1.2"),
                line(NEITHER, "GET /version HTTP/2.0"),
                line(NEITHER, "GET /version"),
                line(HARMLESS, "GET /version http/1.1"),
                line(HARMLESS, "GET  /version  HTTP/1.1"),
                line(BOTH, "GET /%76ersion HTTP/1.1"),
                line(BOTH, "GET /version?a=%zz;b=\u00e4|{} HTTP/1.1"),
                line(BOTH, "GET /health?other=%zz HTTP/1.1"),
                line(onlyByEtcd(Reasons.OTHER_CHECK), "GET /health?serializable=%zz HTTP/1.1"),
                line(BOTH, "OPTIONS * HTTP/1.1"),
                line(BOTH, "GET http://" + HOST + ":2379/version HTTP/1.1"),
                line(NEITHER, "GET http://other.test/version HTTP/1.1"),
                new Form<>(
                        "a target that overrides Host",
                        BOTH,
                        "GET http://" + HOST + "/version HTTP/1.1\r\nHost: other.test\r\n\r\n"),
                new Form<>("an empty line first", HARMLESS, "\r\n" + GET + NAMED + "\r\n"),
                new Form<>("bare line feeds", BOTH, (GET + NAMED + "\r\n").replace("\r", "")),
                longLine(5, BOTH),
                longLine(250, BOTH),
                longLine(900, TOO_LONG),
                longLine(1_100, NEITHER));
    }

    private static List<Form<String>> headers() {
        return List.of(
                header("a header of 250 KiB", BOTH, "X: " + text(250)),
                header("a header of 900 KiB", TOO_LONG, "X: " + text(900)),
                header("a header of 1,100 KiB", NEITHER, "X: " + text(1_100)),
                header("250 headers", BOTH, "X: a\r\n".repeat(248) + "X: a"),
                header("400 headers", TOO_LONG, "X: a\r\n".repeat(398) + "X: a"),
                header("10,000 headers", NEITHER, "X: a\r\n".repeat(9_999) + "X: a"),
                header("20,000 blanks after a value", TOO_LONG, "X: a" + " ".repeat(20_000)),
                header("a folded header", BOTH, "X: a\r\n\tb"),
                header("an empty value", BOTH, "X:"),
                header("UTF-8 and a tab in a value", BOTH, "X: \u00e4\tb"),
                header("a control character in a value", NEITHER, "X: a\1b"),
                header("a bare CR in a value", NEITHER, "X: a\rY: b"),
                header("odd letters in a name", BOTH, "x_1.!#$%&'*+^`|~: a"),
                header("a blank before the colon", NEITHER, "X : a"),
                header("no colon", NEITHER, "X"),
                header("a second Host", NEITHER, "Host: other.test"),
                header("an upgrade to h2c", BOTH, "Connection: Upgrade\r\nUpgrade: h2c"),
                header("an unknown expectation", HARMLESS, "Expect: more"),
                new Form<>("a blank before the first header", NEITHER, GET + " X: a\r\n" + NAMED + "\r\n"));
    }

    private static List<Form<String>> bodies() {
        return List.of(
                post("Expect: 100-continue", BOTH, "Expect: 100-Continue\r\n" + LENGTH, KEY),
                post("a length with zeros", BOTH, "Content-Length: 0014 \r\n", KEY),
                post("a length with a sign", NEITHER, "Content-Length: +14\r\n", KEY),
                post("the same length twice", BOTH, LENGTH + LENGTH, KEY),
                post("two lengths", NEITHER, LENGTH + "Content-Length: 15\r\n", KEY + " "),
                new Form<>(
                        "two lengths in HTTP/1.0",
                        NEITHER,
                        POST.replace("1.1", "1.0") + LENGTH + "Content-Length: 15\r\n\r\n" + KEY + " "),
                post("a length and chunks", AMBIGUOUS, LENGTH + CHUNKED, CHUNKS),
                new Form<>(
                        "a length and chunked in HTTP/1.0",
                        AMBIGUOUS,
                        POST.replace("1.1", "1.0") + LENGTH + CHUNKED + "\r\n" + KEY),
                post("CHUNKED", BOTH, "Transfer-Encoding: CHUNKED\r\n", CHUNKS),
                post("chunked twice", NEITHER, CHUNKED + CHUNKED, CHUNKS),
                post("gzip and chunked", NEITHER, "Transfer-Encoding: gzip, chunked\r\n", CHUNKS),
                post("an unknown encoding and a length", NEITHER, "Transfer-Encoding: other\r\n" + LENGTH, KEY),
                post("chunk extensions", BOTH, CHUNKED, CHUNKS.replace("e\r", "E;a;b=c;d=\"e f\"\r")),
                post("a chunk extension with an open quote", AMBIGUOUS, CHUNKED, CHUNKS.replace("e\r", "e;a=\"b\r")),
                post("zeros before a chunk's size", BOTH, CHUNKED, CHUNKS.replace("e\r", "00e\r")),
                post("a blank after a chunk's size", AMBIGUOUS, CHUNKED, CHUNKS.replace("e\r", "e \r")),
                post("a chunk extension of 3 KiB", BOTH, CHUNKED, CHUNKS.replace("e\r", "e;" + text(3) + "\r")),
                post("a chunk extension of 9 KiB", NEITHER, CHUNKED, CHUNKS.replace("e\r", "e;" + text(9) + "\r")),
                post("chunks with bare line feeds", NEITHER, CHUNKED, CHUNKS.replace("\r", "")),
                post("a trailer", BOTH, CHUNKED + "Trailer: X\r\n", CHUNKS.replace("0\r\n", "0\r\nX: a\r\n")),
                new Form<>("a GET with a body", BOTH, GET + NAMED + LENGTH + "\r\n" + KEY));
    }

    /** Each header as {@code name value}. */
    static List<Form<List<String>>> ofGrpc() {
        return List.of(
                call("te: trailers", BOTH, "te trailers"),
                call("te: gzip", AMBIGUOUS, "te gzip"),
                call("keep-alive", AMBIGUOUS, "keep-alive timeout=5"),
                call("connection", NEITHER, "connection close"),
                call("metadata of 250 KiB", BOTH, "x " + text(250)),
                call("metadata of 900 KiB", TOO_LONG, "x " + text(900)),
                call("5,000 headers", BOTH, Collections.nCopies(5_000, "x a").toArray(String[]::new)),
                call("a blank after a value", BOTH, "x a "),
                call("a blank before a value", AMBIGUOUS, "x  a"),
                call("UTF-8 in a value", BOTH, "x \u00e4"),
                call("a line feed in a value", NEITHER, "x a\nb"),
                call("a capital in a name", NEITHER, "X a"),
                call("a host beside the authority", BOTH, "host other.test"),
                call("a time-out of eight digits", BOTH, "grpc-timeout 99999999H"),
                callWithout(":authority", HARMLESS),
                callWithout(":scheme", BOTH),
                callWithout("content-type", BOTH, "content-type application/grpc+proto"),
                callWithout("content-type", BOTH, "content-type application/grpc;charset=utf-8"));
    }

    private static String text(int kibibytes) {
        return "a".repeat(kibibytes << 10);
    }

    private static Form<String> line(Accepted accepted, String line) {
        return new Form<>(line, accepted, line + "\r\n" + NAMED + "\r\n");
    }

    private static Form<String> longLine(int kibibytes, Accepted accepted) {
        String request = "GET /version?" + text(kibibytes) + " HTTP/1.1\r\n" + NAMED + "\r\n";
        return new Form<>("a request line of " + kibibytes + " KiB", accepted, request);
    }

    private static Form<String> header(String name, Accepted accepted, String header) {
        return new Form<>(name, accepted, GET + NAMED + header + "\r\n\r\n");
    }

    private static Form<String> post(String name, Accepted accepted, String headers, String body) {
        return new Form<>(name, accepted, POST + headers + "\r\n" + body);
    }

    private static Form<List<String>> call(String name, Accepted accepted, String... more) {
        return new Form<>(
                name, accepted, Stream.concat(CALL.stream(), Stream.of(more)).toList());
    }

    private static Form<List<String>> callWithout(String header, Accepted accepted, String... instead) {
        Stream<String> others = CALL.stream().filter(each -> !each.startsWith(header));
        return new Form<>(
                instead.length == 0 ? "no " + header : instead[0],
                accepted,
                Stream.concat(others, Stream.of(instead)).toList());
    }
}
