package io.binnacle.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.cluster.store.StoredNames;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a store and a data directory record about the shared keys. Every later release reads these
/// bytes.
class StoredKeysTest {
  private static final Bytes SEALED_KEY = Bytes.utf8("/binnacle/sealed-keys/2c984dd84cd3765d");
  private static final String SEALED_VALUE =
      """
      Qk5DTEJLVVAAAgBOAAAAAAAAAAAAAAAAAAAAAAEAAAAFMC43LjBz1Rq72Jy4GW8O+2iS+U1o/MwsNfC4Rgnl8SxV
      3YWrqBBuOHC/heZ3kaq055yiLn2vyCCeAAAAADeLnbSsTGvlsKzqzgTSjBCKujwnSvN4aRhwEZ3ibKN/hZXQ3LoN
      ge9B12cohkoJVwEHKkHqfEWHAQAAACDwmgHmbwgGU1L2XdBePmMkM7JwwlECrCjaIAXgxHFUU5VUxEtlPQdG6ohB
      BqkciwnDBs57EJHNOLyKISdjLTIg
      """;

  private final ReferenceStore backend = new ReferenceStore(System::nanoTime, Duration.ZERO);
  private final Store store = backend.store();
  @TempDir private Path pki;

  @BeforeEach
  void start() {
    backend.start();
  }

  @AfterEach
  void stop() {
    backend.close();
  }

  private static BackupKey key(int fill) throws Exception {
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) fill);
    return BackupKey.parse("key", bytes);
  }

  @Test
  void sealedKeysAreFoundAndOpenedByTheirBackupKey() throws Exception {
    InternalKeys.put(store, SEALED_KEY, Bytes.wrap(Base64.getMimeDecoder().decode(SEALED_VALUE)));
    KeyFiles others = new KeyFiles(pki, Map.of("ca.key", Bytes.utf8("other")));

    assertThat(SealedKeys.read(store, key(1))).isEmpty();
    SealedKeys.write(store, key(1), others, new Random(1));

    assertThat(SealedKeys.read(store, key(0)).orElseThrow().files())
        .isEqualTo(Map.of("pki/ca.key", Bytes.utf8("secret")));
    assertThat(SealedKeys.read(store, key(1)).orElseThrow().files())
        .isEqualTo(Map.of("pki/ca.key", Bytes.utf8("other")));
  }

  @Test
  void theFingerprintsOfTokenKeysAreSortedLines() throws Exception {
    Bytes key = Bytes.utf8("/binnacle/service-account-keys");
    InternalKeys.put(store, key, Bytes.utf8("sha256:0123456789abcdef\nsha256:ffff"));
    StoredNames names = new StoredNames(store, key.utf8());

    names.addAll(List.of("sha256:aaaa", "sha256:ffff"));

    assertThat(names.read().orElseThrow())
        .containsExactly("sha256:0123456789abcdef", "sha256:aaaa", "sha256:ffff");
  }

  /// Servers that are upgraded at different times must arrive at the same key.
  @Test
  void theBackupKeyFollowsFromTheKeyOfTheCa() throws Exception {
    Files.writeString(pki.resolve("ca.key"), "a CA's key\n");

    SharedKey.BACKUP.createIfMissing(pki, Clock.systemUTC());

    assertThat(pki.resolve("backup.key"))
        .hasContent("zA/c2ilGFaYIsvKVAXRz2LIMBeHr7QrS4cTPMMnt0TQ=");
  }
}
