/**
 * Gives etcd and akkad the same keys, certificates, handshakes and request heads, and compares what they accept. The
 * forms follow Go's crypto/tls, crypto/x509, encoding/pem and net/http. Start with {@code FormsIT}.
 */
@NullMarked
package dev.akkad.it.forms;

import org.jspecify.annotations.NullMarked;
