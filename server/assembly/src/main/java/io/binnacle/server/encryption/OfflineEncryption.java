package io.binnacle.server.encryption;

import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.EncryptionFactory;
import io.binnacle.encryption.EncryptionMetrics;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;

/// The encryption of stored objects while no server runs.
public final class OfflineEncryption implements AutoCloseable {
  private final Metrics metrics;
  private final ValueEncryption values;

  private OfflineEncryption(Metrics metrics, Encryption encryption) {
    this.metrics = metrics;
    this.values = new ValueEncryption(encryption);
  }

  /// @param file the `EncryptionConfiguration`; empty if nothing is encrypted
  /// @throws SpiException naming the file and what is wrong
  public static OfflineEncryption open(Optional<Path> file, Clock clock) throws SpiException {
    Metrics metrics = new Metrics();
    if (file.isEmpty()) {
      return new OfflineEncryption(
          metrics, Encryption.none(ConfiguredEncryption.builtInResources()));
    }
    try {
      EncryptionMetrics encryptionMetrics = new EncryptionMetrics(metrics.registry());
      EncryptionFactory factory =
          new EncryptionFactory(
              ConfiguredEncryption.builtInResources(),
              encryptionMetrics,
              encryptionMetrics.registerEnvelopes("", clock),
              new SecureRandom(),
              provider -> new GrpcKeyService(provider, encryptionMetrics));
      return new OfflineEncryption(
          metrics, factory.create(ConfiguredEncryption.read(file.get(), Optional.empty())));
    } catch (SpiException e) {
      metrics.close();
      throw e;
    }
  }

  public ValueEncryption values() {
    return values;
  }

  @Override
  public void close() {
    metrics.close();
  }
}
