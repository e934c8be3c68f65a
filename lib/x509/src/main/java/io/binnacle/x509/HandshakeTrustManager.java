package io.binnacle.x509;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A trust manager with one check for clients and one for servers, each of which rejects everything
/// unless it is overridden. They get the session of the handshake, or null without a connection.
public abstract class HandshakeTrustManager extends X509ExtendedTrustManager {
  protected void checkClient(X509Certificate[] chain, @Nullable SSLSession session)
      throws CertificateException {
    throw new CertificateException("only servers are accepted");
  }

  protected void checkServer(X509Certificate[] chain, @Nullable SSLSession session)
      throws CertificateException {
    throw new CertificateException("this trust manager is for clients only");
  }

  /// Empty, so that clients send their certificate whichever CA signed it.
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  @Override
  public final void checkClientTrusted(X509Certificate[] chain, String type)
      throws CertificateException {
    checkClient(chain, null);
  }

  @Override
  public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClient(chain, session(socket));
  }

  @Override
  public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClient(chain, engine.getHandshakeSession());
  }

  @Override
  public final void checkServerTrusted(X509Certificate[] chain, String type)
      throws CertificateException {
    checkServer(chain, null);
  }

  @Override
  public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServer(chain, session(socket));
  }

  @Override
  public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServer(chain, engine.getHandshakeSession());
  }

  private static @Nullable SSLSession session(Socket socket) {
    return socket instanceof SSLSocket secured ? secured.getHandshakeSession() : null;
  }
}
