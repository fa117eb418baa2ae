package dev.akkad.bench.compare.process;

import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * The mutual TLS of a cluster.
 *
 * @param flags a member's, for the client port and the peer port
 */
public record Certificate(List<String> flags, SSLContext client) {}
