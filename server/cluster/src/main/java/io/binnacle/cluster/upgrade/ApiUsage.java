package io.binnacle.cluster.upgrade;

import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestInfo;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers which built-in resources clients have used since this server started. The server's own
/// requests and those of its controllers do not count. Thread-safe.
public final class ApiUsage {
  private static final int MAX_USERS = 5;
  private static final int MAX_NAME_LENGTH = 200;
  private static final int FORBIDDEN = 403;

  /// Has a fixed set of keys, so that no client can fill the memory.
  private final Map<GroupVersionResource, Set<String>> users = new HashMap<>();

  public ApiUsage(KubernetesFeatures features) {
    features.resources().forEach(resource -> users.put(resource, ConcurrentHashMap.newKeySet()));
  }

  /// Returns an interceptor that records the requests which pass another one.
  public RequestInterceptor recording(RequestInterceptor inner) {
    return inner.within(
        (user, info, request, next) -> {
          Response response = next.get();
          if (info instanceof RequestInfo.ResourceInfo target
              && response.status() != FORBIDDEN
              && !request.client().isInternal()) {
            record(target.resource(), user.name());
          }
          return response;
        });
  }

  private void record(GroupVersionResource resource, String user) {
    Set<String> known = users.get(resource);
    if (known != null && known.size() < MAX_USERS && !known.contains(user)) {
      known.add(user.substring(0, Math.min(user.length(), MAX_NAME_LENGTH)));
    }
  }

  /// Returns the first few users of each used resource that other features do not serve, by names
  /// such as `apps/v1/deployments`.
  Map<String, List<String>> missingIn(KubernetesFeatures other) {
    Map<String, List<String>> missing = new TreeMap<>();
    users.forEach(
        (resource, names) -> {
          if (!names.isEmpty() && !other.serves(resource)) {
            missing.put(VersionDifferences.nameOf(resource), names.stream().sorted().toList());
          }
        });
    return missing;
  }
}
