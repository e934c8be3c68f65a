package io.binnacle.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tck.storage.ReferenceStore;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that join a cluster of store-only nodes.
class StoredJoinTokensTest {
  private static final Instant NOW = Instant.parse("2026-05-01T00:00:00Z");
  private static final JoinToken TOKEN = new JoinToken("abc123", "0123456789abcdef");

  @TempDir private Path certificates;
  private final Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
  private final ReferenceStore storage = new ReferenceStore(System::nanoTime, Duration.ZERO);
  private final StoredJoinTokens tokens = new StoredJoinTokens(storage.store(), clock);

  @BeforeEach
  void makeTheCluster() throws Exception {
    storage.start();
    Pki.open(certificates, List.of(), clock);
    FrontProxyTls.open(certificates, clock);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2380);
    PeerTls.open(
        certificates, new PeerSettings("a", address, "127.0.0.1", new Entrance.Init()), clock);
  }

  @AfterEach
  void stop() {
    storage.close();
  }

  private static int post(PathHandler handler, String path, ObjectValue body) {
    byte[] bytes = JsonWriter.write(body);
    RawRequest request =
        new RawRequest(
            "POST",
            path,
            Query.none(),
            new Headers(Map.of("Content-Length", List.of(Integer.toString(bytes.length)))),
            () -> bytes,
            InetAddress.getLoopbackAddress(),
            List.of());
    try {
      return handler.answer(request).orElseThrow().status();
    } catch (ApiException refused) {
      return refused.status().code();
    }
  }

  private int add(JoinToken token, Instant expiration) {
    return post(tokens.routes(), StoredJoinTokens.PATH, token.toSecret(expiration));
  }

  private int join(String token, String name, boolean storeOnly) {
    return post(
        JoinHandler.ofStoreOnlyServer(
            Optional.of(new FakeMembership()),
            /* cluster= */ Optional.empty(),
            tokens,
            certificates,
            clock),
        JoinHandler.PATH,
        ObjectValue.builder()
            .put("token", token)
            .put("name", name)
            .put("peerAddress", "127.0.0.1:2381")
            .put("nodeKey", "key of " + name)
            .put("storeOnly", storeOnly)
            .build());
  }

  @Test
  void aTokenIsGoodForOneStoreOnlyNode() {
    assertThat(join(TOKEN.text(), "b", true)).isEqualTo(401);
    assertThat(add(TOKEN, NOW.plusSeconds(60))).isEqualTo(201);

    assertThat(join("abc123.0123456789abcdee", "b", true)).isEqualTo(401);
    assertThat(join(TOKEN.text(), "api", false)).isEqualTo(409);
    assertThat(join(TOKEN.text(), "b", true)).isEqualTo(200);
    assertThat(join(TOKEN.text(), "b", true)).isEqualTo(200);
    assertThat(join(TOKEN.text(), "c", true)).isEqualTo(409);
  }

  @Test
  void aTokenThatChangedMeanwhileIsNotReplaced() throws Exception {
    assertThat(add(TOKEN, NOW.plusSeconds(60))).isEqualTo(201);
    ObjectValue read = tokens.find(TOKEN).orElseThrow();

    assertThat(tokens.replace(read)).isTrue();
    assertThat(tokens.replace(read)).isFalse();
  }

  @Test
  void anExpiredTokenIsRejectedAndDeletedWithTheNextOne() throws Exception {
    assertThat(add(TOKEN, NOW)).isEqualTo(201);
    assertThat(join(TOKEN.text(), "b", true)).isEqualTo(401);

    assertThat(add(new JoinToken("other1", TOKEN.secret()), NOW.plusSeconds(60))).isEqualTo(201);

    assertThat(tokens.find(TOKEN)).isEmpty();
  }

  @Test
  void anIdInUseAndABodyWithoutATokenAreRejected() {
    assertThat(add(TOKEN, NOW.plusSeconds(60))).isEqualTo(201);

    assertThat(add(TOKEN, NOW.plusSeconds(60))).isEqualTo(409);
    assertThat(post(tokens.routes(), StoredJoinTokens.PATH, ObjectValue.empty())).isEqualTo(400);
  }
}
