package io.binnacle.controllermanager.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackClientTest {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final ObjectKey POD = new ObjectKey("ns", "p");
  private static final ObjectValue EMPTY = ObjectValue.empty();
  private static final byte[] ONE_MIB_OF_SPACES = " ".repeat(1 << 20).getBytes(UTF_8);

  private final List<RawRequest> sent = new ArrayList<>();
  private final LoopbackClient client =
      new LoopbackClient(
          new CachedObjectReader(
              () -> {
                throw new AssertionError("these tests read nothing from the cache");
              },
              ServerTime.system()),
          this::receive);
  private Response response = new Response.Content(200, "", "{}".getBytes(UTF_8));

  private Response receive(RawRequest request) {
    sent.add(request);
    return response;
  }

  private static final class FakeBody implements ProxiedBody {
    private final Iterator<byte[]> parts;
    private boolean isClosed;

    FakeBody(Stream<byte[]> parts) {
      this.parts = parts.iterator();
    }

    @Override
    public List<byte[]> next() {
      return parts.hasNext() ? List.of(parts.next()) : List.of();
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private FakeBody respondFromBackend(int status, Stream<byte[]> parts) {
    FakeBody body = new FakeBody(parts);
    response = new Response.Proxied(status, "application/json", List.of(), body);
    return body;
  }

  private List<ThrowingCallable> objectCalls(GroupVersionResource resource, ObjectKey key) {
    ObjectValue object =
        EMPTY
            .withAt(Value.of(key.namespace()), "metadata", "namespace")
            .withAt(Value.of(key.name()), "metadata", "name");
    return List.of(
        () -> client.fetch(resource, key, ""),
        () -> client.delete(resource, key, EMPTY),
        () -> client.patch(resource, key, "", Patch.merge(EMPTY)),
        () -> client.create(resource, key, "eviction", EMPTY),
        () -> client.update(resource, "", object),
        () -> client.apply(resource, "status", object));
  }

  /// The code must not be 404, on which controllers delete what refers to the object.
  private void assertRejected(List<ThrowingCallable> calls) {
    for (ThrowingCallable call : calls) {
      assertThatThrownBy(call)
          .isInstanceOfSatisfying(
              ApiFailure.class, e -> assertThat(e.status().code()).isEqualTo(400));
    }
    assertThat(sent).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "..", "p/proxy/x", "/", "p/", "../../x", "p%2Fproxy"})
  void rejectsTextThatIsNotOnePathSegment(String text) {
    assertRejected(objectCalls(PODS, new ObjectKey("ns", text)));
    assertRejected(objectCalls(PODS, new ObjectKey(text, "p")));
    assertRejected(
        List.of(
            () -> client.fetch(PODS, POD, text),
            () -> client.fetchAll(PODS, text, ""),
            () -> client.create(PODS, text, EMPTY)));
    for (GroupVersionResource resource :
        List.of(
            new GroupVersionResource(text, "v1", "pods"),
            new GroupVersionResource("g", text, "pods"),
            new GroupVersionResource("g", "v1", text),
            new GroupVersionResource("g", "v1", "pods/*/" + text))) {
      assertRejected(objectCalls(resource, POD));
      assertRejected(List.of(() -> client.fetchAll(resource, "ns", "")));
    }
  }

  @Test
  void anEmptyNameDoesNotAddressTheCollection() {
    assertRejected(objectCalls(PODS, new ObjectKey("ns", "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"system:node", "a b", "a?watch=true", "a#b", "*", "...", "é+;"})
  void keepsNamesThatRbacAllows(String name) throws Exception {
    client.fetch(new GroupVersionResource("rbac", "v1", "roles"), new ObjectKey("ns", name), "");
    assertThat(sent.getFirst().path()).isEqualTo("/apis/rbac/v1/namespaces/ns/roles/" + name);
    assertThat(sent.getFirst().query().text()).isEmpty();
  }

  @Test
  void listsACustomMetricOfAllPodsWithAnEscapedSelector() throws Exception {
    client.fetchAll(new GroupVersionResource("m", "v1", "pods/*/rps"), "ns", "a&watch=1#");
    assertThat(sent.getFirst().path()).isEqualTo("/apis/m/v1/namespaces/ns/pods/*/rps");
    assertThat(sent.getFirst().query().text()).isEqualTo("labelSelector=a%26watch%3D1%23");
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 500})
  void stopsReadingAnOversizedResponseOfABackend(int status) {
    FakeBody body = respondFromBackend(status, Collections.nCopies(40, ONE_MIB_OF_SPACES).stream());
    assertThatThrownBy(() -> client.fetch(PODS, POD, "proxy"))
        .isInstanceOf(ApiFailure.class)
        .hasMessageContaining("larger than 16777216 bytes");
    assertThat(body.parts).hasNext();
    assertThat(body.isClosed).isTrue();
  }

  @Test
  void readsLargeLists() throws Exception {
    byte[] list = "{\"items\":[{}]}".getBytes(UTF_8);
    List<byte[]> parts = new ArrayList<>(Collections.nCopies(15, ONE_MIB_OF_SPACES));
    parts.add(list);
    respondFromBackend(200, parts.stream());
    assertThat(client.fetchAll(PODS, "", "")).hasSize(1);

    parts.addAll(Collections.nCopies(5, ONE_MIB_OF_SPACES));
    response = new Response.Content(200, "", List.of(), parts);
    assertThat(client.fetchAll(PODS, "", "")).as("the server's own lists").hasSize(1);
  }

  @Test
  void aBadResponseOfABackendIsAFailureToRetry() {
    for (Stream<byte[]> parts :
        List.of(
            Stream.of("<html>".getBytes(UTF_8)),
            Stream.of("[]".getBytes(UTF_8)),
            Stream.<byte[]>generate(
                () -> {
                  throw new UncheckedIOException(new IOException("connection reset"));
                }))) {
      respondFromBackend(200, parts);
      assertThatThrownBy(() -> client.fetch(PODS, POD, ""))
          .isInstanceOfSatisfying(
              ApiFailure.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.UNAVAILABLE));
    }
  }

  /// Controllers copy these messages into Events and conditions.
  @ParameterizedTest
  @ValueSource(strings = {"%s", "{\"message\":\"%s\"}"})
  void truncatesErrorMessagesOfABackend(String format) {
    respondFromBackend(500, Stream.of(format.replace("%s", "x".repeat(100_000)).getBytes(UTF_8)));
    assertThatThrownBy(() -> client.fetch(PODS, POD, "")).hasMessage("x".repeat(2048));
  }
}
