package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.request.RequestInfo.PathInfo;
import io.binnacle.kernel.request.RequestInfo.ResourceInfo;
import io.binnacle.kernel.request.RequestStage.ResolvedRequest;
import io.binnacle.kernel.trace.RequestTracer.Ended;
import java.util.Map;
import java.util.TreeMap;

/// Describes requests for traces: with upstream's names, and OpenTelemetry's names of attributes.
final class TracedRequest {
  /// Clients choose these texts. Long ones would make collectors refuse the spans of others too.
  private static final int MAX_LENGTH = 1024;

  private TracedRequest() {}

  static Ended of(ResolvedRequest request, int status, String auditId) {
    RawRequest raw = request.raw();
    Map<String, String> attributes = new TreeMap<>();
    attributes.put("http.request.method", raw.method());
    attributes.put("url.path", raw.path());
    attributes.put("client.address", raw.remoteAddress().getHostAddress());
    raw.headers()
        .first("user-agent")
        .ifPresent(agent -> attributes.put("user_agent.original", agent));
    attributes.put("audit-id", auditId);
    attributes.replaceAll((_, text) -> cut(text));
    return new Ended(cut(name(request)), status, attributes);
  }

  private static String cut(String text) {
    return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text;
  }

  /// The method and, for resources, the path with placeholders for names.
  private static String name(ResolvedRequest request) {
    String method = request.raw().method();
    return switch (request.info()) {
      case PathInfo _ -> method;
      case ResourceInfo info -> {
        String group = info.resource().group();
        yield method
            + (group.isEmpty() ? " /api/" : " /apis/" + group + "/")
            + info.resource().version()
            + (info.namespace().isEmpty() ? "" : "/namespaces/{:namespace}")
            + "/"
            + info.resource().resource()
            + (info.name().isEmpty() ? "" : "/{:name}")
            + (info.subresource().isEmpty() ? "" : "/" + info.subresource());
      }
    };
  }
}
