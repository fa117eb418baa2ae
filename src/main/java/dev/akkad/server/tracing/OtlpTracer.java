package dev.akkad.server.tracing;

import dev.akkad.api.call.CallRecord;
import dev.akkad.api.call.CallTrace;
import dev.akkad.api.call.CallTracer;
import dev.akkad.server.config.TracingSettings;
import dev.akkad.server.config.Version;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.resources.ResourceBuilder;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Samples calls, and exports their spans in batches from the SDK's threads. A full queue drops spans. */
public final class OtlpTracer implements CallTracer {
    private static final Duration BATCH_DELAY = Duration.ofSeconds(1);

    private static final TextMapGetter<Function<String, @Nullable String>> HEADERS =
            (headers, name) -> headers == null ? null : headers.apply(name);

    private final int ratePerMillion;
    private final SdkTracerProvider provider;
    private final Tracer tracer;

    public OtlpTracer(TracingSettings settings, String memberName) {
        SdkLog.install();
        ResourceBuilder resource =
                Resource.builder().put("service.name", settings.serviceName()).put("akkad.member", memberName);
        if (!settings.instanceId().isEmpty()) {
            resource.put("service.instance.id", settings.instanceId());
        }
        OtlpGrpcSpanExporter exporter = OtlpGrpcSpanExporter.builder()
                .setEndpoint("http://" + settings.address())
                .build();
        ratePerMillion = settings.ratePerMillion();
        provider = SdkTracerProvider.builder()
                .setResource(resource.build())
                .setSampler(Sampler.alwaysOn())
                .addSpanProcessor(BatchSpanProcessor.builder(exporter)
                        .setScheduleDelay(BATCH_DELAY)
                        .build())
                .build();
        tracer = provider.get("dev.akkad", Version.AKKAD);
    }

    @Override
    public CallTrace start(CallRecord call) {
        Context parent = sample(call::header, ratePerMillion, ThreadLocalRandom.current());
        return parent == null ? CallTrace.NONE : new CallSpans(tracer, parent, call);
    }

    /** The parent of a sampled call, else null. The SDK's sampler would need ids and a span for every call. */
    static @Nullable Context sample(
            Function<String, @Nullable String> headers, int ratePerMillion, RandomGenerator random) {
        Context parent = W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, HEADERS);
        SpanContext caller = Span.fromContext(parent).getSpanContext();
        boolean isSampled =
                caller.isValid() ? caller.isSampled() : random.nextInt(TracingSettings.RATE_MAX) < ratePerMillion;
        return isSampled ? parent : null;
    }

    @Override
    public CompletableFuture<Void> shutdown() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        provider.shutdown().whenComplete(() -> done.complete(null));
        return done;
    }
}
