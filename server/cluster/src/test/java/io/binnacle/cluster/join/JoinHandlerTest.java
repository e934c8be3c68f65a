package io.binnacle.cluster.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinHandlerTest {
  private static final Instant NOW = Instant.parse("2026-05-01T00:00:00Z");
  private static final String GOOD = "abc123.0123456789abcdef";

  @TempDir Path certificates;

  private final Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
  private final FakeSecrets secrets = new FakeSecrets();
  private final List<String> featuresInUse = new ArrayList<>();
  private JoinHandler handler;

  @BeforeEach
  void makeTheCluster() throws Exception {
    Pki.open(certificates, List.of(), clock);
    PeerTls.open(
        certificates,
        new PeerSettings(
            "a",
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 2380),
            "127.0.0.1",
            new Entrance.Init()),
        clock);
    FrontProxyTls.open(certificates, clock);
    secrets.put("abc123", token("abc123", "0123456789abcdef", "2026-05-01T01:00:00Z"));
    handler = handler(Optional.of(new FakeMembership()));
  }

  private JoinHandler handler(Optional<Membership> membership) {
    return new JoinHandler(
        membership,
        /* cluster= */ Optional.empty(),
        () -> featuresInUse,
        secrets,
        certificates,
        clock);
  }

  private static Map<String, String> token(String id, String secret, String expiration) {
    return Map.of(
        "token-id",
        id,
        "token-secret-sha256",
        JoinToken.hash(secret),
        "expiration",
        expiration,
        "usage-bootstrap-binnacle-member",
        "true");
  }

  private static RawRequest post(String body) {
    byte[] bytes = body.getBytes(UTF_8);
    return new RawRequest(
        "POST",
        "/binnacle/join",
        Query.none(),
        new Headers(Map.of("Content-Length", List.of(Integer.toString(bytes.length)))),
        () -> bytes,
        InetAddress.getLoopbackAddress(),
        List.of());
  }

  private static RawRequest join(String token, String name, String address) {
    return join(token, name, address, "key of " + name);
  }

  private static RawRequest join(String token, String name, String address, String nodeKey) {
    return post(
        "{\"token\":\"%s\",\"name\":\"%s\",\"peerAddress\":\"%s\",\"nodeKey\":\"%s\"}"
            .formatted(token, name, address, nodeKey));
  }

  private int statusOf(RawRequest request) {
    return catchThrowableOfType(ApiException.class, () -> handler.answer(request)).status().code();
  }

  @Test
  void aNodeMustKnowTheFeaturesInUse() {
    featuresInUse.add("encryption");
    assertThat(
            catchThrowableOfType(
                ApiException.class, () -> handler.answer(join(GOOD, "b", "127.0.0.1:2381"))))
        .hasMessageContaining("this server's release does not support (encryption)");
    String newer =
        """
        {"token": "%s", "name": "c", "peerAddress": "127.0.0.1:2382", "features": ["encryption"]}
        """
            .formatted(GOOD);
    assertThat(handler.answer(post(newer)).orElseThrow().status()).isEqualTo(200);
  }

  @Test
  void aGoodTokenGetsTheClusterItsMembersAndTheSharedFiles() throws Exception {
    Response.Content answer =
        (Response.Content) handler.answer(join(GOOD, "b", "127.0.0.1:2381")).orElseThrow();
    ObjectValue told = (ObjectValue) JsonReader.read(answer.body().toArray());
    assertThat(told.text("cluster")).contains("the-cluster");
    assertThat(told.object("members").orElseThrow())
        .isEqualTo(ObjectValue.of("a", Value.of("127.0.0.1:2380")));
    ObjectValue files = told.object("files").orElseThrow();
    assertThat(files.names())
        .containsExactlyInAnyOrder(
            "pki/ca.crt",
            "pki/ca.key",
            "pki/front-proxy-ca.crt",
            "pki/front-proxy-ca.key",
            "pki/peer-ca.crt",
            "pki/peer-ca.key",
            "pki/sa.key",
            "pki/sa.pub");
    assertThat(files.text("pki/ca.key")).contains(Files.readString(certificates.resolve("ca.key")));
  }

  @Test
  void aServerOfASharedStoreGivesItsFilesAndNamesNoMembers() throws Exception {
    handler =
        new JoinHandler(
            Optional.empty(), Optional.of("the-database"), List::of, secrets, certificates, clock);
    Response.Content answer =
        (Response.Content) handler.answer(join(GOOD, "b", "127.0.0.1:2380")).orElseThrow();
    ObjectValue told = (ObjectValue) JsonReader.read(answer.body().toArray());
    assertThat(told.text("cluster")).contains("the-database");
    assertThat(told.object("members")).contains(ObjectValue.empty());
    assertThat(told.text("files", "pki/sa.key"))
        .contains(Files.readString(certificates.resolve("sa.key")));
    assertThat(statusOf(join(GOOD, "c", "127.0.0.1:2380"))).as("a used token").isEqualTo(409);
  }

  @Test
  void readingTokenSecretsDoesNotAllowJoining() {
    JoinToken token = JoinToken.random(new Random(7));
    ObjectValue stored = token.toSecret(NOW.plusSeconds(60));
    ObjectValue texts = stored.object("stringData").orElseThrow();
    secrets.put(
        token.id(),
        texts.names().stream()
            .collect(Collectors.toMap(name -> name, name -> texts.text(name).orElseThrow())));

    assertThat(texts.text("token-secret").orElseThrow())
        .as("kubeadm can list the token")
        .matches("[a-z0-9]{16}");
    String read = secrets.readable();
    assertThat(read).contains(token.id()).doesNotContain(token.secret());
    for (String word : read.split("\\s+", -1)) {
      assertThat(statusOf(join(token.id() + "." + word, "b", "127.0.0.1:2381"))).isEqualTo(401);
    }
    assertThat(handler.answer(join(token.text(), "b", "127.0.0.1:2381"))).isPresent();
  }

  /// Whoever could read it then may still have it.
  @Test
  void aTokenThatIsKeptInPlainGetsNothing() {
    secrets.put(
        "abc123",
        Map.of(
            "token-id", "abc123",
            "token-secret", "0123456789abcdef",
            "expiration", "2026-05-01T01:00:00Z",
            "usage-bootstrap-binnacle-member", "true"));
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381"))).isEqualTo(401);
  }

  @Test
  void aTokenIsGoodForOneNode() {
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381"))).isPresent();

    assertThat(
            catchThrowableOfType(
                ApiException.class, () -> handler.answer(join(GOOD, "c", "127.0.0.1:2382"))))
        .satisfies(failure -> assertThat(failure.status().code()).isEqualTo(409))
        .hasMessageContaining("was already used by server \"b\"")
        .hasMessageContaining("binnacle member token");
  }

  @Test
  void ofNodesThatJoinAtOnceWithOneTokenOneGetsIn() throws Exception {
    int nodes = 16;
    CyclicBarrier together = new CyclicBarrier(nodes);
    List<Future<Integer>> answers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < nodes; i++) {
        RawRequest request = join(GOOD, "node-" + i, "127.0.0.1:" + (3000 + i));
        answers.add(
            threads.submit(
                () -> {
                  together.await();
                  try {
                    return handler.answer(request).orElseThrow().status();
                  } catch (ApiException refused) {
                    return refused.status().code();
                  }
                }));
      }
    }
    List<Integer> statuses = new ArrayList<>();
    for (Future<Integer> answer : answers) {
      statuses.add(answer.get());
    }
    assertThat(statuses).containsOnlyOnce(200);
    assertThat(statuses).filteredOn(status -> status != 200).containsOnly(409);
  }

  @Test
  void onlyTheSameServerMayRetryAnInterruptedJoin() {
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381", "mine"))).isPresent();

    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2391", "mine"))).isPresent();
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381", "other"))).isEqualTo(409);
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381", ""))).isEqualTo(409);
    assertThat(statusOf(join(GOOD, "c", "127.0.0.1:2381", "mine"))).isEqualTo(409);
  }

  @Test
  void aNodeWithoutAKeyJoinsOnce() {
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381", ""))).isPresent();
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381", ""))).isEqualTo(409);
  }

  @Test
  void aStoreOnlyNodeIsRejectedAndLeavesTheTokenUnused() {
    RawRequest storeOnly =
        post(
            "{\"token\":\"%s\",\"name\":\"c\",\"peerAddress\":\"c:1\",\"storeOnly\":true}"
                .formatted(GOOD));

    assertThat(catchThrowableOfType(ApiException.class, () -> handler.answer(storeOnly)))
        .hasMessageContaining("join without --store-only");
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381"))).isPresent();
  }

  @Test
  void aRejectedNameLeavesTheTokenUnused() {
    assertThat(statusOf(join(GOOD, "a", "127.0.0.1:2381"))).isEqualTo(409);
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381"))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "abc123",
        "abc123.0123456789abcdee",
        "abc124.0123456789abcdef",
        "ABC123.0123456789abcdef"
      })
  void anotherTokenGetsNothing(String token) {
    assertThat(statusOf(join(token, "b", "127.0.0.1:2381"))).isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({
    "2026-05-01T00:00:01Z,200",
    "2026-05-01T02:00:00+01:59,200",
    "2026-05-01T00:00:00Z,401",
    "2026-05-01T01:00:00+02:00,401",
    "tomorrow,401",
  })
  void aTokenIsGoodUntilItExpires(String expiration, int status) {
    secrets.put("abc123", token("abc123", "0123456789abcdef", expiration));
    RawRequest request = join(GOOD, "b", "127.0.0.1:2381");
    int answered =
        status == 200 ? handler.answer(request).orElseThrow().status() : statusOf(request);
    assertThat(answered).isEqualTo(status);
  }

  @Test
  void aTokenForSomethingElseGetsNothing() {
    secrets.put("abc123", Map.of("token-id", "abc123", "token-secret", "0123456789abcdef"));
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381"))).isEqualTo(401);
    secrets.type = "Opaque";
    secrets.put("abc123", token("abc123", "0123456789abcdef", "2026-05-01T01:00:00Z"));
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381"))).isEqualTo(401);
  }

  @Test
  void aStoreThatIsNotReadYetIsNoReasonToReject() {
    secrets.ready = false;
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381"))).isEqualTo(503);
  }

  @Test
  void reportsATakenNameOrAddressWithARemedy() {
    assertThat(
            catchThrowableOfType(
                ApiException.class, () -> handler.answer(join(GOOD, "a", "127.0.0.1:2381"))))
        .satisfies(failure -> assertThat(failure.status().code()).isEqualTo(409))
        .hasMessageContaining("is already a member \"a\" at 127.0.0.1:2380")
        .hasMessageContaining("binnacle member remove a");
    assertThat(
            catchThrowableOfType(
                ApiException.class, () -> handler.answer(join(GOOD, "b", "127.0.0.1:2380"))))
        .satisfies(failure -> assertThat(failure.status().code()).isEqualTo(409))
        .hasMessageContaining("--peer-port");
  }

  @ParameterizedTest
  @CsvSource({
    "B,127.0.0.1:2381",
    "../b,127.0.0.1:2381",
    "b,127.0.0.1",
    "b,127.0.0.1:0",
    "b,'a b:1'"
  })
  void aNameOrAnAddressThatIsNoneIsABadRequest(String name, String address) {
    assertThat(statusOf(join(GOOD, name, address))).isEqualTo(400);
  }

  @Test
  void aStoreThatIsNotReplicatedHasNoCluster() {
    handler = handler(Optional.empty());
    assertThat(statusOf(join(GOOD, "b", "127.0.0.1:2381"))).isEqualTo(404);
    assertThat(statusOf(join("wrong", "b", "127.0.0.1:2381"))).isEqualTo(401);
  }

  @Test
  void otherPathsAreNotItsOwn() {
    RawRequest other =
        new RawRequest(
            "GET",
            "/binnacle/members",
            Query.none(),
            Headers.none(),
            () -> new byte[0],
            InetAddress.getLoopbackAddress(),
            List.of());
    assertThat(handler.answer(other)).isEmpty();
  }

  @Test
  void rejectsABodyThatIsNotJson() {
    assertThat(statusOf(post("not json"))).isEqualTo(400);
  }

  @Test
  void limitsTheBodyByItsBytesAndNotByContentLength() {
    Headers lying = new Headers(Map.of("Content-Length", List.of("2")));
    assertThat(statusOf(post(" ".repeat(16 << 10) + "{}").withHeaders(lying))).isEqualTo(413);
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381").withHeaders(Headers.none())))
        .isPresent();
  }

  private static final class FakeAudit implements AuditTrail {
    private final List<String> recorded = new ArrayList<>();
    private boolean isWritable = true;

    @Override
    public void annotate(String key, String value) {
      recorded.add(key + "=" + value);
    }

    @Override
    public boolean authenticated(UserInfo user) {
      recorded.add(user.name());
      return isWritable;
    }
  }

  @Test
  void auditsTheUserAndTheNodeName() {
    FakeAudit audit = new FakeAudit();
    assertThat(handler.answer(join(GOOD, "b", "127.0.0.1:2381"), audit)).isPresent();
    assertThat(audit.recorded)
        .containsExactly("binnacle.io/joining-node=b", "system:bootstrap:abc123");
  }

  @Test
  void auditsNoUserForAnInvalidToken() {
    FakeAudit audit = new FakeAudit();
    RawRequest request = join("abc123.ffffffffffffffff", "b", "127.0.0.1:2381");
    assertThatThrownBy(() -> handler.answer(request, audit)).hasMessage("Unauthorized");
    assertThat(audit.recorded).containsExactly("binnacle.io/joining-node=b");
  }

  @Test
  void failsWithoutUsingTheTokenIfTheAuditEventIsLost() {
    FakeAudit audit = new FakeAudit();
    audit.isWritable = false;
    assertThatThrownBy(() -> handler.answer(join(GOOD, "b", "127.0.0.1:2381"), audit))
        .hasMessageContaining("failed to store audit event");
    assertThat(handler.answer(join(GOOD, "c", "127.0.0.1:2382"))).isPresent();
  }
}
