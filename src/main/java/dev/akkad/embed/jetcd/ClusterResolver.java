package dev.akkad.embed.jetcd;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Resolves {@code cluster://NAME}. gRPC serializes the calls, and asks again after a failure. */
final class ClusterResolver extends NameResolver {
    private final String name;
    private @Nullable Listener2 listener;

    ClusterResolver(String name) {
        this.name = name;
    }

    @Override
    public String getServiceAuthority() {
        return name;
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        refresh();
    }

    @Override
    public void refresh() {
        if (listener != null) {
            resolve(listener);
        }
    }

    /** Through the one method that all versions of gRPC have and none deprecates. */
    private void resolve(Listener channel) {
        try {
            channel.onAddresses(addresses(), Attributes.EMPTY);
        } catch (IllegalStateException e) {
            channel.onError(Status.UNAVAILABLE.withDescription(e.getMessage()));
        }
    }

    private List<EquivalentAddressGroup> addresses() {
        EtcdCluster cluster = ClusterNames.find(name);
        if (cluster == null) {
            throw new IllegalStateException("no started cluster is named " + name);
        }
        return cluster.containers().stream().map(ClusterResolver::address).toList();
    }

    /** TLS checks each member's certificate against its own name. */
    private static EquivalentAddressGroup address(EtcdContainer member) {
        return new EquivalentAddressGroup(
                member.getClientAddress(),
                Attributes.newBuilder()
                        .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, member.node())
                        .build());
    }

    @Override
    public void shutdown() {
        listener = null;
    }
}
