package io.binnacle.cluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.doctor.ClockOffsets.Bounds;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.tls.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecksTest {
  private static final Instant NOW = Instant.parse("2026-05-01T00:00:00Z");
  private static final Bounds EXACT = new Bounds(0, 0);

  private static List<String> texts(List<Finding> findings) {
    return findings.stream().map(each -> each.severity().id() + ": " + each.message()).toList();
  }

  private static SharedSettings values(String name, String... items) {
    return new SharedSettings(Map.of(name, Set.of(items)), "", Map.of());
  }

  private static SharedSettings digest(String key, String digest) {
    return new SharedSettings(Map.of(), key, Map.of("oidc", digest));
  }

  private static Member member(String name, long lag, boolean reachable) {
    return new Member(name, name + ":2380", Member.Role.FOLLOWER, 1, lag, reachable);
  }

  @Test
  void aSlowResponseIsNoClockSkew() {
    ClockOffsets clocks = new ClockOffsets(Map.of("a", EXACT, "b", new Bounds(-100, 9_000)));
    assertThat(clocks.findings()).isEmpty();
    assertThat(clocks.skew()).isZero();
  }

  @Test
  void theClockThatDiffersFromTheMajorityIsWrongEvenIfItsServerMeasures() {
    ClockOffsets clocks =
        new ClockOffsets(
            Map.of("a", EXACT, "b", new Bounds(9_900, 10_100), "c", new Bounds(9_900, 10_900)));
    assertThat(texts(clocks.findings()))
        .containsExactly("warning: the clock of server a is 10 s behind that of server b");
    assertThat(clocks.isCritical()).isFalse();
  }

  @Test
  void differencesOmitCommonEntries() {
    SharedSettings all = values("controllers", "a", "b", "c", "d", "e", "f", "g");
    assertThat(
            texts(
                SettingDifferences.of(Map.of("x", all, "y", values("controllers", "a"), "z", all))))
        .containsExactly(
            "warning: the servers differ in controllers: b, c, d, e and 2 more only on x, z");
  }

  @Test
  void pluginsKeysAndVersionsHaveTheirOwnChecks() {
    Map.of(
            SharedSettings.PLUGINS, "plugins",
            SharedSettings.ENCRYPTION_KEYS, "encryption-keys",
            SharedSettings.VERSION, "versions")
        .forEach(
            (name, check) ->
                assertThat(SettingDifferences.of(Map.of("x", values(name, "1"), "y", values(name))))
                    .extracting(Finding::check)
                    .containsExactly(check));
  }

  @Test
  void digestsAreComparedOnlyWithTheSameKeyAndNeverShown() {
    assertThat(SettingDifferences.of(Map.of("x", digest("k", "1"), "y", digest("l", "2"))))
        .isEmpty();
    assertThat(texts(SettingDifferences.of(Map.of("x", digest("k", "1"), "y", digest("k", "2")))))
        .containsExactly("warning: the servers differ in oidc: one value on x; another on y");
  }

  @Test
  void membersThatLagOrAreDownAreWarningsAndALostQuorumIsCritical() {
    Set<String> names = Set.of("a", "b", "c");
    Roster degraded =
        new Roster(
            "a",
            List.of(member("a", 9, true), member("b", 9_000, true), member("c", 9_999, false)),
            names);
    assertThat(texts(StoreChecks.of(StorageHealth.serving(), List.of(), degraded, true)))
        .containsExactly(
            "warning: member b is 9000 log entries behind the leader",
            "warning: member c is unreachable at c:2380");

    Roster alone =
        new Roster(
            "a",
            List.of(member("a", 0, true), member("b", 0, false), member("c", 0, false)),
            names);
    assertThat(texts(StoreChecks.of(StorageHealth.down("no leader"), List.of(), alone, true)))
        .contains("critical: no leader: 1 of 3 voters are reachable, and 2 are needed");
    assertThat(
            texts(
                StoreChecks.of(
                    StorageHealth.down("no database"), List.of(), Roster.alone("a"), false)))
        .containsExactly("critical: the store reports: no database");
  }

  @Test
  void aMemberThatDoesNotKnowTheOthersYetStillReportsTheLostQuorum() {
    assertThat(StoreChecks.of(StorageHealth.down("no leader"), List.of(), Roster.alone("a"), true))
        .extracting(Finding::check)
        .containsExactly("quorum");
  }

  @ParameterizedTest
  @CsvSource({"2000, 10, ", "2000, 3000, WARNING", "1000, 10, WARNING", "200, 10, CRITICAL"})
  void aDiskNeedsRoomForACopyOfTheStore(long freeMiB, long storeMiB, @Nullable Severity expected) {
    assertThat(
            FileChecks.disk(Path.of("data"), freeMiB << 20, storeMiB << 20).map(Finding::severity))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "-1, critical: .* is not valid until .*",
    "0, ",
    "345, warning: .* expires at .*",
    "360, critical: .* expires at .*",
    "370, critical: .* expired at .*"
  })
  void certificatesAreCheckedInBothDirections(
      int days, @Nullable String expected, @TempDir Path data) throws Exception {
    Pki.open(data.resolve("pki"), List.of(), Clock.fixed(NOW, ZoneOffset.UTC));
    List<String> found =
        texts(
            FileChecks.of(data, List.of(), NOW.plus(Duration.ofDays(days))).stream()
                .filter(finding -> finding.subject().orElse("").endsWith("admin.crt"))
                .toList());
    if (expected == null) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found).singleElement().asString().matches(expected);
    }
  }

  @Test
  void aBackupIsOldAfterTwoIntervals() {
    Duration interval = Duration.ofHours(6);
    assertThat(FileChecks.backupAge(NOW.minus(Duration.ofHours(12)), interval, NOW)).isEmpty();
    assertThat(FileChecks.backupAge(NOW.minus(Duration.ofHours(13)), interval, NOW))
        .map(Finding::message)
        .contains("the newest scheduled backup is 13h old");
  }

  @Test
  void aProblemIsLoggedWhenItAppearsWorsensAndEnds() {
    FindingLog log = new FindingLog();
    Finding low = Check.DISK.warning("900 MiB", "add space");
    Finding full = Check.DISK.critical("9 MiB", "add space");
    FindingLog.Changes none = new FindingLog.Changes(List.of(), List.of());

    assertThat(log.update(List.of(low), true).appeared()).containsExactly(low);
    assertThat(log.update(List.of(Check.DISK.warning("899 MiB", "add space")), true))
        .isEqualTo(none);
    assertThat(log.update(List.of(full), true))
        .isEqualTo(new FindingLog.Changes(List.of(full), List.of()));
    assertThat(log.update(List.of(), false)).as("while the store is down").isEqualTo(none);
    assertThat(log.update(List.of(), true).resolved()).containsExactly(full);
    assertThat(log.update(List.of(), true)).isEqualTo(none);
  }

  @Test
  void theNextSnapshotNeedsTheSpaceOfOneSnapshot(@TempDir Path store) throws Exception {
    Path snapshots = Files.createDirectory(store.resolve("snapshots"));
    Files.write(snapshots.resolve("older"), new byte[200]);
    Files.write(snapshots.resolve("newer"), new byte[300]);
    Files.write(store.resolve("log"), new byte[100]);

    assertThat(FileChecks.largestFileBytes(store)).isEqualTo(300);
    assertThat(FileChecks.largestFileBytes(store.resolve("missing"))).isZero();
  }
}
