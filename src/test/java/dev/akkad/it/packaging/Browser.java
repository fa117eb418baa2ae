package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * One tab of a headless Chromium, driven through the DevTools protocol. Closing it fails the test if a script threw, if
 * the content security policy had to step in, or if a request left the address that was opened.
 */
final class Browser implements AutoCloseable {
    /** Names in this domain lead to loopback, but the browser takes them for other machines. */
    static final String ELSEWHERE = "akkad.test";

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path SCREENSHOTS = Path.of("target/screenshots");
    private static final String TEXT = "document.body?.innerText ?? ''";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> CONTROLS = Set.of("button", "link", "textbox", "combobox", "slider", "image");
    private static final Map<String, Integer> KEY_CODES = Map.of("Enter", 13, "Escape", 27, "Tab", 9);
    private static final int WIDE = 1200;
    private static final int NARROW = 300;

    private final Path profile;
    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> calls = new ConcurrentHashMap<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final Viewer viewer;
    private final Set<String> visited = new HashSet<>();

    Browser() throws IOException {
        this(Viewer.ANYONE);
    }

    Browser(Viewer viewer) throws IOException {
        this.viewer = viewer;
        profile = Files.createTempDirectory("akkad-browser-");
        // Root cannot have the sandbox; the browser only ever sees the pages of this test.
        process = new ProcessBuilder(
                        Judges.chromium().toString(),
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP *." + ELSEWHERE + " 127.0.0.1",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("log").toFile())
                .start();
        try {
            socket = HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(Eventually.find("Chromium has a tab", LIMIT, this::tab), new Listener())
                    .join();
            List.of("Runtime", "Log", "Network", "Page").forEach(domain -> call(domain + ".enable", Map.of()));
            show("light", WIDE);
        } catch (RuntimeException | AssertionError e) {
            end();
            throw e;
        }
    }

    private Optional<URI> tab() {
        try {
            List<String> lines = Files.readAllLines(profile.resolve("DevToolsActivePort"));
            return lines.size() < 2
                    ? Optional.empty()
                    : JSON
                            .readTree(HttpPage.get("http://127.0.0.1:" + lines.get(0) + "/json")
                                    .body())
                            .findValuesAsText("webSocketDebuggerUrl")
                            .stream()
                            .map(URI::create)
                            .findFirst();
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    private JsonNode call(String method, Map<String, Object> parameters) {
        return result(method, send(method, parameters));
    }

    private JsonNode send(String method, Map<String, Object> parameters) {
        int id = lastId.incrementAndGet();
        CompletableFuture<JsonNode> reply = new CompletableFuture<>();
        calls.put(id, reply);
        String request = JSON.valueToTree(Map.of("id", id, "method", method, "params", parameters))
                .toString();
        socket.sendText(request, true).join();
        return reply.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private static JsonNode result(String method, JsonNode answer) {
        assertThat(answer.has("error")).as("%s: %s", method, answer).isFalse();
        return answer.path("result");
    }

    JsonNode evaluate(String script) {
        JsonNode result = call(
                "Runtime.evaluate",
                Map.of("expression", script, "returnByValue", true, "awaitPromise", true, "userGesture", true));
        assertThat(result.has("exceptionDetails")).as("%s: %s", script, result).isFalse();
        return result.at("/result/value");
    }

    /** Root logs in at the first visit to each member. */
    Browser open(String url) {
        call("Page.navigate", Map.of("url", url));
        if (viewer == Viewer.ROOT
                && url.startsWith("http")
                && visited.add(URI.create(url).getAuthority())) {
            logIn("root", "secret").shows("Log out");
        }
        return this;
    }

    Browser logIn(String user, String password) {
        shows("Log in").evaluate("document.querySelector('[name=user]').focus()");
        return type(user).press("Tab").type(password).press("Enter");
    }

    Browser acceptingAnyCertificate() {
        call("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
        return this;
    }

    /** Marks the document for {@link #awaitReload}. */
    Browser mark() {
        evaluate("window.isMarked = true");
        return this;
    }

    boolean isMarked() {
        JsonNode answer = send("Runtime.evaluate", Map.of("expression", "window.isMarked === true"));
        return answer.has("error") || answer.at("/result/result/value").asBoolean();
    }

    /** Waits until another document has replaced the marked one. */
    Browser awaitReload() {
        Eventually.holds("the page has loaded anew", () -> !isMarked());
        return this;
    }

    Browser reload() {
        mark().call("Page.reload", Map.of());
        return awaitReload();
    }

    /** The text of each element that matches. */
    List<String> texts(String selector) {
        JsonNode texts = evaluate(
                "Array.from(document.querySelectorAll(%s), each => each.textContent)".formatted(quoted(selector)));
        return List.of(JSON.convertValue(texts, String[].class));
    }

    String text() {
        return evaluate(TEXT).asText();
    }

    /** A document that a reload or a log-out is replacing shows nothing. */
    private boolean isShown(String... texts) {
        JsonNode answer = send("Runtime.evaluate", Map.of("expression", TEXT));
        return !answer.at("/error/message").asText().startsWith("Inspected target navigated")
                && Stream.of(texts)
                        .allMatch(result(TEXT, answer).at("/result/value").asText()::contains);
    }

    /** Waits until all of these are shown at once. */
    Browser shows(String... texts) {
        try {
            Eventually.holds("the page shows " + List.of(texts), () -> isShown(texts));
            return this;
        } catch (AssertionError e) {
            screenshot("failure");
            throw new AssertionError(e.getMessage() + ", but:\n" + text() + "\n" + complaints, e);
        }
    }

    /** @param keys single characters, or Enter, Escape, Tab */
    Browser press(String... keys) {
        for (String key : keys) {
            String text = key.equals("Enter") ? "\r" : key.length() == 1 ? key : "";
            int code = KEY_CODES.getOrDefault(key, 0);
            for (String type : List.of("keyDown", "keyUp")) {
                call(
                        "Input.dispatchKeyEvent",
                        Map.of("type", type, "key", key, "text", text, "windowsVirtualKeyCode", code));
            }
        }
        return this;
    }

    /** Types into the field that has the focus. */
    Browser type(String text) {
        call("Input.insertText", Map.of("text", text));
        return this;
    }

    /** Clicks a button or a link, which its text or its label names, as soon as it is enabled. */
    Browser click(String name) {
        String script = """
                Array.from(document.querySelectorAll('button:enabled, [role=button], a'))
                    .find(each => [each.textContent.trim(), each.getAttribute('aria-label')].includes(%s))
                    ?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true })) !== undefined
                """.formatted(quoted(name));
        Eventually.holds(name + " can be clicked", () -> evaluate(script).asBoolean());
        return this;
    }

    /** Moves the pointer to the middle of an element. */
    Browser hover(String selector) {
        String element = "document.querySelector(%s)".formatted(quoted(selector));
        evaluate(element + ".scrollIntoView({ block: 'center' })");
        JsonNode box = evaluate(element + ".getBoundingClientRect().toJSON()");
        double x = box.path("x").asDouble() + box.path("width").asDouble() / 2;
        double y = box.path("y").asDouble() + box.path("height").asDouble() / 2;
        call("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", x, "y", y));
        return this;
    }

    /** Gives a file to the page's only file input. */
    Browser choose(Path file) {
        JsonNode input = call("Runtime.evaluate", Map.of("expression", "document.querySelector('[type=file]')"));
        call(
                "DOM.setFileInputFiles",
                Map.of("objectId", input.at("/result/objectId").asText(), "files", List.of(file.toString())));
        return this;
    }

    long heapBytes() {
        return call("Runtime.getHeapUsage", Map.of()).path("totalSize").asLong();
    }

    /** Checks names of controls, contrast and width; leaves screenshots in light, dark and narrow. */
    Browser audit(String name) throws IOException {
        String script = Files.readString(Path.of("src/test/resources/dev/akkad/it/packaging/audit.js"));
        for (JsonNode node : call("Accessibility.getFullAXTree", Map.of()).path("nodes")) {
            if (CONTROLS.contains(node.at("/role/value").asText())) {
                assertThat(node.at("/name/value").asText()).as("%s", node).isNotBlank();
            }
        }
        for (String look : List.of("narrow", "dark", "light")) {
            show(look.equals("dark") ? "dark" : "light", look.equals("narrow") ? NARROW : WIDE);
            screenshot(name + "-" + look);
            assertThat(evaluate(script)).as("%s, %s", name, look).isEmpty();
        }
        return this;
    }

    void show(String scheme, int width) {
        call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of(
                        "width",
                        width,
                        "height",
                        width == NARROW ? 1400 : 820,
                        "deviceScaleFactor",
                        1,
                        "mobile",
                        false));
    }

    private void screenshot(String name) {
        try {
            Files.write(
                    Files.createDirectories(SCREENSHOTS).resolve(name + ".png"),
                    call("Page.captureScreenshot", Map.of()).path("data").binaryValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String quoted(String text) {
        return JSON.valueToTree(text).toString();
    }

    @Override
    public void close() {
        socket.abort();
        end();
        assertThat(complaints).isEmpty();
    }

    private void end() {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
        Eventually.holds(
                "Chromium's helpers have ended",
                () -> all.stream().allMatch(each -> each.info().command().isEmpty()));
        FileTree.delete(profile);
    }

    private void received(JsonNode message) {
        JsonNode given = message.path("params");
        boolean isComplaint = switch (message.path("method").asText()) {
            case "Runtime.exceptionThrown", "Page.javascriptDialogOpening" -> true;
            case "Log.entryAdded" -> given.at("/entry/source").asText().equals("security");
            case "Network.requestWillBeSent" ->
                !given.at("/request/url").asText().startsWith("data:")
                        && !origin(given.at("/request/url")).equals(origin(given.path("documentURL")));
            default -> false;
        };
        if (isComplaint) {
            complaints.add(message.toString());
        }
        Optional.ofNullable(calls.remove(message.path("id").asInt())).ifPresent(call -> call.complete(message));
    }

    private static String origin(JsonNode url) {
        return url.asText().replaceFirst("(?s)^(\\w+://[^/]*).*", "$1");
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder parts = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            parts.append(part);
            if (isLast) {
                try {
                    received(JSON.readTree(parts.toString()));
                } catch (JsonProcessingException e) {
                    complaints.add(e.toString());
                }
                parts.setLength(0);
            }
            return WebSocket.Listener.super.onText(from, part, isLast);
        }
    }
}
