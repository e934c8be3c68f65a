package io.binnacle.spi.api;

/// A [ComputedResource], a [Subresource] or a [CrdConversion].
///
/// **Before a call**, the server has authenticated and authorized the request, and applied flow
/// control. Audit records the request like any other.
///
/// **Threads.** Handlers must be thread-safe, and may block. Each call has a thread of its own,
/// which the server interrupts when the request times out. A handler gets at most 64 calls at a
/// time; further requests get status 429.
///
/// **Errors.** Throw a [StatusException] to choose the response. A `ControllerClient.ApiFailure`
/// passes its status on to the client. For another [io.binnacle.spi.SpiException], the client gets
/// the message, and a status for its kind:
///
/// | Kind | Status |
/// |---|---|
/// | `CALLER` | 400 |
/// | `CONFLICT` | 409 |
/// | `EXHAUSTED` | 429 |
/// | `UNAVAILABLE` | 503 |
/// | `INDETERMINATE` | 504 |
/// | others | 500 |
///
/// An unchecked exception or an invalid result fails the request with status 500, and the server
/// logs it with the plugin's name.
public interface ApiHandler {

  /// Whether the handler's `create` may be called for a dry run. It must then make the same checks
  /// as for a real request, and change nothing: that holds if it writes only with
  /// [ApiRequest#client]. Otherwise a dry run fails with status 400, since the server cannot
  /// predict the response.
  default boolean supportsDryRun() {
    return false;
  }
}
