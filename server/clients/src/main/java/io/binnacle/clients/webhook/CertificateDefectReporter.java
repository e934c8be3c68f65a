package io.binnacle.clients.webhook;

import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.kernel.exchange.AuditAnnotations;
import io.binnacle.spi.Meters;
import io.binnacle.tls.CertificateDefect;

/// Counts the requests to servers whose certificates have defects, and notes them in the audit log,
/// by kube-apiserver's names. Thread-safe.
public final class CertificateDefectReporter implements CertificateObserver {
  private final Meters.Counter missingNames;
  private final Meters.Counter insecureSignatures;

  private CertificateDefectReporter(Meters meters, String prefix) {
    missingNames = meters.counter(prefix + "x509_missing_san");
    insecureSignatures = meters.counter(prefix + "x509_insecure_sha1");
  }

  /// @param meters for metrics with kube-apiserver's names
  public static CertificateObserver ofWebhooks(Meters meters) {
    return new CertificateDefectReporter(meters, "apiserver_webhooks_");
  }

  /// @param meters for metrics with kube-apiserver's names
  public static CertificateObserver ofAggregatedApis(Meters meters) {
    return new CertificateDefectReporter(meters, "apiserver_kube_aggregator_");
  }

  @Override
  public void found(CertificateDefect defect, String host) {
    Meters.Counter counter =
        switch (defect) {
          case MISSING_SAN -> missingNames;
          case INSECURE_SHA1 -> insecureSignatures;
        };
    counter.increment();
    AuditAnnotations.add(defect.id() + ".invalid-cert.kubernetes.io/" + host, defect.description());
  }
}
