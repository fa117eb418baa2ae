package dev.akkad.member.peer.remote;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Delegates to an engine and reports its first failure, because Akka does not log why a handshake failed. */
final class ReportingEngine extends SSLEngine {
    private final SSLEngine engine;
    private final Consumer<SSLException> failed;
    private final BiPredicate<Bytes, SSLSession> admits;
    private final Predicate<SSLSession> isRevoked;
    private Bytes firstBytes = Bytes.EMPTY;
    private boolean isAdmitted;
    private boolean hasFailed;

    /**
     * @param admits asked, with the connection's first bytes, before any data is passed on
     * @param isRevoked asked for every record, because Artery's sockets cannot be closed from outside
     */
    ReportingEngine(
            SSLEngine engine,
            Consumer<SSLException> failed,
            BiPredicate<Bytes, SSLSession> admits,
            Predicate<SSLSession> isRevoked) {
        super(engine.getPeerHost(), engine.getPeerPort());
        this.engine = engine;
        this.failed = failed;
        this.admits = admits;
        this.isRevoked = isRevoked;
    }

    private void requireNotRevoked() throws SSLException {
        if (isRevoked.test(engine.getSession())) {
            throw new SSLException("the peer's certificate is revoked");
        }
    }

    private SSLException failure(SSLException failure) {
        if (!hasFailed) {
            hasFailed = true;
            failed.accept(failure);
        }
        return failure;
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target) throws SSLException {
        try {
            requireNotRevoked();
            return engine.wrap(sources, offset, length, target);
        } catch (SSLException e) {
            throw failure(e);
        }
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length) throws SSLException {
        if (firstBytes.isEmpty() && source.remaining() >= RelayedOrigins.KEY_BYTES) {
            byte[] start = new byte[RelayedOrigins.KEY_BYTES];
            source.get(source.position(), start);
            firstBytes = Bytes.wrap(start);
        }
        SSLEngineResult result;
        try {
            requireNotRevoked();
            result = engine.unwrap(source, targets, offset, length);
        } catch (SSLException e) {
            throw failure(e);
        }
        if (!isAdmitted && result.bytesProduced() > 0) {
            isAdmitted = admits.test(firstBytes, engine.getSession());
            if (!isAdmitted) {
                throw new SSLException("the peer's address is not in its certificate");
            }
        }
        return result;
    }

    @Override
    public void beginHandshake() throws SSLException {
        engine.beginHandshake();
    }

    @Override
    public void closeInbound() throws SSLException {
        engine.closeInbound();
    }

    @Override
    public boolean isInboundDone() {
        return engine.isInboundDone();
    }

    @Override
    public void closeOutbound() {
        engine.closeOutbound();
    }

    @Override
    public boolean isOutboundDone() {
        return engine.isOutboundDone();
    }

    @Override
    public @Nullable Runnable getDelegatedTask() {
        return engine.getDelegatedTask();
    }

    @Override
    public SSLEngineResult.HandshakeStatus getHandshakeStatus() {
        return engine.getHandshakeStatus();
    }

    @Override
    public SSLSession getSession() {
        return engine.getSession();
    }

    @Override
    public @Nullable SSLSession getHandshakeSession() {
        return engine.getHandshakeSession();
    }

    @Override
    public SSLParameters getSSLParameters() {
        return engine.getSSLParameters();
    }

    @Override
    public void setSSLParameters(SSLParameters parameters) {
        engine.setSSLParameters(parameters);
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return engine.getSupportedCipherSuites();
    }

    @Override
    public String[] getEnabledCipherSuites() {
        return engine.getEnabledCipherSuites();
    }

    @Override
    public void setEnabledCipherSuites(String[] suites) {
        engine.setEnabledCipherSuites(suites);
    }

    @Override
    public String[] getSupportedProtocols() {
        return engine.getSupportedProtocols();
    }

    @Override
    public String[] getEnabledProtocols() {
        return engine.getEnabledProtocols();
    }

    @Override
    public void setEnabledProtocols(String[] protocols) {
        engine.setEnabledProtocols(protocols);
    }

    @Override
    public void setUseClientMode(boolean mode) {
        engine.setUseClientMode(mode);
    }

    @Override
    public boolean getUseClientMode() {
        return engine.getUseClientMode();
    }

    @Override
    public void setNeedClientAuth(boolean need) {
        engine.setNeedClientAuth(need);
    }

    @Override
    public boolean getNeedClientAuth() {
        return engine.getNeedClientAuth();
    }

    @Override
    public void setWantClientAuth(boolean want) {
        engine.setWantClientAuth(want);
    }

    @Override
    public boolean getWantClientAuth() {
        return engine.getWantClientAuth();
    }

    @Override
    public void setEnableSessionCreation(boolean flag) {
        engine.setEnableSessionCreation(flag);
    }

    @Override
    public boolean getEnableSessionCreation() {
        return engine.getEnableSessionCreation();
    }

    @Override
    public @Nullable String getApplicationProtocol() {
        return engine.getApplicationProtocol();
    }

    @Override
    public @Nullable String getHandshakeApplicationProtocol() {
        return engine.getHandshakeApplicationProtocol();
    }

    @Override
    public void setHandshakeApplicationProtocolSelector(BiFunction<SSLEngine, List<String>, String> selector) {
        engine.setHandshakeApplicationProtocolSelector(selector);
    }

    @Override
    public @Nullable BiFunction<SSLEngine, List<String>, String> getHandshakeApplicationProtocolSelector() {
        return engine.getHandshakeApplicationProtocolSelector();
    }
}
