package io.binnacle.server;

import static io.binnacle.server.SharedStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.audit.AuditOptions;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.MemberServer.Answer;
import io.binnacle.server.encryption.ConfiguredEncryption;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.EncryptionOptions;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Keys are replaced while a server runs, and between its starts.
@Timeout(180)
@Tag(Tier.FULL)
class EncryptionOnServerTest {
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String OLD =
      "{aescbc: {keys: [{name: old, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}";
  private static final String NEW =
      "{aesgcm: {keys: [{name: new, secret: ZmVkY2JhOTg3NjU0MzIxMA==}]}}";
  private static final String WITH_NEW = "k8s:enc:aesgcm:v1:new:";

  private static final Optional<ExtensionChoice> KEY_PROVIDER =
      Optional.of(ExtensionChoice.of(ExtensionPoint.ENCRYPTION, FakeKeyProvider.NAME, "test"));

  /// A metric of key services in the table of `docs/security/encryption.md`, with its labels.
  private static final Pattern METRIC =
      Pattern.compile("(?m)^\\| `(apiserver_envelope_encryption_(?:key_id|dek)\\w+)\\{(.*?)}`");

  private static final String IDENTITY = "{identity: {}}";
  private static final Bytes RECORD = Bytes.utf8("/binnacle/encrypted-resources");

  private final SharedStore store = new SharedStore();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    store.close();
  }

  private MemberServer start(EncryptionOptions encryption) throws Exception {
    return new MemberServer(
            store.member("a"), directory, ControllerOptions.none(), encryption, AuditOptions.NONE)
        .ready();
  }

  private Path file() {
    return directory.resolve("encryption.yaml");
  }

  private EncryptionOptions withFile(Optional<ExtensionChoice> keyProvider) {
    return new EncryptionOptions(
        Optional.of(file()),
        /* automaticReload= */ true,
        /* encryptsSecrets= */ false,
        /* acceptsPlainSecrets= */ false,
        keyProvider);
  }

  /// Writes the file, and returns its hash.
  private String configure(String... providers) throws Exception {
    return configureFor("secrets", providers);
  }

  private String configureFor(String resource, String... providers) throws Exception {
    String content =
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources: [{resources: [%s], providers: [%s]}]
        """
            .formatted(resource, String.join(", ", providers));
    Path next = Files.writeString(directory.resolve("next"), content);
    Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE);
    return Sha256.hex(content);
  }

  private static Answer create(MemberServer server, String name, String value) {
    return server.send(
        "POST " + SECRETS,
        "{\"metadata\": {\"name\": \"%s\"}, \"stringData\": {\"k\": \"%s\"}}"
            .formatted(name, value));
  }

  private static String name(ObjectValue secret) {
    return secret.text("metadata", "name").orElseThrow();
  }

  private static String value(ObjectValue secret) {
    byte[] value = Base64.getDecoder().decode(secret.text("data", "k").orElseThrow());
    return new String(value, StandardCharsets.UTF_8);
  }

  /// The values of the Secrets by their names.
  private static Map<String, String> list(MemberServer server) {
    Answer list = server.get(SECRETS);
    assertThat(list.code()).as(list.text()).isEqualTo(200);
    return list.body().items("items").stream()
        .map(ObjectValue.class::cast)
        .collect(Collectors.toMap(EncryptionOnServerTest::name, EncryptionOnServerTest::value));
  }

  /// The Secrets as the store has them.
  private List<String> stored() throws Exception {
    KeyRange secrets = KeyRange.prefix(Bytes.utf8("/registry/secrets/"));
    return store.state.list(secrets, ListOptions.latest()).entries().stream()
        .map(entry -> entry.value().utf8())
        .toList();
  }

  /// Asks for passes until one is complete, as `secrets reencrypt` does.
  private static void reencrypt(MemberServer server) {
    Answer pass;
    do {
      pass = server.send("POST /binnacle/reencrypt", "{}");
      assertThat(pass.code()).as(pass.text()).isEqualTo(200);
    } while (!pass.body().has("purge"));
  }

  /// Creates Secrets without a pause, and then changes them in turn.
  private static final class Writer {
    private static final int OBJECTS = 200;

    /// What was acknowledged, as `name=value`.
    final Set<String> written = ConcurrentHashMap.newKeySet();

    final Map<String, String> newest = new ConcurrentHashMap<>();
    private final AtomicInteger writes = new AtomicInteger();
    private final Future<?> running;
    private volatile boolean stopped;

    Writer(MemberServer server, String prefix, ExecutorService threads) {
      running = threads.submit(() -> write(server, prefix));
    }

    private void write(MemberServer server, String prefix) {
      for (int i = 0; !stopped; i++) {
        String name = prefix + i % OBJECTS;
        String value = "v" + i;
        Answer answer =
            i < OBJECTS
                ? create(server, name, value)
                : server.merge(
                    SECRETS + "/" + name, "{\"stringData\": {\"k\": \"" + value + "\"}}");
        assertThat(answer.code()).as(answer.text()).isEqualTo(i < OBJECTS ? 201 : 200);
        written.add(name + "=" + value);
        newest.put(name, value);
        writes.incrementAndGet();
      }
    }

    /// Returns when the write that is under way and some later ones are acknowledged.
    void awaitWrites() throws Exception {
      int before = writes.get();
      eventually("writes", () -> running.isDone() || writes.get() > before + 10);
      if (running.isDone()) {
        running.get();
      }
    }
  }

  private static void awaitWrites(List<Writer> writers) throws Exception {
    for (Writer writer : writers) {
      writer.awaitWrites();
    }
  }

  /// Returns what a watch reports until the Secret `end`, as `name=value`.
  private static Set<String> watched(Stream<String> lines) {
    Set<String> seen = new HashSet<>();
    for (Iterator<String> events = lines.iterator(); ; ) {
      String line = events.next();
      ObjectValue event = JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8));
      assertThat(event.text("type").orElseThrow()).as(line).isIn("ADDED", "MODIFIED");
      ObjectValue secret = event.object("object").orElseThrow();
      seen.add(name(secret) + "=" + value(secret));
      if (name(secret).equals("end")) {
        return seen;
      }
    }
  }

  @Test
  void aServerStartsWithoutTheKeyOfItsOwnConfigMaps() throws Exception {
    configureFor("configmaps", OLD);
    start(withFile(Optional.empty())).close();
    configureFor("configmaps", NEW);

    try (MemberServer server = start(withFile(Optional.empty()))) {
      assertThat(server.get("/api/v1/namespaces/kube-system/configmaps").text())
          .contains("the object is encrypted with the aescbc key");
      assertThat(create(server, "a", "b").code()).isEqualTo(201);
      assertThat(server.get("/readyz").code()).isEqualTo(200);
    }
  }

  private static EncryptionOptions generatedKey() {
    return new EncryptionOptions(
        Optional.empty(),
        /* automaticReload= */ false,
        /* encryptsSecrets= */ true,
        /* acceptsPlainSecrets= */ false,
        Optional.empty());
  }

  private void assertStopsWithout(String resources, EncryptionOptions encryption) throws Exception {
    try (MemberServer server =
        new MemberServer(
            store.member("a"),
            directory,
            ControllerOptions.none(),
            encryption,
            AuditOptions.NONE)) {
      assertThatThrownBy(server::ready)
          .hasMessageStartingWith(
              "the cluster encrypts " + resources + ", but this server has no key");
    }
  }

  /// The record is stored data, so its key and lines never change.
  @Test
  void aServerWithoutKeysForAnEncryptedResourceStopsUntilAllIsDecrypted() throws Exception {
    configureFor("secrets, '*.apps'", OLD);
    start(withFile(Optional.empty())).close();
    assertThat(store.state.read(RECORD, ReadOptions.latest()).entry().orElseThrow().value().utf8())
        .isEqualTo("*.apps\nsecrets");

    assertStopsWithout("*.apps, secrets", EncryptionOptions.NONE);
    configureFor("secrets, deployments.apps", OLD);
    assertStopsWithout("*.apps", withFile(Optional.empty()));
    configureFor("'*.*'", IDENTITY);
    assertStopsWithout("*.apps, secrets", withFile(Optional.empty()));

    configureFor("'*.*'", IDENTITY, OLD);
    try (MemberServer server = start(withFile(Optional.empty()))) {
      reencrypt(server);
    }
    start(EncryptionOptions.NONE).close();
  }

  @Test
  void encryptedSecretsStopAServerWithoutKeysEvenIfTheStoreHasNoRecord() throws Exception {
    configure(OLD);
    try (MemberServer server = start(withFile(Optional.empty()))) {
      assertThat(create(server, "a", "b").code()).isEqualTo(201);
    }
    store.state.commit(new Commit(List.of(), List.of(new Change.Delete(RECORD)), Deadline.usual()));

    assertStopsWithout("secrets", EncryptionOptions.NONE);
  }

  @Test
  void aFileWithoutKeysIsNotLoadedAndFailsTheReencryption() throws Exception {
    configure(OLD);
    try (MemberServer server = start(withFile(Optional.empty()))) {
      configureFor("configmaps", NEW);
      eventually(
          "the reload fails",
          () -> server.get("/metrics").text().matches("(?s).*encryption[^\n]*failure[^\n]*} 1.*"));

      assertThat(create(server, "a", "b").code()).isEqualTo(201);
      assertThat(stored()).singleElement().asString().startsWith("k8s:enc:aescbc:v1:old:");
      assertThat(server.send("POST /binnacle/reencrypt", "{}").text())
          .contains("server a has not loaded the changes");
    }
  }

  @Test
  void theGeneratedKeyStaysInUseBesideAConfiguration() throws Exception {
    try (MemberServer server = start(generatedKey())) {
      assertThat(create(server, "first", "1").code()).isEqualTo(201);
    }
    configureFor("configmaps", NEW, IDENTITY);
    try (MemberServer server = start(withFile(Optional.empty()))) {
      assertThat(create(server, "second", "2").code()).isEqualTo(201);
    }
    assertThat(stored())
        .hasSize(2)
        .allMatch(value -> value.startsWith("k8s:enc:secretbox:v1:key-"));

    configureFor("'*.*'", NEW, IDENTITY);
    try (MemberServer server = start(withFile(Optional.empty()))) {
      assertThat(list(server)).isEqualTo(Map.of("first", "1", "second", "2"));
      reencrypt(server);
    }
    assertThat(stored()).allMatch(value -> value.startsWith(WITH_NEW));
  }

  @Test
  void anEmptyPatchEncryptsWithTheNewKeyOnce() throws Exception {
    configure(OLD);
    try (MemberServer server = start(withFile(Optional.empty()))) {
      assertThat(create(server, "a", "b").code()).isEqualTo(201);
      String hash = configure(NEW, OLD);
      eventually("the file is loaded", () -> server.get("/metrics").text().contains(hash));

      assertThat(server.merge(SECRETS + "/a", "{}").code()).isEqualTo(200);
      List<String> rewritten = stored();
      assertThat(server.merge(SECRETS + "/a", "{}").code()).isEqualTo(200);

      assertThat(rewritten).singleElement().asString().startsWith(WITH_NEW);
      assertThat(stored()).isEqualTo(rewritten);
      assertThat(list(server)).containsEntry("a", "b");
    }
  }

  @Test
  void aRotationUnderLoadLosesNothing() throws Exception {
    configure(OLD);
    Map<String, String> expected = new HashMap<>(Map.of("idle", "first", "end", "last"));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        MemberServer server = start(withFile(Optional.empty()));
        Stream<String> watch = server.watch(SECRETS + "?watch=true")) {
      Future<Set<String>> watched = threads.submit(() -> watched(watch));
      assertThat(create(server, "idle", "first").code()).isEqualTo(201);
      List<Writer> writers =
          List.of(new Writer(server, "a", threads), new Writer(server, "b", threads));
      awaitWrites(writers);
      assertThat(stored())
          .isNotEmpty()
          .allMatch(value -> value.startsWith("k8s:enc:aescbc:v1:old:"));

      configure(NEW, OLD);
      do {
        awaitWrites(writers);
      } while (stored().stream().noneMatch(value -> value.startsWith(WITH_NEW)));
      // No write with the old key is under way after these.
      awaitWrites(writers);
      reencrypt(server);
      String hash = configure(NEW);
      do {
        awaitWrites(writers);
      } while (!server.get("/metrics").text().contains(hash));
      awaitWrites(writers);

      for (Writer writer : writers) {
        writer.stopped = true;
        writer.running.get();
        expected.putAll(writer.newest);
      }
      assertThat(create(server, "end", "last").code()).isEqualTo(201);
      Set<String> seen = watched.get();
      writers.forEach(writer -> assertThat(writer.written).allMatch(seen::contains));
      assertThat(list(server)).isEqualTo(expected);
    }
    assertThat(stored()).hasSize(expected.size()).allMatch(value -> value.startsWith(WITH_NEW));
    try (MemberServer server = start(withFile(Optional.empty()))) {
      assertThat(list(server)).isEqualTo(expected);
    }
  }

  @Test
  void secretsPassToAKeyProviderAndFromItWithoutBeingStoredInPlainText() throws Exception {
    Map<String, String> expected = Map.of("s", "value");
    try (MemberServer server = start(generatedKey())) {
      assertThat(create(server, "s", "value").code()).isEqualTo(201);
    }
    assertThat(stored()).singleElement().asString().startsWith("k8s:enc:secretbox:v1:key-");

    try (MemberServer server =
        start(
            new EncryptionOptions(
                Optional.empty(),
                /* automaticReload= */ false,
                /* encryptsSecrets= */ false,
                /* acceptsPlainSecrets= */ false,
                KEY_PROVIDER))) {
      assertThat(list(server)).isEqualTo(expected);
      reencrypt(server);
      hasTheDocumentedMetrics(server);
    }
    assertThat(stored()).singleElement().asString().startsWith("k8s:enc:kms:v2:my-keys:");

    configure(NEW, "{kms: {apiVersion: v2, name: my-keys}}");
    try (MemberServer server = start(withFile(KEY_PROVIDER))) {
      assertThat(list(server)).isEqualTo(expected);
      reencrypt(server);
    }
    assertThat(stored()).singleElement().asString().startsWith(WITH_NEW);
  }

  private static void hasTheDocumentedMetrics(MemberServer server) throws Exception {
    String scrape = server.get("/metrics").text();
    String docs = Files.readString(Checkout.resolve("docs/security/encryption.md"));
    List<MatchResult> metrics = METRIC.matcher(docs).results().toList();
    assertThat(metrics).hasSize(4);
    for (MatchResult metric : metrics) {
      String sample =
          scrape
              .lines()
              .filter(line -> line.startsWith(metric.group(1) + "{"))
              .findAny()
              .orElse("");
      assertThat(
              Pattern.compile("(\\w+)=\"").matcher(sample).results().map(label -> label.group(1)))
          .as(metric.group(1))
          .containsExactlyInAnyOrder(metric.group(2).split(",", -1));
    }
  }

  @Test
  void aKmsPluginDecryptsTheKeyAfterARestart() throws Exception {
    try (FakeKmsPlugin plugin = new FakeKmsPlugin()) {
      configure(
          "{kms: {apiVersion: v2, name: vault, timeout: 1m, endpoint: '%s'}}"
              .formatted(plugin.endpoint()));
      try (MemberServer server = start(withFile(Optional.empty()))) {
        assertThat(create(server, "s", "value").code()).isEqualTo(201);
      }
      assertThat(stored()).singleElement().asString().startsWith("k8s:enc:kms:v2:vault:");
      try (MemberServer server = start(withFile(Optional.empty()))) {
        assertThat(list(server)).isEqualTo(Map.of("s", "value"));
        assertThat(server.get("/readyz?verbose").text()).contains("[+]kms-providers ok");
      }
    }
  }

  @Test
  void aFileThatLeavesOutTheKeyProviderIsRejected() throws Exception {
    configure(NEW);
    assertThatThrownBy(() -> ConfiguredEncryption.check(withFile(KEY_PROVIDER)))
        .hasMessage(
            file()
                + ": the key provider is not used; add the provider kms: {apiVersion: v2, name:"
                + " my-keys}, or remove its section from the configuration");
  }
}
