package io.binnacle.kernel.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.exchange.AuditAnnotations;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeepBodyDispatcherTest {
  @ParameterizedTest
  @CsvSource({"200, true", "201, false"})
  void theValueOfAClientInThisProcessIsUsedUnlessItIsDeep(int depth, boolean isUsed) {
    Value value = Value.of(1);
    for (int i = 0; i < depth; i++) {
      value = ObjectValue.of("a", value);
    }
    OperationRequest create =
        EngineClient.resolve(
            RawRequest.loopback(
                "POST",
                "/api/v1/namespaces/default/configmaps",
                Query.none(),
                "application/json",
                RequestBody.json(value)));
    Thread caller = Thread.currentThread();
    byte[] json = JsonWriter.write(value);
    OperationDispatcher dispatcher =
        new DeepBodyDispatcher(
            request -> {
              RequestBody body = request.body().received();
              assertThat(body.parsed().isPresent()).isEqualTo(isUsed);
              assertThat(Thread.currentThread().equals(caller)).isEqualTo(isUsed);
              assertThat(body.read()).isEqualTo(json);
              return new Response.Content(201, "application/json", json);
            });

    assertThat(dispatcher.dispatch(create).status()).isEqualTo(201);
  }

  /// Otherwise the time of a slow client is counted for the step after it.
  @ParameterizedTest
  @ValueSource(ints = {1, 500})
  void theBodyIsAStepAndLaterStepsAreKeptAtAnyDepth(int depth) {
    String body = "{\"a\":".repeat(depth) + "1" + "}".repeat(depth);
    OperationRequest create =
        EngineClient.resolve(
            RawRequest.loopback(
                "POST",
                "/api/v1/namespaces/default/configmaps",
                Query.none(),
                "application/json",
                () -> body.getBytes(StandardCharsets.UTF_8)));
    OperationDispatcher dispatcher =
        new DeepBodyDispatcher(
            request -> {
              byte[] read = request.body().read();
              RequestTrace.completed("commit");
              AuditAnnotations.add("decision", "allow");
              return new Response.Content(201, "application/json", read);
            });
    RequestTrace trace = new RequestTrace();
    Map<String, String> annotations = new ConcurrentHashMap<>();
    AuditAnnotations.during(
        annotations::put, () -> trace.during(() -> dispatcher.dispatch(create)));
    assertThat(annotations).containsEntry("decision", "allow");
    assertThat(trace.steps())
        .extracting(RequestTrace.Step::name)
        .containsExactly("read the body", "commit");
  }
}
