package io.binnacle.cluster.doctor;

import java.util.Locale;
import java.util.Optional;

/// The kinds of findings. Scripts and alert rules select by [#id], so no constant may be renamed.

public enum Check {
  SERVER,
  STORE,
  STORE_FILES,
  QUORUM,
  MEMBER,
  LAG,
  UNKNOWN_SERVER,
  CLOCK_SKEW,
  VERSIONS,
  SETTINGS,
  PLUGINS,
  ENCRYPTION_KEYS,
  CERTIFICATE,
  DISK,
  HEAP,
  QUOTA,
  BACKUP,
  BACKUP_HOOK,
  WEBHOOK,
  API_SERVICE,
  PERMISSIONS,
  INSECURE_SETTING,
  JAVA,
  KEYS,
  CONVERSION_WEBHOOK,
  NAMESPACE,
  EGRESS,
  SIMULATION,
  RELOAD,
  SPLIT_BRAIN,
  SERVER_LIST,
  CLUSTER_SECRET,
  REPLACEMENT;

  /// The name in JSON and in metrics, such as `clock-skew`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Finding info(String message, String remedy) {
    return finding(Severity.INFO, message, remedy);
  }

  public Finding warning(String message, String remedy) {
    return finding(Severity.WARNING, message, remedy);
  }

  public Finding critical(String message, String remedy) {
    return finding(Severity.CRITICAL, message, remedy);
  }

  public Finding finding(Severity severity, String message, String remedy) {
    return new Finding(
        id(),
        severity,
        message,
        remedy,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
