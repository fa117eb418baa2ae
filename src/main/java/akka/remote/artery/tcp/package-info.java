/**
 * Replaces one class of Akka's, {@link akka.remote.artery.tcp.TcpFraming}. Ours is loaded because akkad's jar comes
 * first on the class path; {@code RemoteConfig} checks that before it lets a peer port open.
 *
 * <p>Artery 2.8.5 trusts the length that a frame announces. A negative length makes it parse the same bytes forever,
 * and a huge one makes it buffer two gigabytes: four bytes from an unauthenticated connection can stop the member.
 * Artery also never closes a connection that stays silent or never finishes its TLS handshake. There is no setting or
 * hook for either, and later releases cannot be used (see NOTICE). {@code HostileTrafficIT} fails without this package.
 */
@NullMarked
package akka.remote.artery.tcp;

import org.jspecify.annotations.NullMarked;
