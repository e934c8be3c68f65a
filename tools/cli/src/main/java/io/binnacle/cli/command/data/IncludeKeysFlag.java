package io.binnacle.cli.command.data;

import io.binnacle.cli.command.Parameter;

/// The flag that leaves the keys and settings out of a backup or a restore.
public final class IncludeKeysFlag {
  static final String FLAG = "--include-keys";

  public static final Parameter OF_BACKUP =
      enabledByDefault(
          "Include the PKI, encryption keys and settings, which requires --key-file. They are read"
              + " from the data directory. If false, the backup alone cannot rebuild the cluster.");

  public static final Parameter OF_RESTORE =
      enabledByDefault("Restore the PKI, encryption keys and settings, if the backup has them.");

  private IncludeKeysFlag() {}

  private static Parameter enabledByDefault(String description) {
    String noLabel = "";
    return Parameter.flag(FLAG, noLabel, description, "true");
  }
}
