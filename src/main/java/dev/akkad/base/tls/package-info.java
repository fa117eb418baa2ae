/**
 * Certificates and keys: reads them from PEM files, reloads them when they change, and verifies peers by Go's rules, so
 * that what works with etcd works here. Uses only files, the JDK's TLS and Netty's BoringSSL.
 *
 * <p>Start with {@link dev.akkad.base.tls.TlsContext}, which the client port and Artery ask for an engine at each
 * connection. {@code PeerCheck} decides whether a certificate is accepted: the JDK validates the path ({@code
 * Authorities}), and our own code checks usage and names ({@code TrustPath}, {@code HostNames}). {@link
 * dev.akkad.base.tls.KeyFiles} reads keys for both TLS and tokens.
 *
 * <p>{@link dev.akkad.base.tls.BoringSsl} takes the connections that it can, because the JDK is slow until it is
 * compiled. Both ask the same {@code PeerCheck}.
 *
 * <p>Changed files take effect at the next handshake, and no session is ever resumed, so a revocation cannot be
 * bypassed. akkadctl loads this package too, and must start quickly: it may not need a logging framework or a
 * cryptography library.
 */
@NullMarked
package dev.akkad.base.tls;

import org.jspecify.annotations.NullMarked;
