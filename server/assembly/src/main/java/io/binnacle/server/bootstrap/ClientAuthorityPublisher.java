package io.binnacle.server.bootstrap;

import io.binnacle.apis.bootstrap.ExtensionApiserverAuthentication;
import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.spi.SpiException;
import io.binnacle.transport.tls.FrontProxyTls;
import io.binnacle.transport.tls.KeyPairFiles;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the CAs of client certificates in the ConfigMap `extension-apiserver-authentication`,
/// and again when they change. Thread-safe.
public final class ClientAuthorityPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(ClientAuthorityPublisher.class);
  private static final long PERIOD_SECONDS = 2;

  private final Supplier<List<X509Certificate>> authorities;
  private final FrontProxyTls frontProxy;
  private final ObjectReconciler reconciler;
  private volatile List<X509Certificate> published = List.of();

  ClientAuthorityPublisher(
      Supplier<List<X509Certificate>> authorities,
      FrontProxyTls frontProxy,
      ObjectReconciler reconciler) {
    this.authorities = authorities;
    this.frontProxy = frontProxy;
    this.reconciler = reconciler;
  }

  /// @param dropped a CA to remove from the ConfigMap, as PEM
  public synchronized void publish(Optional<String> dropped)
      throws SpiException, InterruptedException {
    List<X509Certificate> current = authorities.get();
    List<String> texts = new ArrayList<>();
    for (X509Certificate authority : current) {
      texts.add(KeyPairFiles.pem(authority));
    }
    reconciler.reconcile(
        new ExtensionApiserverAuthentication(texts, frontProxy.authorityPem(), dropped));
    published = current;
  }

  /// Publishes changes until the thread is interrupted.
  void run() throws InterruptedException {
    while (true) {
      TimeUnit.SECONDS.sleep(PERIOD_SECONDS);
      if (!authorities.get().equals(published)) {
        try {
          publish(Optional.empty());
        } catch (SpiException e) {
          LOG.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("cannot publish the changed client CAs; retrying");
        }
      }
    }
  }
}
