package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apis.proxy.ConnectAuthorizer;
import io.binnacle.apis.proxy.ConnectSteps;
import io.binnacle.apis.proxy.KubeletLocator;
import io.binnacle.clients.http.Destination;
import io.binnacle.clients.http.Proxy;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Handles `exec`, `attach` and `portforward`: proxies the upgraded connection to the kubelet of
/// the pod's node. Thread-safe.
final class PodStreamOperation implements Operation {
  private final ConnectSteps steps;
  private final KubeletLocator kubelets;
  private final Proxy proxy;
  private final ConnectAuthorizer authorizer;
  private final String path;

  /// @param path the first part of the kubelet's path, e.g. `exec`
  PodStreamOperation(
      ConnectSteps steps,
      KubeletLocator kubelets,
      Proxy proxy,
      ConnectAuthorizer authorizer,
      String path) {
    this.steps = steps;
    this.kubelets = kubelets;
    this.proxy = proxy;
    this.authorizer = authorizer;
    this.path = path;
  }

  @Override
  public Response execute(RequestTarget target) {
    steps.admit(target);
    OperationRequest request = target.request();
    boolean requiresCreate =
        FeatureGate.AUTHORIZE_POD_WEBSOCKET_UPGRADE_CREATE_PERMISSION.isEnabledIn(
            steps.catalog().get().features());
    if (requiresCreate && request.verb() != Verb.CREATE) {
      authorizer
          .refusal(request)
          .ifPresent(
              why -> {
                throw ApiErrors.forbidden(request.resource(), request.name(), why);
              });
    }
    ObjectValue pod = steps.readPod(target);
    boolean needsContainer = !path.equals("portForward");
    String container =
        needsContainer
            ? "/"
                + ContainerSelection.select(pod, QueryParameters.text(request.query(), "container"))
            : "";
    String node = pod.text("spec", "nodeName").orElse("");
    if (node.isEmpty()) {
      throw ApiErrors.badRequest("pod " + Metadata.name(pod) + " does not have a host assigned");
    }
    Destination kubelet = kubelets.locate(target, node);
    RawRequest raw = request.raw();
    if (!raw.headers().requestUpgrade()) {
      throw ApiErrors.badRequest("Upgrade request required");
    }
    return proxy.tunnel(
        raw,
        kubelet,
        "/" + path + "/" + Metadata.text(pod, "namespace") + "/" + Metadata.name(pod) + container,
        new Query(needsContainer ? streamQuery(request.query()) : portQuery(request.query()))
            .text());
  }

  /// Returns the query for the kubelet, which has other names for the parameters of the streams.
  private static Map<String, List<String>> streamQuery(Query query) {
    Map<String, List<String>> kubeletQuery = new LinkedHashMap<>();
    if (!query.all("command").isEmpty()) {
      kubeletQuery.put("command", query.all("command"));
    }
    copyFlag(query, "stderr", kubeletQuery, "error");
    copyFlag(query, "stdin", kubeletQuery, "input");
    copyFlag(query, "stdout", kubeletQuery, "output");
    copyFlag(query, "tty", kubeletQuery, "tty");
    return kubeletQuery;
  }

  /// Copies a flag to the query for the kubelet if it is set.
  private static void copyFlag(
      Query query, String name, Map<String, List<String>> kubeletQuery, String kubeletName) {
    if (QueryParameters.flag(query, name).orElse(false)) {
      kubeletQuery.put(kubeletName, List.of("1"));
    }
  }

  /// Returns the query for the kubelet with the ports to forward.
  private static Map<String, List<String>> portQuery(Query query) {
    List<String> ports = query.all("ports");
    return ports.isEmpty() ? Map.of() : Map.of("port", List.of(String.join(",", ports)));
  }
}
