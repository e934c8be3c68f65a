package io.binnacle.audit;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The options of the audit log.
///
/// @param policy the file with the audit policy; without one nothing is recorded
/// @param sinks the sinks of plugins
public record AuditOptions(
    Optional<Path> policy,
    Optional<LogOptions> log,
    Optional<WebhookOptions> webhook,
    List<ExtensionChoice> sinks) {
  /// Records nothing.
  public static final AuditOptions NONE =
      new AuditOptions(Optional.empty(), Optional.empty(), Optional.empty(), List.of());

  public AuditOptions {
    sinks = List.copyOf(sinks);
  }

  /// Rejects the fields of the policy that a server, like kube-apiserver, would ignore. Skips a
  /// pipe, which can be read only once.
  public void requireKnownFields() throws SpiException {
    if (policy.isPresent() && Files.isRegularFile(policy.get())) {
      AuditPolicyReader.check(policy.get());
    }
  }

  /// The options of the log file.
  ///
  /// @param path the file; `-` for standard output
  /// @param legacyFormat whether events are lines of text and not of JSON
  public record LogOptions(
      String path,
      Rotation rotation,
      boolean legacyFormat,
      BatchOptions batch,
      TruncateOptions truncate) {}

  /// When a new log file begins, and which old ones stay. Zero means no limit.
  ///
  /// @param maxMegabytes the size at which a new file begins
  /// @param maxFiles how many old files stay
  /// @param maxDays how long they stay
  /// @param compress whether they are compressed with gzip
  public record Rotation(int maxMegabytes, int maxFiles, int maxDays, boolean compress) {}

  /// The options of the webhook.
  ///
  /// @param firstPause the pause before a failed request is tried again
  public record WebhookOptions(
      Path kubeconfig, Duration firstPause, BatchOptions batch, TruncateOptions truncate) {}
}
