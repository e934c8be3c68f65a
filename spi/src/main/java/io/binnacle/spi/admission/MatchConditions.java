package io.binnacle.spi.admission;

import io.binnacle.spi.SpiException;

/// The compiled `matchConditions` of a webhook: CEL expressions on the variables `request`,
/// `object`, `oldObject` and `authorizer`. Thread-safe.
///
/// ```java
/// MatchConditions conditions = context.matchConditions(webhook);
/// if (conditions.match(request, admission)) {
///   callWebhook(request);
/// }
/// ```
public interface MatchConditions {

  /// Returns whether all conditions are true for a request.
  ///
  /// @param request the request in the version that the webhook's rules match
  /// @param context the context of the plugin that was called
  /// @throws SpiException when a condition cannot be evaluated and none is false
  boolean match(AdmissionRequest request, AdmissionContext context) throws SpiException;
}
