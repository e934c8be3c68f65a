package io.binnacle.spi.api;

import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;

/// An authorized request that an [ApiHandler] responds to. Thread-safe.
public interface ApiRequest {
  /// Returns the user, after impersonation.
  UserInfo user();

  /// Returns the API version in the path, such as `v1`.
  String version();

  /// Returns the namespace in which the request was authorized; empty for a cluster-scoped
  /// resource, and for a list of all namespaces.
  String namespace();

  /// Returns the first value of a query parameter.
  Optional<String> parameter(String name);

  /// Returns whether the labels of an object match the request's label selector, if it has one. The
  /// server applies all selectors to the result anyway, so this only saves work.
  boolean matchesLabels(ObjectValue object);

  /// Returns the time until the server responds with status 504, for the timeouts of remote calls.
  Duration timeLeft();

  /// Returns whether the request is a dry run, which must not change anything. Only a handler that
  /// [supports dry runs][ApiHandler#supportsDryRun] gets one.
  boolean dryRun();

  /// Returns a client that acts as [#user]: it can read and write only what the user can, and the
  /// audit log names the user. In a dry run, each of its writes is a dry run too.
  ControllerClient client();
}
