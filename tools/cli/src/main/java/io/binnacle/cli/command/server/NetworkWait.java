package io.binnacle.cli.command.server;

import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.join.RetryPause;
import io.binnacle.cli.join.WaitReason;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.NetworkCheck;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// Holds a member back until its machine has its addresses and a name server.
final class NetworkWait {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private NetworkWait() {}

  /// @return the configuration for the machine as it is now; empty if the server was stopped
  static Optional<Configuration> run(Configuration initial, RetryPause pause)
      throws SpiException, InterruptedException {
    Path data = initial.dataDirectory();
    boolean hasRun = DataDirectory.hasStore(data);
    Configuration configuration = initial;
    Optional<String> missing = NetworkCheck.missing(configuration, hasRun);
    if (missing.isEmpty()) {
      return Optional.of(configuration);
    }
    try (DataDirectory _ = DataDirectory.open(data, initial.sourceOf(Setting.DATA_DIR));
        WaitReason reason = new WaitReason(data, "the network is not ready")) {
      while (missing.isPresent()) {
        reason.set(missing.get());
        if (pause.isStopped(INTERVAL)) {
          return Optional.empty();
        }
        configuration = initial.withOwnServer();
        missing = NetworkCheck.missing(configuration, hasRun);
      }
      return Optional.of(configuration);
    } catch (IOException e) {
      throw CommandErrors.failure(data + ": cannot release the lock: " + e, e);
    }
  }
}
