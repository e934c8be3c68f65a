package io.binnacle.controllers.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllers.common.SortedJson;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// An API server with fixed responses, for tests of the requests that a controller sends. Responds
/// to all other requests with status 404.
public final class FakeApi {
  private static final String NOT_FOUND = "the server could not find the requested resource";

  private final Map<String, ObjectValue> responses = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final LoopbackClient client =
      new LoopbackClient(
          new CachedObjectReader(BuiltInApis::catalog, ServerTime.system()), this::handle);

  public ControllerClient client() {
    return client;
  }

  /// @param request as in [#requests]
  public void respond(String request, String yaml) {
    responses.put(request, TestCluster.parse(yaml));
  }

  public void forget(String request) {
    responses.remove(request);
  }

  /// Returns the requests as `METHOD PATH NAME=VALUE ...`, with sorted parameters.
  public List<String> requests() {
    return List.copyOf(requests);
  }

  private Response handle(RawRequest request) {
    String line =
        request.query().byName().entrySet().stream()
            .map(parameter -> " " + parameter.getKey() + "=" + parameter.getValue().getFirst())
            .sorted()
            .collect(Collectors.joining("", request.method() + " " + request.path(), ""));
    requests.add(line);
    ObjectValue response = responses.get(line);
    return response == null
        ? new Response.Content(404, "", NOT_FOUND.getBytes(UTF_8))
        : new Response.Content(200, "", SortedJson.of(response).getBytes(UTF_8));
  }
}
