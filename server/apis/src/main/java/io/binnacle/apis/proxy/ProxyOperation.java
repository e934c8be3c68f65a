package io.binnacle.apis.proxy;

import io.binnacle.clients.http.Destination;
import io.binnacle.clients.http.Proxy;
import io.binnacle.clients.http.UrlPath;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import java.util.List;

/// Proxies requests to a node, a pod or a service. Thread-safe.
public final class ProxyOperation implements Operation {
  private final ConnectSteps steps;
  private final Proxy proxy;
  private final BackendLocator backends;

  /// Finds the backend that a request is for.
  @FunctionalInterface
  public interface BackendLocator {
    Destination locate(RequestTarget target);
  }

  public ProxyOperation(ConnectSteps steps, Proxy proxy, BackendLocator backends) {
    this.steps = steps;
    this.proxy = proxy;
    this.backends = backends;
  }

  @Override
  public Response execute(RequestTarget target) {
    steps.admit(target);
    Destination backend = backends.locate(target);
    RawRequest request = target.request().raw();
    String path = UrlPath.clean(ConnectSteps.subpath(target.request()));
    if (request.headers().requestUpgrade()) {
      // As upstream, an upgrade request reaches the backend without its query.
      return proxy.tunnel(request, backend, path, /* query= */ "");
    }
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    if (path.isEmpty() && reads) {
      // Without the trailing slash, relative links of the backend's page would be wrong.
      String query = request.query().text();
      String location = UrlPath.escape(request.path()) + "/" + (query.isEmpty() ? "" : "?" + query);
      return new Response.Content(301, "", List.of(new Header("Location", location)), List.of());
    }
    return proxy.forward(request, backend, path);
  }
}
