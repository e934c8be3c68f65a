package io.binnacle.server.pki;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.options.ServerOptions;
import io.binnacle.spi.Meters;
import io.binnacle.tls.CertificateExpiry;
import io.binnacle.tls.CertificateRenewal;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Renews certificates that are about to expire: checks every few seconds until it is closed.
public final class CertificateRenewalTask implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofSeconds(3);

  private final Thread thread;

  /// Starts the task. The metrics of the certificates exist when this returns.
  public static CertificateRenewalTask start(
      ServerOptions options, Meters meters, ServerTime time) {
    List<Path> configuredFiles = new ArrayList<>(options.certificates().certificateFiles());
    options.kubelets().certificateFiles().forEach(configuredFiles::add);
    // Clients verify the server's certificates by their own time, even if this server's is ahead.
    Clock system = ServerTime.system().clock();
    Path data = options.dataDirectory();
    CertificateExpiry expiry =
        new CertificateExpiry(data.resolve("pki"), configuredFiles, system, meters);
    expiry.updateMetrics();
    return new CertificateRenewalTask(new CertificateRenewal(data, system, expiry), time);
  }

  private CertificateRenewalTask(CertificateRenewal renewal, ServerTime time) {
    thread =
        Thread.ofVirtual()
            .name("certificates")
            .start(
                () -> {
                  try {
                    while (true) {
                      time.rest(PERIOD);
                      renewal.renewIfDue();
                    }
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                });
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
