package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.spi.model.UserInfo;

/// The stages of a request in the pipeline. Each is made from the one before, so code that
/// dispatches a request without authorization does not compile.
sealed interface RequestStage {

  /// A request with its [RequestInfo].
  record ResolvedRequest(RawRequest raw, RequestInfo info) implements RequestStage {}

  /// A request with its user: the authenticated one, or after impersonation the impersonated one.
  ///
  /// @param requester the authenticated user
  record AuthenticatedRequest(RawRequest raw, RequestInfo info, UserInfo user, UserInfo requester)
      implements RequestStage {
    AuthenticatedRequest withUser(UserInfo newUser) {
      return new AuthenticatedRequest(raw, info, newUser, requester);
    }
  }

  /// A request that its user is authorized to make.
  record AuthorizedRequest(RawRequest raw, RequestInfo info, UserInfo user, UserInfo requester)
      implements RequestStage {}
}
