package io.binnacle.aggregation;

import io.binnacle.aggregation.hollowmetrics.HollowMetricsApi;
import io.binnacle.discovery.ApiPriority;
import io.binnacle.discovery.RemoteVersion;
import io.binnacle.kernel.request.AggregatedApiFinder;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Offers the [HollowMetricsApi] while no APIService claims its group and version. It has no
/// APIService of its own, which would conflict with the manifest and the chart of metrics-server.
/// Thread-safe.
///
/// @param isEnabled must not change after the APIServices are loaded
record FallbackMetricsApi(
    ApiServiceInformer apiServices, BooleanSupplier isEnabled, HollowMetricsApi api)
    implements AggregatedApiFinder {
  private static final String API_SERVICE = HollowMetricsApi.VERSION + "." + HollowMetricsApi.GROUP;

  /// As in the APIService of metrics-server.
  private static final ApiPriority PRIORITY = new ApiPriority(100, 100);

  private boolean isActive() {
    return apiServices.isComplete()
        && !apiServices.all().containsKey(API_SERVICE)
        && isEnabled.getAsBoolean();
  }

  @Override
  public Optional<ApiServer> find(String path) {
    boolean isOwn =
        path.equals(HollowMetricsApi.PATH) || path.startsWith(HollowMetricsApi.PATH + "/");
    return isOwn && isActive() ? Optional.of(api) : Optional.empty();
  }

  /// Returns its entry in discovery; empty while it is not offered.
  Optional<RemoteVersion> discovered() {
    if (!isActive()) {
      return Optional.empty();
    }
    return Optional.of(
        new RemoteVersion(
            HollowMetricsApi.GROUP,
            HollowMetricsApi.VERSION,
            PRIORITY,
            ResourceListConverter.toAggregated(HollowMetricsApi.resources()).items("resources"),
            /* isStale= */ false,
            Optional.empty(),
            Optional.empty()));
  }
}
