package io.binnacle.cluster.keys;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.CertificateAndKey;
import io.binnacle.x509.PemBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The contents of the [SharedKey]s, as a directory, a backup or another server has them.
/// Immutable.
///
/// @param directory where they are, for messages
/// @param contents the files that exist, by their names in `DATA/pki`
public record KeyFiles(Path directory, Map<String, Bytes> contents) {
  private static final int FINGERPRINT_DIGITS = 16;

  public KeyFiles {
    contents = HashTables.copyOf(contents);
  }

  /// @param directory `DATA/pki`
  /// @throws SpiException naming a file that exists but cannot be read
  public static KeyFiles read(Path directory) throws SpiException {
    Map<String, Bytes> contents = new HashMap<>();
    for (String name : names()) {
      Path file = directory.resolve(name);
      try {
        if (!Files.notExists(file)) {
          contents.put(name, Bytes.wrap(Files.readAllBytes(file)));
        }
      } catch (IOException e) {
        throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
      }
    }
    return new KeyFiles(directory, contents);
  }

  /// @param file returns the content of a file by its name in `DATA/pki`
  public static KeyFiles of(Path directory, Function<String, Optional<Bytes>> file) {
    Map<String, Bytes> contents = new HashMap<>();
    for (String name : names()) {
      file.apply(name).ifPresent(content -> contents.put(name, content));
    }
    return new KeyFiles(directory, contents);
  }

  private static List<String> names() {
    return Stream.of(SharedKey.values()).flatMap(key -> key.files().stream()).toList();
  }

  /// Returns the keys of which at least one file exists.
  public Set<SharedKey> present() {
    Set<SharedKey> present = EnumSet.allOf(SharedKey.class);
    present.removeIf(key -> key.files().stream().noneMatch(contents::containsKey));
    return present;
  }

  /// Returns these files, with some of them as `other` has or lacks them.
  KeyFiles with(Collection<String> names, KeyFiles other) {
    return of(
        directory,
        name -> Optional.ofNullable((names.contains(name) ? other : this).contents.get(name)));
  }

  /// Returns what a start could not use.
  ///
  /// @param expected the keys that must exist. Any other may be missing, or half created
  public List<KeyProblem> problems(Set<SharedKey> expected) {
    List<KeyProblem> problems = new ArrayList<>();
    for (SharedKey key : SharedKey.values()) {
      boolean mustBeComplete =
          expected.contains(key) || contents.containsKey(key.files().getLast());
      List<KeyProblem> lost = new ArrayList<>();
      for (String name : key.files()) {
        if (mustBeComplete || contents.containsKey(name)) {
          damage(name).ifPresent(why -> lost.add(new KeyProblem(key, Optional.of(name), why)));
        }
      }
      problems.addAll(lost);
      if (lost.isEmpty() && mustBeComplete && key.isCa()) {
        mismatch(key).ifPresent(problems::add);
      }
    }
    return problems;
  }

  private Optional<String> damage(String name) {
    String file = directory.resolve(name).toString();
    if (!contents.containsKey(name)) {
      return Optional.of(file + ": is missing");
    }
    try {
      switch (name.substring(name.lastIndexOf('.'))) {
        case ".key" -> requireKey(name);
        case ".crt" -> pem(name).certificates();
        case ".pub" -> pem(name).publicKeys();
        case ".json" -> CaRotation.parse(file, text(name));
        default -> SecretsKeyFile.check(file, content(name).unsafeArray());
      }
      return Optional.empty();
    } catch (SpiException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void requireKey(String name) throws SpiException {
    if (name.equals(SharedKey.BACKUP.secretFile())) {
      backupKey();
    } else {
      pem(name).privateKey();
    }
  }

  public BackupKey backupKey() throws SpiException {
    String name = SharedKey.BACKUP.secretFile();
    return BackupKey.parse(directory.resolve(name).toString(), content(name).unsafeArray());
  }

  private Optional<KeyProblem> mismatch(SharedKey ca) {
    String certificateFile = ca.files().getLast();
    try {
      PrivateKey key = pem(ca.secretFile()).privateKey();
      X509Certificate own = pem(certificateFile).certificates().getFirst();
      Predicate<X509Certificate> hasKey = each -> new CertificateAndKey(each, key).keyMatches();
      List<X509Certificate> rotated = rotatedCertificates(ca);
      if (!rotated.isEmpty()
          && !CaHash.ofAll(rotated).contains(CaHash.of(own))
          && hasKey.test(own)) {
        return Optional.of(
            new KeyProblem(
                SharedKey.ROTATION,
                Optional.empty(),
                directory.resolve(CaRotation.FILE) + ": is not a rotation of " + certificateFile));
      }
      // A start completes a switch that was interrupted between the key and the certificate.
      return (rotated.isEmpty() ? Stream.of(own) : rotated.stream()).anyMatch(hasKey)
          ? Optional.empty()
          : Optional.of(
              new KeyProblem(
                  ca,
                  Optional.empty(),
                  "%s: the private key does not match %s"
                      .formatted(
                          directory.resolve(ca.secretFile()), directory.resolve(certificateFile))));
    } catch (SpiException e) {
      throw new IllegalStateException("the files were parsed before", e);
    }
  }

  private List<X509Certificate> rotatedCertificates(SharedKey ca) throws SpiException {
    return damage(CaRotation.FILE).isPresent()
        ? List.of()
        : CaRotation.parse(CaRotation.FILE, text(CaRotation.FILE)).certificatesOf(ca.id());
  }

  /// Whether these files have CA certificates, and `other` has none of them.
  boolean isOfOtherClusterThan(KeyFiles other) {
    List<String> own = caFingerprints();
    return !own.isEmpty() && Collections.disjoint(own, other.caFingerprints());
  }

  private List<String> caFingerprints() {
    return Stream.of(SharedKey.values())
        .filter(SharedKey::isCa)
        .flatMap(ca -> fingerprints(ca.files().getLast()).stream())
        .toList();
  }

  /// Returns the public keys of a file as short hashes, in their order; none if it is unusable.
  public List<String> fingerprints(String name) {
    try {
      return pem(name).publicKeys().stream().map(KeyFiles::fingerprint).toList();
    } catch (SpiException reportedAsProblem) {
      return List.of();
    }
  }

  /// Returns the start of the hash that `member token` prints for a CA.
  public static String fingerprint(PublicKey key) {
    return "sha256:" + Sha256.hex(key.getEncoded()).substring(0, FINGERPRINT_DIGITS);
  }

  private PemBundle pem(String name) throws SpiException {
    return PemBundle.parse(directory.resolve(name).toString(), text(name));
  }

  private String text(String name) {
    return TextFile.decodeLeniently(content(name).unsafeArray());
  }

  private Bytes content(String name) {
    return contents.getOrDefault(name, Bytes.utf8(""));
  }

  /// Writes files into the directory as `good` has or lacks them. What they had is kept beside
  /// them, since it may be the only copy of another key.
  void replace(Collection<String> names, KeyFiles good, Instant now) throws SpiException {
    for (String name : names) {
      Path file = directory.resolve(name);
      if (Objects.equals(contents.get(name), good.contents.get(name))) {
        continue;
      }
      try {
        if (content(name).unsafeArray().length > 0) {
          write(directory.resolve(name + ".damaged-" + now.getEpochSecond()), content(name));
        }
        if (good.contents.containsKey(name)) {
          write(file, good.content(name));
        } else {
          DurableFile.delete(file);
        }
      } catch (IOException e) {
        throw SpiException.misconfigured(file + ": cannot be written: " + FileErrors.reason(e));
      }
    }
  }

  private static void write(Path file, Bytes content) throws IOException {
    DurableDirectory.make(file.toAbsolutePath().resolveSibling(""), ReadAccess.OWNER);
    DurableFile.writePrivate(file, out -> out.write(content.unsafeArray()));
  }

  /// Without the contents, which must not be logged.
  @Override
  public String toString() {
    return contents.keySet().toString();
  }
}
