package io.binnacle.spi.api;

import java.util.List;

/// The APIs that a plugin serves with one configuration. It may also implement
/// [io.binnacle.spi.Lifecycle].
///
/// The `objects()` and `client()` of its [io.binnacle.spi.PluginContext] have the server's
/// permissions. [ApiRequest#client] has those of the user who sends a request.
@FunctionalInterface
public interface ApiExtension {
  /// Called once, before `start`. The server does not start if a handler's declaration is invalid,
  /// or if two handlers declare the same thing.
  List<ApiHandler> handlers();
}
