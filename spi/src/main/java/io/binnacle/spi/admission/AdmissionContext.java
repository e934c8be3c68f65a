package io.binnacle.spi.admission;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Gives an admission plugin information about a request, and lets it add warnings to the response
/// and annotations to the audit log. Belongs to one request and one plugin, and is valid until the
/// plugin's method returns. Thread-safe.
///
/// ```java
/// public Verdict validate(AdmissionRequest request) throws SpiException {
///   Optional<ObjectValue> namespace = request.context().namespace();
///   if (namespace.flatMap(found -> found.text("metadata", "labels", "team")).isEmpty()) {
///     request.context().warn("the namespace belongs to no team");
///   }
///   return Verdict.allowed();
/// }
/// ```
public interface AdmissionContext {

  /// Returns the Namespace of the request's object; empty for cluster-scoped objects and for
  /// Namespaces themselves.
  ///
  /// @throws SpiException when the Namespace does not exist or cannot be read
  Optional<ObjectValue> namespace() throws SpiException;

  /// Returns the other versions and groups in which the request's resource is served; none if it
  /// has only one.
  List<EquivalentResource> equivalentResources();

  /// Returns the request as if it had been made to an equivalent resource: with its resource and
  /// kind, and with `object` and `oldObject` converted. Converts a changed request back in the same
  /// way.
  ///
  /// @throws SpiException when an object cannot be converted
  AdmissionRequest convert(AdmissionRequest request, EquivalentResource target) throws SpiException;

  /// Applies a JSON patch (RFC 6902) to the object of a request, and decodes the result as if a
  /// client had sent it: drops fields that its kind does not have, and sets defaults.
  ///
  /// @param patch the patch as JSON
  /// @return the request with the patched object; the same request if the patch has no operations
  /// @throws SpiException with the code `MALFORMED_PATCH` when `patch` is no JSON patch, or
  ///   `PATCH_FAILED` when it cannot be applied, for example because the request has no object, or
  ///   makes the object invalid for its kind
  AdmissionRequest patch(AdmissionRequest request, byte[] patch) throws SpiException;

  /// Returns whether Kubernetes treats the latest [#patch] as a change, for which it reinvokes
  /// other webhooks. This can be true even if the object has the same JSON as before.
  boolean countsAsChange(AdmissionRequest request, AdmissionRequest patched);

  /// Returns a changed object in the form in which the server passes it to the next plugin, such as
  /// a Secret with its `stringData` merged into `data`. A plugin can compare the result with the
  /// object of the second round to detect changes by other plugins.
  ///
  /// @param request the request as the plugin received it
  ObjectValue normalize(AdmissionRequest request, ObjectValue changed);

  /// Returns the resource whose objects have a kind, such as `deployments` for `apps/v1,
  /// Kind=Deployment`; empty if this kind is not served in this version. The kinds of an aggregated
  /// API are found once the server has read its discovery document.
  Optional<ScopedResource> findResource(GroupVersionKind kind);

  /// Adds a `Warning` header to the response. Unlike the warnings of a [Verdict] or [Mutation], it
  /// is sent even if the request is denied.
  void warn(String text);

  /// Adds an annotation to the request's audit event. The first value of a key stays.
  ///
  /// @param key a qualified name, such as `policy.example.com/reason`
  void annotateAudit(String key, String value);

  /// Returns whether the mutating plugins are called for the second time, since one of them has
  /// called [#requestReinvocation].
  boolean isReinvocation();

  /// Requests a second round, in which all mutating plugins are called with the object as it is
  /// after the last of them. Does nothing during that round.
  void requestReinvocation();

  /// Returns the state that this plugin keeps for the request, so that in the second round of
  /// mutating admission it has the state of the first.
  ///
  /// @param initial creates the state at the first call
  <T> T state(Class<T> type, Supplier<T> initial);

  /// Returns how long the client still waits; zero when the request has timed out.
  Duration remainingTime();

  /// Does some work as a part of the request, on a thread that the plugin has started: webhooks
  /// that it calls continue the request's trace, and its audit event tells of defects of their
  /// certificates, as on the request's own thread.
  <T> T withinRequest(Supplier<T> work);

  /// Reports the call of a webhook, for the metrics `apiserver_admission_webhook_*` and `doctor`.
  /// The server reports a webhook as failing until a call with the same configuration succeeds.
  /// Never throws, and may be called from any thread.
  ///
  /// ```java
  /// context.recordWebhookCall(call, "policies", "service \"policy\" not found");
  /// ```
  ///
  /// @param configuration the name of the webhook's configuration; a webhook's name is unique only
  ///   within it
  /// @param cause why the call has failed, which the server may shorten; empty if it has not
  void recordWebhookCall(WebhookCall call, String configuration, String cause);
}
