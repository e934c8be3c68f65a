package io.binnacle.tls;

import io.binnacle.apimachinery.address.HostName;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.BiFunction;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// A TLS context for servers whose certificate has another name than the URL (`tls-server-name` of
/// kubeconfigs): sends that name as SNI and verifies the certificate for it. The JDK's HTTP client
/// only knows the URL's name and sets it on each engine, so engines are wrapped. Thread-safe.
public final class ServerNameSslContext extends SSLContext {
  private static final String HOST_OF_URL = "";

  private ServerNameSslContext(SSLContext context, String name, List<SNIServerName> sniNames) {
    super(new Spi(context, name, sniNames), context.getProvider(), context.getProtocol());
  }

  /// @param context the context with the trusted CAs and the client certificate
  /// @param name a host name or an address
  /// @throws IllegalArgumentException if it is neither
  public static SSLContext of(SSLContext context, String name) {
    boolean address = HostName.isNumeric(name);
    return new ServerNameSslContext(
        context, name, address ? List.of() : List.of(new SNIHostName(name)));
  }

  /// Returns a context that requests from each server the certificate of its cluster's own CA, even
  /// if an administrator has given the server another one. The certificate is verified as usual.
  ///
  /// @param context the context with the trusted CAs
  public static SSLContext forOwnCertificate(SSLContext context) {
    return new ServerNameSslContext(
        context, HOST_OF_URL, List.of(new SNIHostName(ServingCertificates.OWN_NAME)));
  }

  private static final class Spi extends SSLContextSpi {
    private final SSLContext context;

    /// The name to verify.
    private final String name;

    private final List<SNIServerName> sniNames;

    Spi(SSLContext context, String name, List<SNIServerName> sniNames) {
      this.context = context;
      this.name = name;
      this.sniNames = sniNames;
    }

    @Override
    protected void engineInit(
        KeyManager @Nullable [] keys,
        TrustManager @Nullable [] trust,
        @Nullable SecureRandom random) {
      throw new IllegalStateException("the TLS context is already initialized");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return context.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return context.getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return engineCreateSSLEngine(name, -1);
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      String verified = name.equals(HOST_OF_URL) ? host : name;
      return new Engine(context.createSSLEngine(verified, port), verified, port, sniNames);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return context.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return context.getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return context.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return context.getSupportedSSLParameters();
    }
  }

  /// Always sends the given server names, whichever parameters are set.
  private static final class Engine extends SSLEngine {
    private final SSLEngine engine;
    private final List<SNIServerName> sniNames;

    Engine(SSLEngine engine, String name, int port, List<SNIServerName> sniNames) {
      super(name, port);
      this.engine = engine;
      this.sniNames = sniNames;
    }

    @Override
    public void setSSLParameters(SSLParameters parameters) {
      parameters.setServerNames(sniNames);
      engine.setSSLParameters(parameters);
    }

    @Override
    public SSLParameters getSSLParameters() {
      return engine.getSSLParameters();
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to)
        throws SSLException {
      return engine.wrap(from, offset, length, to);
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length)
        throws SSLException {
      return engine.unwrap(from, to, offset, length);
    }

    @Override
    public @Nullable Runnable getDelegatedTask() {
      return engine.getDelegatedTask();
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
    public SSLSession getSession() {
      return engine.getSession();
    }

    @Override
    public @Nullable SSLSession getHandshakeSession() {
      return engine.getHandshakeSession();
    }

    @Override
    public void beginHandshake() throws SSLException {
      engine.beginHandshake();
    }

    @Override
    public SSLEngineResult.HandshakeStatus getHandshakeStatus() {
      return engine.getHandshakeStatus();
    }

    @Override
    public void setUseClientMode(boolean client) {
      engine.setUseClientMode(client);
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
    public void setEnableSessionCreation(boolean create) {
      engine.setEnableSessionCreation(create);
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
    public void setHandshakeApplicationProtocolSelector(
        BiFunction<SSLEngine, List<String>, String> selector) {
      engine.setHandshakeApplicationProtocolSelector(selector);
    }

    @Override
    public BiFunction<SSLEngine, List<String>, String> getHandshakeApplicationProtocolSelector() {
      return engine.getHandshakeApplicationProtocolSelector();
    }
  }
}
