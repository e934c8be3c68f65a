package io.binnacle.tls;

import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Renews the certificates in the data directory of a running server before they expire. The server
/// then reloads them, as it does after the command `certs renew`. Confined to one thread.
public final class CertificateRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
  private static final Duration PERIOD = Duration.ofHours(1);

  private final Path data;
  private final Clock clock;
  private final CertificateExpiry expiry;

  private Instant renewAt;

  /// @param expiry checks the certificates after each renewal
  public CertificateRenewal(Path data, Clock clock, CertificateExpiry expiry) {
    this.data = data;
    this.clock = clock;
    this.expiry = expiry;
    this.renewAt = clock.instant();
  }

  /// Renews certificates that are about to expire, at most once an hour. Must be called every few
  /// seconds, so that it notices when the clock is set.
  public void renewIfDue() {
    Instant now = clock.instant();
    // Renew also after the clock was set back: certificates may then be not yet valid.
    if (now.isBefore(renewAt) && !now.isBefore(renewAt.minus(PERIOD))) {
      return;
    }
    renewAt = now.plus(PERIOD);
    try {
      List<String> renewed = CertificateFiles.renew(data, clock, CertificateFiles.RENEW_BEFORE);
      if (!renewed.isEmpty()) {
        LOG.atInfo().addKeyValue("certificates", renewed).log("renewed certificates");
      }
    } catch (SpiException e) {
      LOG.atWarn()
          .addKeyValue("reason", e.getMessage())
          .log("cannot renew certificates; retrying in an hour");
    }
    expiry.check();
  }
}
