package dev.akkad.embed.jetcd;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** Adds the scheme {@code cluster} to gRPC. */
final class ClusterResolverProvider extends NameResolverProvider {
    private static final String SCHEME = "cluster";
    private static final int ABOVE_JETCD_TEST = 7;

    /** That of jetcd-test, where a project uses both. It keeps the names that are not ours. */
    private final @Nullable NameResolverProvider previous;

    private ClusterResolverProvider(@Nullable NameResolverProvider previous) {
        this.previous = previous;
    }

    static void register() {
        NameResolverRegistry registry = NameResolverRegistry.getDefaultRegistry();
        registry.register(new ClusterResolverProvider(registry.getProviderForScheme(SCHEME)));
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** As low as possible, because the highest provider also gets the targets without a scheme. */
    @Override
    protected int priority() {
        return previous == null ? 0 : ABOVE_JETCD_TEST;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        String name = target.getAuthority();
        if (name != null && (previous == null || ClusterNames.find(name) != null)) {
            return new ClusterResolver(name);
        }
        return previous == null ? null : previous.newNameResolver(target, args);
    }
}
