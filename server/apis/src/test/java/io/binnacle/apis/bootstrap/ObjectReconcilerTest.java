package io.binnacle.apis.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObjectReconcilerTest {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  private final List<String> requests = new CopyOnWriteArrayList<>();

  private static ObjectValue namespace(String name) {
    return ObjectValue.of("apiVersion", Value.of("v1"))
        .with("kind", Value.of("Namespace"))
        .with("metadata", ObjectValue.of("name", Value.of(name)));
  }

  private static void reconcile(Function<RawRequest, Response> api, String... names)
      throws Exception {
    BootstrapObjects wanted = () -> Stream.of(names).map(ObjectReconcilerTest::namespace).toList();
    new ObjectReconciler(BuiltInApis.catalog(), api).reconcile(wanted);
  }

  /// Reconciles with an API in which nothing exists and every creation fails.
  private void reconcile(ApiException failure) throws Exception {
    reconcile(request -> answer(request, failure), "n");
  }

  /// Reconciles the namespaces `a`, `b` and `c` with an API that has some of them.
  private void reconcileWith(String... existing) throws Exception {
    Set<String> names = new ConcurrentSkipListSet<>(List.of(existing));
    reconcile(request -> answer(request, names), "a", "b", "c");
    assertThat(names).containsExactlyInAnyOrder("a", "b", "c");
  }

  private Response answer(RawRequest request, Set<String> names) {
    boolean isGet = request.method().equals("GET");
    String name =
        isGet
            ? request.path().substring(request.path().lastIndexOf('/') + 1)
            : JsonReader.readStored(request.body().read()).text("metadata", "name").orElseThrow();
    requests.add(request.method() + " " + name);
    int status = isGet ? (names.contains(name) ? 200 : 404) : (names.add(name) ? 201 : 409);
    return new Response.Content(status, "application/json", JsonWriter.write(namespace(name)));
  }

  private Response answer(RawRequest request, ApiException failure) {
    requests.add(request.method());
    ApiException error =
        request.method().equals("GET") ? ApiErrors.notFound(NAMESPACES, "n") : failure;
    return new Response.Content(
            error.status().code(), "application/json", JsonWriter.write(error.toValue()))
        .withFailureSource(error.source());
  }

  @Test
  void theServerStartsWithoutWhatAWebhookRejects() throws Exception {
    reconcile(new ApiException(ApiErrors.internal("no answer").status(), FailureSource.WEBHOOK));
    assertThat(requests).containsExactly("GET", "POST");
  }

  @Test
  void readsOneObjectPerKindInANewCluster() throws Exception {
    reconcileWith();
    assertThat(requests)
        .startsWith("GET a")
        .containsExactlyInAnyOrder("GET a", "POST a", "POST b", "POST c");
  }

  @Test
  void anObjectThatExistsAfterAllIsRead() throws Exception {
    reconcileWith("b");
    assertThat(requests)
        .startsWith("GET a")
        .containsExactlyInAnyOrder("GET a", "POST a", "POST b", "GET b", "POST c")
        .containsSubsequence("POST b", "GET b");
  }

  @Test
  void aRestartCreatesOnlyMissingObjects() throws Exception {
    reconcileWith("a", "c");
    assertThat(requests)
        .startsWith("GET a")
        .containsExactlyInAnyOrder("GET a", "GET a", "GET b", "POST b", "GET c")
        .containsSubsequence("GET b", "POST b");
  }

  @Test
  void anInvalidObjectIsNotRetried() {
    Status invalid = Status.failure(422, "Invalid", "spec.scope: Unsupported value");
    assertThatThrownBy(() -> reconcile(new ApiException(invalid)))
        .hasMessage(
            "the required object /api/v1/namespaces/n is invalid: spec.scope: Unsupported value");
    assertThat(requests).containsExactly("GET", "POST");
  }

  @Test
  void otherErrorsPreventStartup() {
    assertThatThrownBy(() -> reconcile(ApiErrors.internal("the webhook \"w\" is not to blame")))
        .hasMessageContaining("is not to blame");
  }
}
