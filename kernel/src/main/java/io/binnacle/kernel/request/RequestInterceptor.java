package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import java.util.function.Supplier;

/// Called around the handling of every authenticated request, including those that the server makes
/// itself. May change the response, or respond instead of the server. Thread-safe.
@FunctionalInterface
public interface RequestInterceptor {
  /// Passes every request on unchanged.
  RequestInterceptor NONE = (_, _, _, next) -> next.get();

  /// @param user the user, after impersonation
  /// @param info the verb, and the resource or path
  /// @param next authorizes and handles the request; returns errors as responses. Must be called at
  ///   most once
  Response intercept(UserInfo user, RequestInfo info, RawRequest request, Supplier<Response> next);
}
