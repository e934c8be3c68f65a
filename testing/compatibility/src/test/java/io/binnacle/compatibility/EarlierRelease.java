package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The releases that users upgrade from, oldest first.
enum EarlierRelease {
  V0_1_0("4c0e6aa", "first-release"),
  V0_2_0("9ed88405", "0.1.0-SNAPSHOT"),
  V0_3_0("525a9418", "0.3.0"),
  V0_4_0("d78fc1f0", "0.4.0"),
  V0_5_0("799fc988", "0.5.0"),
  V0_6_0("1678a633", "0.6.0");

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
    return Path.of(runScript("release-jar").strip());
  }

  /// Extracts a directory of the release's sources from the Git history, and returns it.
  Path sources(String directory, Path into) throws Exception {
    runScript("release-sources", into.toString(), directory);
    return into.resolve(directory);
  }

  private String runScript(String name, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("sh", "testing/build-tools/" + name, commit));
    command.addAll(List.of(arguments));
    ProcessResult ended =
        ProcessResult.of(command, Checkout.root(), Map.of(), "", Duration.ofMinutes(30));
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }
}
