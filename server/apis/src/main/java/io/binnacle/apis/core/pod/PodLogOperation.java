package io.binnacle.apis.core.pod;

import io.binnacle.clients.http.PooledResponse;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apis.proxy.ConnectSteps;
import io.binnacle.apis.proxy.KubeletErrors;
import io.binnacle.apis.proxy.KubeletLocator;
import io.binnacle.clients.http.Destination;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.OutboundResponse;
import io.binnacle.clients.http.Proxy;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// GET of a container's log, streamed from the kubelet of the pod's node, over WebSocket if the
/// client requests it. Empty for a pod without a node. Thread-safe.
final class PodLogOperation implements Operation {
  /// The read timeout. With `follow` a much longer one applies.
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  private static final int MAX_ERROR_BYTES = 50_000;

  private final ConnectSteps steps;
  private final KubeletLocator kubelets;
  private final Proxy proxy;

  PodLogOperation(ConnectSteps steps, KubeletLocator kubelets, Proxy proxy) {
    this.steps = steps;
    this.kubelets = kubelets;
    this.proxy = proxy;
  }

  @Override
  public Response execute(RequestTarget target) {
    OperationRequest request = target.request();
    PodLogOptions options = PodLogOptions.of(request.query(), request.name());
    ObjectValue pod = steps.readPod(target);
    String container = ContainerSelection.select(pod, options.container());
    String node = pod.text("spec", "nodeName").orElse("");
    if (node.isEmpty()) {
      return new Response.Content(204, "", List.of(), List.of());
    }
    Destination kubelet = kubelets.locate(target, node);
    if (options.skipsTlsVerification()) {
      kubelet = kubelet.unverified();
    }
    String path =
        "/containerLogs/"
            + Metadata.text(pod, "namespace")
            + "/"
            + Metadata.name(pod)
            + "/"
            + container;
    String query = new Query(options.kubeletQuery()).text();
    String url =
        kubelet.scheme()
            + "://"
            + kubelet.authority()
            + path
            + (query.isEmpty() ? "" : "?" + query);
    try {
      PooledResponse log =
          proxy.get(
              request.raw(),
              kubelet,
              path,
              query,
              options.follow() ? Proxy.IDLE_TIMEOUT : READ_TIMEOUT);
      OutboundResponse response = log.response();
      if (response.status() < 200 || response.status() > 206) {
        throw kubeletError(response, url, request.name());
      }
      return StreamWebSocket.isRequested(request.headers())
          ? StreamWebSocket.respond(request.headers(), log)
          : new Response.Proxied(200, "text/plain", List.of(), log);
    } catch (OutboundException e) {
      throw requestError(url, e.message());
    } catch (IOException e) {
      throw ApiErrors.internal(String.valueOf(e.getMessage()));
    }
  }

  private static ApiException requestError(String url, String message) {
    return ApiErrors.withoutReason("Get \"" + url + "\": " + message);
  }

  private static ApiException kubeletError(OutboundResponse response, String url, String name)
      throws IOException {
    try (response) {
      if (response.status() / 100 == 3 && response.header("Location").isPresent()) {
        return requestError(url, "redirects forbidden");
      }
      String text = new String(response.body().readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
      return switch (response.status()) {
        case 500 -> ApiErrors.internal(text);
        case 400 -> ApiErrors.badRequest(text);
        default -> KubeletErrors.of(response.status(), "pods/log", name, text);
      };
    }
  }
}
