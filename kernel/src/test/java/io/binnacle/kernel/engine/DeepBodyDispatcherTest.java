package io.binnacle.kernel.engine;

import io.binnacle.kernel.exchange.RawRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.AuditAnnotations;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.trace.RequestTrace;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeepBodyDispatcherTest {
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
    var _ =
        AuditAnnotations.during(
            annotations::put, () -> trace.during(() -> dispatcher.dispatch(create)));
    assertThat(annotations).containsEntry("decision", "allow");
    assertThat(trace.steps())
        .extracting(RequestTrace.Step::name)
        .containsExactly("read the body", "commit");
  }
}
