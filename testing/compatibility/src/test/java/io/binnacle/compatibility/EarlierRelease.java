package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The releases that users upgrade from, oldest first.
enum EarlierRelease {
  V0_1_0("4c0e6aa", "first-release"),
  V0_2_0("9ed88405", "0.1.0-SNAPSHOT"),
  V0_3_0("525a9418", "0.3.0");

  private final String commit;
  private final String reportedVersion;

  EarlierRelease(String commit, String reportedVersion) {
    this.commit = commit;
    this.reportedVersion = reportedVersion;
  }

  static EarlierRelease last() {
    return values()[values().length - 1];
  }

  /// The version that `status` shows for a member of this release.
  String reportedVersion() {
    return reportedVersion;
  }

  /// Returns the jar. The first call builds it from the Git history.
  Path jar() throws Exception {
    List<String> command = List.of("sh", "testing/build-tools/release-jar", commit);
    ProcessResult built =
        ProcessResult.of(command, Checkout.root(), Map.of(), "", Duration.ofMinutes(30));
    assertThat(built.status()).as(built.err()).isZero();
    return Path.of(built.out().strip());
  }
}
