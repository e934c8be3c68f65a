package io.binnacle.servertests.amplification;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embeddedserver.EmbeddedSettings;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A control plane of the latest Kubernetes version with its beta APIs, the default admission
/// plugins and controllers, the scheduler, a hollow node, and the objects of `cluster.yaml`.
final class SweptCluster implements AutoCloseable {
  static final String NAMESPACE = "sweep";

  private static final List<String> FLAGS =
      List.of(
          "--default-controllers",
          "--kubernetes-version=" + KubernetesRelease.LATEST,
          "--feature-gates=AllBeta=true",
          "--runtime-config=api/beta=true");
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /// More leftovers than this, such as Events and PVCs, would add to the cost of later probes.
  private static final long MAX_LEFTOVER_BYTES = 2 << 20;

  private final EmbeddedSettings settings;
  private final BinnacleServer original;
  private ControlledTime time = new ControlledTime(Duration.ZERO);
  private BinnacleServer server;

  SweptCluster(Path directory) throws Exception {
    settings = EmbeddedSettings.of(FLAGS, directory, directory);
    original = BinnacleServer.start(settings.options(), settings.plugins(), environment(time));
    server = original;
    for (ObjectValue object : Examples.read("cluster.yaml").objects("objects")) {
      ResourceDefinition resource =
          api().catalog().all().stream()
              .filter(each -> Endpoint.isOfKind(object, each.kind()))
              .findFirst()
              .orElseThrow();
      assertThat(send(request("POST", Endpoint.collectionOf(resource), "", object))).isEmpty();
    }
    fork();
  }

  private static ServerEnvironment environment(ControlledTime time) {
    return new ServerEnvironment(
        time,
        RequestInterceptor.NONE,
        UnaryOperator.identity(),
        UnaryOperator.identity(),
        /* listensAtStart= */ false,
        /* finalizesObjects= */ true,
        /* isCopy= */ false,
        Optional.empty());
  }

  KubernetesApi api() {
    return settings.options().kubernetes();
  }

  static RawRequest request(String method, String path, String query, ObjectValue body) {
    byte[] json = JsonWriter.write(body);
    String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
    return RawRequest.loopback(method, path, Query.parse(query), type, () -> json, "sweep");
  }

  /// Runs a scenario, and returns the response that rejected it, if any.
  Optional<Response> rejectionOf(Scenario scenario) {
    Optional<Response> rejection = run(scenario);
    cleanUp(scenario);
    return rejection;
  }

  Cost costOf(Scenario scenario, CostMeter meter) {
    Cost cost = meter.measure(scenario.inputBytes(), () -> run(scenario));
    cleanUp(scenario);
    return cost;
  }

  private Optional<Response> run(Scenario scenario) {
    for (RawRequest request : scenario.requests()) {
      Optional<Response> rejection = send(request);
      if (rejection.isPresent()) {
        return rejection;
      }
    }
    return Optional.empty();
  }

  /// Sends a request, as the administrator unless it has credentials, and waits for the
  /// controllers.
  private Optional<Response> send(RawRequest request) {
    Response response =
        request.headers().first("authorization").isPresent()
            ? server.handle(request)
            : server.handleAsAdmin(request);

    if (response instanceof Response.LargeContent content) {
      try {
        content.body().writeTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    awaitIdle();
    return response.status() < 300 ? Optional.empty() : Optional.of(response);
  }

  private void awaitIdle() {
    assertThat(time.awaitIdle(TIMEOUT)).as("the controllers become idle").isTrue();
  }

  private void cleanUp(Scenario scenario) {
    boolean remains = scenario.created().filter(path -> !remove(path)).isPresent();
    if (remains
        || scenario.needsNewCluster()
        || server.dataBytes() > original.dataBytes() + MAX_LEFTOVER_BYTES) {
      server.close();
      fork();
    }
  }

  /// Returns whether the object is gone.
  private boolean remove(String path) {
    RawRequest get = request("GET", path, "", ObjectValue.empty());
    if (send(get).isPresent()) {
      return true;
    }
    send(
        request(
            "PATCH",
            path,
            "",
            ObjectValue.empty().withAt(ListValue.empty(), "metadata", "finalizers")));
    send(Endpoint.deletion(path));
    return send(get).isPresent();
  }

  private void fork() {
    time = new ControlledTime(Duration.ZERO);
    try {
      server = original.fork(environment(time));
    } catch (StartException | InterruptedException e) {
      throw new AssertionError("cannot fork the control plane", e);
    }
    awaitIdle();
  }

  @Override
  public void close() {
    try (settings;
        original) {
      server.close();
    }
  }
}
