package io.binnacle.server.request;

import io.binnacle.aggregation.ApiAggregator;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// The components of request processing that do not need the store. They are created before the
/// store is open, and passed to the request handlers that are created afterwards.
public record RequestComponents(
    ServerKeys keys,
    List<ServiceIpRange> ranges,
    RequestPipeline pipeline,
    RequestLimits limits,
    AuthenticationChain authentication,
    AuthorizationChain authorization,
    AdmissionChain admission,
    ApiAggregator aggregation) {
  /// The user for the server's own requests.
  public static final UserInfo SELF =
      UserInfo.of("system:apiserver", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  /// Handles one of the server's own requests.
  public Response handleAsServer(RawRequest request) {
    return pipeline.handleAs(SELF, request);
  }
}
