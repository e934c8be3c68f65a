package io.binnacle.cli.command.data;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.spi.SpiException;
import java.util.Optional;

/// The flag for the key file of a backup.
public final class BackupKeyFlag {
  public static final String FLAG = "--key-file";

  public static final Parameter PARAMETER =
      Parameter.flag(
          FLAG, "FILE", "Encryption key of the backup: 32 bytes, raw, base64 or hexadecimal.");

  private BackupKeyFlag() {}

  public static Optional<BackupKey> readKey(Arguments arguments) throws SpiException {
    if (arguments.get(FLAG).isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(BackupKey.read(arguments.path(FLAG)));
    } catch (BackupException e) {
      throw e.withPrefix(FLAG);
    }
  }
}
