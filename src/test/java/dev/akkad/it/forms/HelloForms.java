package dev.akkad.it.forms;

import static dev.akkad.it.forms.Accepted.BOTH;
import static dev.akkad.it.forms.Accepted.HARMLESS;
import static dev.akkad.it.forms.Accepted.NEITHER;
import static dev.akkad.it.forms.Accepted.onlyByEtcd;

import java.util.List;

/** Handshakes, as the options of {@code openssl s_client}. */
final class HelloForms {
    private static final String LONG_NAME = "x".repeat(255) + ",";

    private HelloForms() {}

    static List<Form<List<String>>> all() {
        return List.of(
                form(BOTH, "-tls1_3"),
                form(BOTH, "-tls1_2"),
                form(NEITHER, "-tls1_1"),
                form(BOTH, "-tls1_3 -servername 127.0.0.1"),
                form(BOTH, "-tls1_2 -servername ::1"),
                form(BOTH, "-tls1_3 -servername etcd_1"),
                form(BOTH, "-tls1_2 -servername etcd_1:2379"),
                form(HARMLESS, "-tls1_3 -servername akkad.test."),
                form(HARMLESS, "-tls1_2 -servername akkad.test."),
                form(BOTH, "-tls1_3 -alpn unknown,http/1.1"),
                form(BOTH, "-tls1_2 -alpn http/1.0,http/1.1"),
                form(HARMLESS, "-tls1_3 -alpn unknown"),
                form(HARMLESS, "-tls1_2 -alpn unknown"),
                form(BOTH, "-tls1_3 -groups P-521"),
                form(BOTH, "-tls1_3 -groups X448:P-384"),
                form(BOTH, "-tls1_3 -ciphersuites TLS_CHACHA20_POLY1305_SHA256"),
                form(NEITHER, "-tls1_3 -ciphersuites TLS_AES_128_CCM_SHA256"),
                form(BOTH, "-tls1_2 -cipher ECDHE+CHACHA20"),
                form(onlyByEtcd(Reasons.WEAK), "-tls1_2 -cipher ECDHE+AES+SHA1"),
                form(BOTH, "-tls1_3 -no_middlebox -status -enable_pha"),
                form(BOTH, "-tls1_2 -no_ticket -no_etm -status -comp"),
                form(BOTH, "-tls1_3 -maxfraglen 512"),
                form(BOTH, "-tls1_2 -maxfraglen 512"),
                form("a hello in small records", BOTH, "-max_send_frag 512 -alpn " + protocols(2)),
                form("a hello of 20 KiB", BOTH, "-alpn " + protocols(20)),
                form("a hello of 63 KiB", BOTH, "-alpn " + protocols(63)));
    }

    private static String protocols(int kibibytes) {
        return LONG_NAME.repeat(4 * kibibytes) + "http/1.1";
    }

    private static Form<List<String>> form(Accepted accepted, String options) {
        return form(options, accepted, options);
    }

    private static Form<List<String>> form(String name, Accepted accepted, String options) {
        return new Form<>(name, accepted, List.of(options.split(" ", -1)));
    }
}
