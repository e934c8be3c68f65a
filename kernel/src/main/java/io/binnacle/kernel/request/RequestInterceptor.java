package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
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

  /// Called instead of [#intercept] for a request that is not authenticated.
  ///
  /// @param reasons why its credentials were rejected; empty if it had none
  default void noteRejected(RequestInfo info, RawRequest request, List<String> reasons) {}

  /// Returns this interceptor with another one around it.
  default RequestInterceptor within(RequestInterceptor outer) {
    RequestInterceptor inner = this;
    return new RequestInterceptor() {
      @Override
      public Response intercept(
          UserInfo user, RequestInfo info, RawRequest request, Supplier<Response> next) {
        return outer.intercept(
            user, info, request, () -> inner.intercept(user, info, request, next));
      }

      @Override
      public void noteRejected(RequestInfo info, RawRequest request, List<String> reasons) {
        outer.noteRejected(info, request, reasons);
        inner.noteRejected(info, request, reasons);
      }
    };
  }
}
