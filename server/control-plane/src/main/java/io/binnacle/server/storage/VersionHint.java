package io.binnacle.server.storage;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A copy of the store's [VersionRecord] in the data directory, which a server can read before its
/// store is open. A hint that is missing or wrong only makes one startup slower.
public final class VersionHint {

  private static final Logger LOG = LoggerFactory.getLogger(VersionHint.class);
  private static final String FILE = "kubernetes-version";

  private VersionHint() {}

  /// Returns empty if there is no usable hint.
  public static Optional<KubernetesRelease> read(Path dataDirectory) {
    try {
      return KubernetesRelease.find(Files.readString(dataDirectory.resolve(FILE)).strip());
    } catch (IOException missingOrUnreadable) {
      return Optional.empty();
    }
  }

  public static void update(Path dataDirectory, KubernetesRelease release) {
    Path file = dataDirectory.resolve(FILE);
    try {
      if (!read(dataDirectory).equals(Optional.of(release))) {
        DurableFile.write(file, ReadAccess.EVERYBODY, release.version().majorMinor() + "\n");
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("cause", FileErrors.reason(e))
          .log("cannot save the store's Kubernetes version; the next startup may take longer");
    }
  }

  /// Deletes the hint, before the data directory gets another store.
  public static void delete(Path dataDirectory) throws SpiException {
    Path file = dataDirectory.resolve(FILE);
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw SpiException.misconfigured("cannot delete " + file + ": " + FileErrors.reason(e));
    }
  }
}
