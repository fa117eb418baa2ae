package dev.akkad.base.net.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.ssl.SslHandler;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A request without its body.
 *
 * @param target as the client has sent it, with its query and escapes
 * @param headers with {@code Host} over HTTP/2 as well
 */
public record RequestHead(String method, String target, HttpHeaders headers, Channel channel) {
    /** A head of this {@link #length} fits into what each connection counts. */
    public static final int SHORT_BYTES_MAX = 16 << 10;

    private static final Pattern LITERAL_HOST =
            Pattern.compile("(?i)localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");
    private static final Pattern AUTHORITY = Pattern.compile("(\\[[^]]*]|[^:\\[\\]]*)(:\\d*)?");
    private static final Pattern NEEDLESS_ESCAPE = Pattern.compile("(?i)%(3\\d|[46][1-9a-f]|[57][0-9a])");
    private static final Pattern SEPARATOR = Pattern.compile("[&;]");
    private static final String BEFORE_HOST = "://";

    public static RequestHead of(Http2Headers sent, Channel channel) {
        HttpHeaders headers =
                DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
        for (Map.Entry<CharSequence, CharSequence> header : sent) {
            if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(header.getKey())) {
                headers.add(header.getKey(), header.getValue());
            }
        }
        if (sent.authority() != null) {
            headers.set(HttpHeaderNames.HOST, sent.authority());
        }
        return new RequestHead(
                Objects.toString(sent.method(), ""), Objects.toString(sent.path(), ""), headers, channel);
    }

    public boolean is(String wantedMethod) {
        return method.equals(wantedMethod);
    }

    /**
     * With its escapes, except those of letters and digits. A proxy's client sends the scheme and the host too, which
     * are left out.
     */
    public String path() {
        int query = target.indexOf('?');
        String path = plain(query < 0 ? target : target.substring(0, query));
        int scheme = path.startsWith("/") ? -1 : path.indexOf(BEFORE_HOST);
        if (scheme < 0) {
            return path;
        }
        int slash = path.indexOf('/', scheme + BEFORE_HOST.length());
        return slash < 0 ? "/" : path.substring(slash);
    }

    private static String plain(String text) {
        return text.indexOf('%') < 0
                ? text
                : NEEDLESS_ESCAPE
                        .matcher(text)
                        .replaceAll(escape -> QueryStringDecoder.decodeComponent(escape.group()));
    }

    /** With its question mark, or empty. */
    public String query() {
        int query = target.indexOf('?');
        return query < 0 ? "" : target.substring(query);
    }

    /** @throws IllegalArgumentException if one of these values has a malformed escape */
    public List<String> parameters(String name) {
        return SEPARATOR
                .splitAsStream(query().replaceFirst("\\?", ""))
                .filter(pair -> plain(pair.split("=", 2)[0]).equalsIgnoreCase(name))
                .flatMap(pair -> new QueryStringDecoder(pair, false).parameters().values().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** The first of the {@link #parameters}. */
    public String parameter(String name, String ifAbsent) {
        return parameters(name).stream().findFirst().orElse(ifAbsent);
    }

    /** The first value. */
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    /** Without the port, and an IPv6 address in brackets. It is empty if the client has named no valid host. */
    public String host() {
        Matcher authority = AUTHORITY.matcher(headers.get(HttpHeaderNames.HOST, ""));
        return authority.matches() ? authority.group(1) : "";
    }

    /** Whether {@link #host} is an address or localhost, which another site cannot rebind to this server. */
    public boolean hasLiteralHost() {
        return LITERAL_HOST.matcher(host()).matches();
    }

    /** Null without TLS. */
    public @Nullable SSLSession tls() {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        return handler == null ? null : handler.engine().getSession();
    }

    /** The length of the target and the headers. */
    public int length() {
        int length = target.length();
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            length += header.getKey().length() + header.getValue().length();
        }
        return length;
    }
}
