package io.binnacle.cluster.doctor;

import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.files.FreeDiskSpace;
import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.CaRenewal;
import io.binnacle.tls.CertificateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The checks of a server's files, which work whether or not the server runs.
public final class FileChecks {
  /// The store describes each problem together with its remedy, so only the background is left.
  public static final String DAMAGE_REMEDY = "see docs/operations/recovery.md#if-a-file-is-damaged";

  private static final long MEBIBYTE = 1 << 20;
  private static final long LOW_DISK_BYTES = 1024 * MEBIBYTE;
  private static final long CRITICAL_DISK_BYTES = 256 * MEBIBYTE;

  /// A server renews its own certificates a day earlier, so these are the ones that it cannot.
  private static final Duration EXPIRES_SOON = CertificateFiles.RENEW_BEFORE.minusDays(1);

  private static final Duration EXPIRES_VERY_SOON = Duration.ofDays(7);

  private FileChecks() {}

  /// Checks the free space, the permissions and the certificates of a data directory.
  ///
  /// @param otherCertificates the configured files with certificates
  public static List<Finding> of(Path data, List<Path> otherCertificates, Instant now) {
    List<Finding> findings = new ArrayList<>();
    try {
      // The store may be a mount point of its own.
      Path store = Files.exists(data.resolve("store")) ? data.resolve("store") : data;
      long largest = largestFileBytes(data.resolve("store"));
      FreeDiskSpace.of(store)
          .ifPresent(free -> disk(store, free, largest).ifPresent(findings::add));
      DurableDirectory.permissionsIfShared(data)
          .map(
              mode ->
                  Check.PERMISSIONS.warning(
                      "other users can access the data directory " + data + " (" + mode + ")",
                      "restrict it with chmod 700"))
          .ifPresent(findings::add);
    } catch (IOException e) {
      findings.add(
          Check.DISK.critical(
              "cannot examine " + data + ": " + FileErrors.reason(e),
              "check that the disk is mounted and healthy"));
    }
    for (Path file : CertificateFiles.paths(data.resolve("pki"))) {
      String remedy =
          file.toString().endsWith("ca.crt")
              ? CaRenewal.REMEDY
              : "run \"binnacle certs renew\" on that server";
      certificate(file, remedy, now).ifPresent(findings::add);
    }
    for (Path file : otherCertificates) {
      certificate(file, "replace the file; the server reloads it", now).ifPresent(findings::add);
    }
    return findings;
  }

  /// Returns 0 if the directory is missing or unreadable, which the checks of the store report.
  static long largestFileBytes(Path directory) {
    try {
      return DirectorySize.ofLargestFile(directory.toRealPath());
    } catch (IOException unreadable) {
      return 0;
    }
  }

  /// A snapshot or a defragmentation writes a new version of the store's largest file.
  static Optional<Finding> disk(Path directory, long freeBytes, long largestFileBytes) {
    long wanted = Math.max(LOW_DISK_BYTES, largestFileBytes);
    if (freeBytes >= wanted) {
      return Optional.empty();
    }
    return Optional.of(
        Check.DISK.finding(
            freeBytes < CRITICAL_DISK_BYTES ? Severity.CRITICAL : Severity.WARNING,
            "the disk of %s has only %d MiB free".formatted(directory, freeBytes / MEBIBYTE),
            "free or add space until %d MiB are free; a server stops when its disk is full"
                .formatted(wanted / MEBIBYTE)));
  }

  private static Optional<Finding> certificate(Path file, String remedy, Instant now) {
    if (!Files.isRegularFile(file)) {
      // The server uses none, or has read it from a pipe.
      return Optional.empty();
    }
    Optional<Finding> finding;
    try {
      finding =
          PemFile.read(file).certificates().stream()
              .flatMap(certificate -> validity(file, certificate, remedy, now).stream())
              .max(Comparator.comparing(Finding::severity));
    } catch (SpiException e) {
      finding =
          Optional.of(
              Check.CERTIFICATE.critical(
                  String.valueOf(e.getMessage()), "restore the file, or fix its permissions"));
    }
    return finding.map(found -> found.about(file.toString()));
  }

  private static Optional<Finding> validity(
      Path file, X509Certificate certificate, String remedy, Instant now) {
    Instant start = certificate.getNotBefore().toInstant();
    if (start.isAfter(now)) {
      return Optional.of(
          Check.CERTIFICATE.critical(
              "a certificate in " + file + " is not valid until " + start,
              "check the clock of that server, which shows "
                  + now.truncatedTo(ChronoUnit.SECONDS)
                  + "; "
                  + remedy));
    }
    Instant end = certificate.getNotAfter().toInstant();
    if (end.isAfter(now.plus(EXPIRES_SOON))) {
      return Optional.empty();
    }
    return Optional.of(
        Check.CERTIFICATE.finding(
            end.isBefore(now.plus(EXPIRES_VERY_SOON)) ? Severity.CRITICAL : Severity.WARNING,
            "a certificate in "
                + file
                + (end.isBefore(now) ? " expired at " : " expires at ")
                + end,
            remedy));
  }

  /// Returns the finding for a changed file that a running server has rejected. The reason may
  /// quote the file, so it is the finding's cause, which is not stored.
  public static Finding failedReload(Path file, String reason) {
    return Check.RELOAD
        .critical(
            "cannot reload " + file + ", so its earlier credentials and rules still apply",
            "fix the file; until then, the server cannot restart")
        .about(file.toString())
        .causedBy(reason);
  }

  /// Checks that scheduled backups have not missed their turn twice.
  public static Optional<Finding> backupAge(Instant newest, Duration interval, Instant now) {
    Duration age = Duration.between(newest, now);
    // A backup and its hook take time, which matters with a short interval.
    return age.compareTo(interval.multipliedBy(2).plusMinutes(5)) <= 0
        ? Optional.empty()
        : Optional.of(
            Check.BACKUP
                .warning(
                    "the newest scheduled backup is " + HumanDuration.format(age) + " old",
                    "search the leader's log for backup failures; \"binnacle backup\" creates one"
                        + " now")
                .about("age"));
  }
}
