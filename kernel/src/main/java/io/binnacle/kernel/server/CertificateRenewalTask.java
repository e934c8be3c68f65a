package io.binnacle.kernel.server;

import io.binnacle.kernel.tls.CertificateRenewal;
import java.util.concurrent.TimeUnit;

/// Renews certificates that are about to expire: checks every few seconds until it is closed.
final class CertificateRenewalTask implements AutoCloseable {
  private static final long PERIOD_SECONDS = 3;

  private final Thread thread;

  CertificateRenewalTask(CertificateRenewal renewal) {
    thread =
        Thread.ofVirtual()
            .name("certificates")
            .start(
                () -> {
                  try {
                    while (true) {
                      TimeUnit.SECONDS.sleep(PERIOD_SECONDS);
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
