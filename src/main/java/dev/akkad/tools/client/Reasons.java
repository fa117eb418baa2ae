package dev.akkad.tools.client;

import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Locale;
import java.util.Objects;
import javax.net.ssl.SSLException;

/** Explains a connection failure in plain words. */
public final class Reasons {
    private Reasons() {}

    public static String of(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof SSLException)) {
            cause = cause.getCause();
        }
        if (cause instanceof NotSslRecordException) {
            return "this port does not use TLS: try http://";
        }
        if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
            return "no such host";
        }
        String text =
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        if (cause instanceof ConnectException) {
            return text.toLowerCase(Locale.ROOT).contains("refused") ? "connection refused" : text;
        }
        return cause instanceof SSLException ? "TLS: " + text : text;
    }
}
