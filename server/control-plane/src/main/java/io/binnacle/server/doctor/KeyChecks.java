package io.binnacle.server.doctor;

import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.SharedSettings;
import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.keys.KeyGuard;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.files.DurableFile;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ServiceAccountKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Guards the shared keys and the recorded settings of a running server, and tells `doctor` about
/// them. Thread-safe.
public final class KeyChecks {
  private static final Logger LOG = LoggerFactory.getLogger(KeyChecks.class);

  /// Servers that joined an early release each have a front proxy CA of their own.
  private static final List<SharedKey> COMPARED_CAS =
      List.of(SharedKey.CA, SharedKey.PEER_CA, SharedKey.ETCD_CA);

  private final ServerOptions options;
  private final Supplier<List<X509Certificate>> trustedCas;
  private final Supplier<ServiceAccountKeys> tokenKeys;

  private volatile Optional<KeyGuard> guard = Optional.empty();

  public KeyChecks(
      ServerOptions options,
      Supplier<List<X509Certificate>> trustedCas,
      Supplier<ServiceAccountKeys> tokenKeys) {
    this.options = options;
    this.trustedCas = trustedCas;
    this.tokenKeys = tokenKeys;
  }

  /// Must follow the last step of startup that creates or deletes a key.
  void start(BackgroundTasks tasks, Clock clock) throws SpiException {
    KeyGuard started = new KeyGuard(options.sharedKeys(), trustedCas, clock);
    Runnable settings = settingsRepair(options.dataDirectory().resolve(RecordedSettings.FILE));
    guard = Optional.of(started);
    tasks.start("key-guard", () -> started.run(settings));
  }

  /// Only the server writes the file, so any change is damage.
  private static Runnable settingsRepair(Path file) {
    byte[] recorded;
    try {
      recorded = Files.readAllBytes(file);
    } catch (IOException notRecorded) {
      return () -> {};
    }
    return () -> {
      try {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), recorded)) {
          DurableFile.writePrivate(file, out -> out.write(recorded));
          LOG.atWarn().addKeyValue("file", file).log("restored the recorded settings from memory");
        }
      } catch (IOException e) {
        LOG.atDebug().setCause(e).log("cannot check the recorded settings; retrying");
      }
    };
  }

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (String problem : guard.map(KeyGuard::problems).orElse(List.of())) {
      findings.add(
          Check.KEYS
              .critical(
                  problem,
                  "do not restart the server; restore the right file, or delete the wrong one,"
                      + " which the server then restores from memory")
              .about(problem));
    }
    guard.map(KeyGuard::files).flatMap(KeyChecks::unlistedTokenKey).ifPresent(findings::add);
    return findings;
  }

  private static Optional<Finding> unlistedTokenKey(KeyFiles files) {
    return files.fingerprints("sa.pub").containsAll(files.fingerprints("sa.key"))
        ? Optional.empty()
        : Optional.of(
            Check.KEYS
                .warning(
                    files.directory().resolve("sa.pub") + " lacks the public key of sa.key",
                    "if one of them is from another cluster, restore it; otherwise append the"
                        + " public key on every server")
                .about("sa.pub"));
  }

  private Optional<String> backupKeyId() {
    try {
      return options.maintenance().backupKey().orElse(null)
              instanceof BackupKeySource.Generated generated
          ? Optional.of(generated.read().id())
          : Optional.empty();
    } catch (BackupException reportedByTheGuard) {
      return Optional.empty();
    }
  }

  /// Returns the fingerprints that must be equal on all servers, by their names in reports.
  Map<String, List<String>> fingerprints() {
    Map<String, List<String>> byName = new HashMap<>();
    // Servers pass through the phases of a rotation at different times.
    guard
        .map(KeyGuard::files)
        .filter(files -> !files.present().contains(SharedKey.ROTATION))
        .ifPresent(
            files -> {
              for (SharedKey ca : COMPARED_CAS) {
                files.fingerprints(ca.files().getLast()).stream()
                    .findFirst()
                    .ifPresent(key -> byName.put(SharedSettings.KEY_OF + ca.id(), List.of(key)));
              }
            });
    backupKeyId().ifPresent(id -> byName.put(SharedSettings.KEY_OF + "backups", List.of(id)));
    byName.put(
        SharedSettings.KEY_OF + "service account tokens",
        tokenKeys.get().accepted().stream().map(KeyFiles::fingerprint).toList());
    return byName;
  }
}
