package io.binnacle.cli.command.data;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.spi.SpiException;
import java.util.List;

/// The flag that accepts a backup, an import or an export that lacks a part of its cluster.
public final class AllowIncompleteFlag {
  static final String FLAG = "--allow-incomplete";

  public static final Parameter PARAMETER =
      Parameter.toggle(FLAG, "Only warn if the backup lacks files or keys that its cluster needs.");
  public static final Parameter OF_IMPORT =
      Parameter.toggle(FLAG, "Import even if objects will not be served, or lose unknown fields.");
  public static final Parameter OF_EXPORT =
      Parameter.toggle(FLAG, "Also export objects that kube-apiserver will not be able to read.");

  private AllowIncompleteFlag() {}

  /// Fails if there are problems, or warns of them if the flag is set.
  ///
  /// @param remedy what to do instead of setting the flag
  static void enforce(CommandCall call, String subject, List<String> problems, String remedy)
      throws SpiException {
    if (!problems.isEmpty() && !call.arguments().isTrue(FLAG)) {
      throw CommandErrors.failure(
          "%s cannot rebuild the cluster: %s; %s, or add %s"
              .formatted(subject, String.join("; ", problems), remedy, FLAG));
    }
    problems.forEach(call::warn);
  }
}
