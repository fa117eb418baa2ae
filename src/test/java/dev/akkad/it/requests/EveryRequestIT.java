package dev.akkad.it.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import com.google.api.AnnotationsProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.api.call.MethodTable;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.MetricsPage;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.packaging.Release;
import dev.akkad.it.requests.Cases.Case;
import dev.akkad.it.requests.Client.Manner;
import dev.akkad.it.requests.Client.Request;
import dev.akkad.it.requests.Client.Transport;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No request ends a member with a heap of 128 MiB. Each method and each route of the console gets, over each transport,
 * the requests that expand most and the one with the largest response, from one client and from hundreds.
 *
 * <p>{@code -Dakkad.it.requests.only='GRPC KV.Put|Election'} narrows the calls, and {@code
 * -Dakkad.it.requests.released=true} runs the last release in place of this build.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Group.Requests
@AsProcesses
final class EveryRequestIT {
    private static final int CROWD = 200;
    private static final int MESSAGE_BYTES = 1_900_000;
    private static final int JSON_BYTES = 8_000_000;

    /** The crowd's paddings are shorter to save time. Parsed, they would still take many times the heap. */
    private static final int CROWD_BYTES = 40_000;

    /** What the connections of the test itself hold. */
    private static final int IDLE_BYTES = 100_000;

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern ONLY = Pattern.compile(System.getProperty("akkad.it.requests.only", ""));

    /** The end of a call with its status, or the beginning of a response or of an error in JSON. */
    private static final Pattern ANSWER = Pattern.compile("grpc-status: \\d|\\{|status: 200|HTTP/1.1 200");

    private static final Pattern BROKEN = Pattern.compile("grpc-status: 13|\"code\":13|Exception");

    private final int pagePort = Ports.free(1).get(0);
    private final TestCluster cluster = TestCluster.create(
            1,
            "--unsafe-no-fsync",
            "--bcrypt-cost=4",
            "--quota-backend-bytes=" + (8L << 30),
            "--lab",
            "--listen-page-url=http://127.0.0.1:" + pagePort);
    private final ClusterMember member = cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx128m");
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static List<MethodDescriptor> methods() {
        return MethodTable.FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .toList();
    }

    private static String nameOf(MethodDescriptor method) {
        return method.getService().getName() + "." + method.getName();
    }

    @Test
    void everyMethodAndEveryRouteHasACase() throws IOException {
        String console = Files.readString(Path.of("src/main/java/dev/akkad/api/console/PageServer.java"));

        assertThat(methods().stream().map(EveryRequestIT::nameOf))
                .containsExactlyInAnyOrderElementsOf(Cases.METHODS.keySet());
        assertThat(Pattern.compile("\"([A-Z]+ /[^\"]*)\"")
                        .matcher(console)
                        .results()
                        .map(route -> route.group(1)))
                .containsExactlyInAnyOrderElementsOf(Cases.ROUTES.keySet());
    }

    @ParameterizedTest
    @EnumSource
    void noMethodEndsTheMember(Transport transport) throws InvalidProtocolBufferException {
        // The snapshot comes before the crowds' puts have made it long.
        List<MethodDescriptor> ordered = methods().stream()
                .filter(method -> ONLY.matcher(transport + " " + nameOf(method)).find())
                .sorted(Comparator.comparing(method -> method.getName().matches("Put|Lock|Campaign")))
                .toList();
        if (!ordered.isEmpty()) {
            start();
        }
        for (MethodDescriptor method : ordered) {
            String path = transport == Transport.GRPC
                    ? "/" + method.getService().getFullName() + "/" + method.getName()
                    : method.getOptions().getExtension(AnnotationsProto.http).getPost();
            if (!path.isEmpty()) {
                sendAll(transport, path, method);
                await("all is released after " + path, () -> heldBytes() < IDLE_BYTES);
            }
        }
    }

    private void sendAll(Transport transport, String path, MethodDescriptor method)
            throws InvalidProtocolBufferException {
        Case largest = Objects.requireNonNull(Cases.METHODS.get(nameOf(method)));
        boolean isGrpc = transport == Transport.GRPC;
        Message.Builder builder = DynamicMessage.newBuilder(method.getInputType());
        JsonFormat.parser().merge(largest.request().replace('\'', '"'), builder);
        Message request = builder.build();
        Message empty = method.getInputType().equals(TxnRequest.getDescriptor())
                ? TxnRequest.getDefaultInstance()
                : request.getDefaultInstanceForType();
        Function<ByteString, Request> of = body -> new Request(transport, "POST", path, body);
        int port = member.clientPort();

        Request asked = of.apply(isGrpc ? request.toByteString() : Expansions.json(request));
        askAloneAndInCrowds(port, asked, largest);
        if (asked.body().size() > Cases.LARGE) {
            run(port, asked, CROWD, Manner.PAUSES, largest);
        }

        // Each of these would wait for something, or make the member work for long, if it were empty.
        Message padded = largest.isEndless() || method.getName().matches("Lock|Campaign") ? request : empty;
        for (ByteString body :
                isGrpc ? Expansions.ofMessage(padded, MESSAGE_BYTES) : Expansions.ofJson(padded, JSON_BYTES)) {
            run(port, of.apply(body), 1, Manner.READS, largest);
        }
        for (ByteString body :
                isGrpc ? Expansions.ofMessage(padded, CROWD_BYTES) : Expansions.ofJson(padded, CROWD_BYTES)) {
            run(port, of.apply(body), CROWD, Manner.READS, new Case("", 1, true, false));
        }
    }

    @Test
    void noRouteOfTheConsoleEndsTheMember() {
        start();
        Cases.ROUTES.forEach((route, largest) -> {
            String[] parts = route.split(" ", 2);
            boolean isPost = parts[0].equals("POST");
            String target = parts[1] + largest.request();
            ByteString body = ByteString.copyFromUtf8(isPost ? "{\"a\":[" + "{},".repeat(1300) + "{}]}" : "");
            askAloneAndInCrowds(pagePort, new Request(Transport.HTTP_1, parts[0], target, body), largest);
        });
    }

    private void askAloneAndInCrowds(int port, Request request, Case largest) {
        assertThat(run(port, request, 1, Manner.READS, largest))
                .as("the bytes of the response to %s", request.path())
                .isGreaterThanOrEqualTo(largest.bytes());
        run(port, request, CROWD, Manner.READS, largest);
        if (largest.bytes() > 10_000) {
            run(port, request, CROWD, Manner.STALLS, largest);
        }
    }

    /** Returns the most bytes that a client has received. */
    private long run(int port, Request request, int count, Manner manner, Case expected) {
        String what = "%d × %s of %d bytes over %s, %s"
                .formatted(count, request.path(), request.body().size(), request.transport(), manner);
        long began = System.nanoTime();
        List<Client> clients = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                clients.add(new Client(port, request, manner));
            }
            Predicate<Client> isAnswered =
                    client -> client.isOver() || (expected.isEndless() && client.receivedBytes() >= expected.bytes());
            if (manner != Manner.READS) {
                Predicate<Client> hasStopped = manner == Manner.PAUSES || expected.mayWait()
                        ? Client::hasSent
                        : client -> client.isOver() || client.receivedBytes() > 0;
                await(what + ": they have stopped", () -> clients.stream().allMatch(hasStopped));
                putAsBystander(what);
                clients.forEach(Client::resume);
            }
            await(what + ": each is answered or refused", () -> clients.stream().allMatch(isAnswered));
            putAsBystander(what);
            // A member that is short of memory or time closes some connections of a crowd before it reads them.
            assertThat(clients.stream().map(Client::beginning).filter(text -> count == 1 || !text.isEmpty()))
                    .as(what)
                    .isNotEmpty()
                    .filteredOn(text ->
                            !ANSWER.matcher(text).find() || BROKEN.matcher(text).find())
                    .isEmpty();
            System.out.printf(
                    "%6d ms for %s: %d were served%n",
                    Duration.ofNanos(System.nanoTime() - began).toMillis(),
                    what,
                    clients.stream()
                            .filter(client -> client.receivedBytes() >= expected.bytes())
                            .count());
            return clients.stream().mapToLong(Client::receivedBytes).max().orElseThrow();
        } finally {
            clients.forEach(Client::close);
        }
    }

    private void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, LIMIT, () -> !member.isAlive() || condition.getAsBoolean());
        if (!member.isAlive()) {
            String log = member.log();
            fail("the member has ended after %s:%n%s", what, log.substring(Math.max(0, log.length() - 600)));
        }
    }

    private double heldBytes() {
        return MetricsPage.of(member).samples().stream()
                .filter(sample -> sample.name().equals("akkad_heap_budget_bytes")
                        && !sample.labels().containsValue("log"))
                .mapToDouble(MetricsPage.Sample::value)
                .sum();
    }

    private void putAsBystander(String what) {
        assertThatCode(() -> post("kv/put", "{'key': 'aw=='}"))
                .as("a bystander's put beside " + what)
                .doesNotThrowAnyException();
    }

    private void start() {
        if (Boolean.getBoolean("akkad.it.requests.released")) {
            member.program(Release.SIXTH.home().resolve("bin/akkad"));
        }
        cluster.startAll();
        Cases.fill(this::post);
    }

    @AfterEach
    void noMemoryHasRunOut() {
        String log = member.isAlive() ? member.log() : "";
        cluster.close();
        assertThat(log).doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
    }

    private void post(String path, String json) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.clientUrl() + "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .timeout(LIMIT)
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
