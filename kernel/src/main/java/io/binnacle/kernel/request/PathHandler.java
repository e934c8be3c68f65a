package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import java.util.Optional;

/// Handles requests for paths that are not resources, such as `/metrics`. Thread-safe.
@FunctionalInterface
public interface PathHandler {
  /// Has no paths.
  PathHandler NONE = _ -> Optional.empty();

  /// The response; empty when the path belongs to another handler.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException when the request fails
  Optional<Response> answer(RawRequest request);

  /// As [#answer(RawRequest)], for handlers whose response depends on the authorized user.
  default Optional<Response> answer(RawRequest request, UserInfo user) {
    return answer(request);
  }
}
