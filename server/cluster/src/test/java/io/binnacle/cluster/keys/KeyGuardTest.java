package io.binnacle.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.PemFile;
import io.binnacle.tls.PkiRotation;
import io.binnacle.tls.RotationPhase;
import io.binnacle.tls.TokenKeyFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyGuardTest {
  private final Clock clock = Clock.systemUTC();

  @TempDir private Path data;
  @TempDir private Path other;

  private static final List<String> FILES =
      Stream.of(SharedKey.values())
          .filter(key -> key != SharedKey.ROTATION)
          .flatMap(key -> key.files().stream())
          .toList();

  private Path file(String name) {
    return data.resolve("pki").resolve(name);
  }

  private KeyDirectory create(Path directory) throws Exception {
    TokenKeyFiles.createIfMissing(directory.resolve("pki"), TokenKeyFiles.Algorithm.ECDSA);
    for (SharedKey key : SharedKey.values()) {
      key.createIfMissing(directory.resolve("pki"), clock);
    }
    return new KeyDirectory(directory, Set.of());
  }

  private KeyGuard guard(KeyDirectory keys) throws Exception {
    List<X509Certificate> trusted = PemFile.read(file("ca.crt")).certificates();
    return new KeyGuard(keys, () -> trusted, clock);
  }

  private static void checkTwice(KeyGuard guard) {
    guard.check();
    guard.check();
  }

  @Test
  void everyLostFileStopsAStartAndIsRestoredFromMemory() throws Exception {
    KeyDirectory keys = create(data);
    KeyFiles before = keys.read();
    KeyGuard guard = guard(keys);
    for (String name : FILES) {
      String text = Files.readString(file(name));
      for (Optional<String> left :
          List.of(
              Optional.<String>empty(),
              Optional.of(""),
              Optional.of(text.substring(0, text.length() / 2)))) {
        Files.delete(file(name));
        if (left.isPresent()) {
          Files.writeString(file(name), left.get());
        }
        assertThatThrownBy(() -> keys.requireUsable(/* hasStore= */ true))
            .hasMessageStartingWith(file(name).toString());
        checkTwice(guard);
        assertThat(keys.read()).as(name).isEqualTo(before);
        assertThat(guard.problems()).isEmpty();
      }
    }
  }

  @Test
  void aKeyThatTheDirectoryHasHadMustNotDisappearAsAWhole() throws Exception {
    KeyDirectory keys = create(data);
    guard(keys);
    DurableDirectory.deleteTree(data.resolve("pki"));
    assertThat(keys.problems(/* hasStore= */ true))
        .flatMap(problem -> problem.lostFile().stream().toList())
        .containsExactlyInAnyOrderElementsOf(FILES);
    assertThat(keys.problems(/* hasStore= */ false)).isEmpty();
  }

  @Test
  void aForeignKeyIsReportedAndKeptUntilTheAdministratorDeletesIt() throws Exception {
    KeyDirectory keys = create(data);
    KeyFiles before = keys.read();
    KeyGuard guard = guard(keys);
    create(other);
    for (String name : SharedKey.CA.files()) {
      Files.copy(
          other.resolve("pki").resolve(name), file(name), StandardCopyOption.REPLACE_EXISTING);
      checkTwice(guard);
      assertThat(guard.problems()).singleElement().asString().startsWith(file(name).toString());
      assertThat(file(name)).hasSameBinaryContentAs(other.resolve("pki").resolve(name));
    }
    Files.delete(file("ca.key"));
    Files.delete(file("ca.crt"));
    checkTwice(guard);
    assertThat(keys.read()).isEqualTo(before);
  }

  @Test
  void anAdministratorCanReplaceTheTokenKeyWithACopyThatIsEmptyForAMoment() throws Exception {
    KeyGuard guard = guard(create(data));
    create(other);
    String replacement = Files.readString(other.resolve("pki/sa.key"));
    Files.writeString(file("sa.key"), "");
    guard.check();
    assertThat(file("sa.key")).isEmptyFile();
    Files.writeString(file("sa.key"), replacement);
    guard.check();
    Files.delete(file("sa.key"));
    checkTwice(guard);
    assertThat(file("sa.key")).hasContent(replacement);
  }

  @Test
  void theRotationOfAnotherClusterDoesNotReplaceTheCa() throws Exception {
    KeyDirectory keys = create(data);
    create(other);
    PkiRotation rotation = new PkiRotation(other, clock);
    rotation.enter(rotation.prepare(new SecureRandom()).withPhase(RotationPhase.SWITCHED));
    assertThat(new KeyDirectory(other, Set.of()).problems(/* hasStore= */ true)).isEmpty();
    Files.copy(other.resolve("pki/rotation.json"), file("rotation.json"));
    assertThatThrownBy(() -> keys.requireUsable(/* hasStore= */ true))
        .hasMessageContaining("rotation.json: is not a rotation of ca.crt");
  }

  @Test
  void restoringFromAnotherServerKeepsWhatItReplaces() throws Exception {
    KeyDirectory keys = create(data);
    KeyFiles good = keys.read();
    create(other);
    Files.copy(other.resolve("pki/ca.key"), file("ca.key"), StandardCopyOption.REPLACE_EXISTING);
    assertThat(keys.restoreFrom(keys.read(), "b", Instant.EPOCH)).isFalse();
    assertThat(keys.restoreFrom(good, "c", Instant.EPOCH)).isTrue();
    assertThat(keys.read()).isEqualTo(good);
    assertThat(file("ca.key.damaged-0")).hasSameBinaryContentAs(other.resolve("pki/ca.key"));
  }

  @Test
  void aLostKeyIsNotRestoredFromAnotherCluster() throws Exception {
    KeyDirectory keys = create(data);
    KeyFiles good = keys.read();
    KeyFiles foreign = create(other).read();
    for (String name : FILES) {
      Files.writeString(file(name), "damaged");
      KeyFiles damaged = keys.read();
      assertThat(keys.restoreFrom(foreign, "b", Instant.EPOCH)).as(name).isFalse();
      assertThat(keys.read()).isEqualTo(damaged);
      assertThat(keys.restoreFrom(good, "c", Instant.EPOCH)).as(name).isTrue();
    }
  }

  @Test
  void theInventoryOfRelease060IsRead() throws Exception {
    Files.writeString(
        data.resolve("shared-keys"), "ca\npeer-ca\netcd/ca\nsa\nof-a-later-release\n");
    KeyDirectory keys = new KeyDirectory(data, Set.of());
    assertThat(keys.expected(keys.read()))
        .containsExactly(
            SharedKey.CA, SharedKey.PEER_CA, SharedKey.ETCD_CA, SharedKey.SERVICE_ACCOUNTS);
  }
}
