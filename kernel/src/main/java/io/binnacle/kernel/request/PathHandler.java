package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import java.util.Optional;
import java.util.function.Supplier;

/// Handles requests for paths that are not resources, such as `/metrics`. Thread-safe.
@FunctionalInterface
public interface PathHandler {
  /// Has no paths.
  PathHandler NONE = _ -> Optional.empty();

  /// The response; empty when the path belongs to another handler.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException when the request fails
  Optional<Response> answer(RawRequest request);

  /// As [#answer(RawRequest)], for handlers that read objects as the user.
  ///
  /// @param user throws a 403 if the requester may impersonate the user only for this path
  default Optional<Response> answer(RawRequest request, Supplier<UserInfo> user) {
    return answer(request);
  }
}
