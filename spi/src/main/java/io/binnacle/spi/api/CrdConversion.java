package io.binnacle.spi.api;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;

/// Converts custom resources between the versions of their CRD, in place of a webhook. [ApiHandler]
/// describes threads and errors.
///
/// The CRD selects it with [#URL]:
///
/// ```yaml
/// conversion:
///   strategy: Webhook
///   webhook:
///     conversionReviewVersions: [v1]
///     clientConfig: {url: "https://binnacle-plugin.invalid"}
/// ```
///
/// No such host exists. So a server that lacks the plugin, an earlier release and Kubernetes itself
/// all fail to convert, whereas with the strategy `None` they would drop fields.
///
/// ```java
/// public ObjectValue convert(ObjectValue object, String version) {
///   String from = version.equals("v2") ? "size" : "replicas";
///   String to = version.equals("v2") ? "replicas" : "size";
///   return object.at("spec", from).map(n -> object.withAt(n, "spec", to)).orElse(object);
/// }
/// ```
public interface CrdConversion extends ApiHandler {
  /// The `clientConfig.url` of a CRD whose objects a plugin converts.
  String URL = "https://binnacle-plugin.invalid";

  /// Returns the name of the CRD, such as `backups.example.com`.
  String crd();

  /// Converts an object without losing information. The result must depend only on the arguments:
  /// every server converts each object for its cache, also during startup.
  ///
  /// The server sets `apiVersion`, and removes the fields that the version's schema lacks. Of the
  /// metadata, only labels and annotations can change.
  ///
  /// @param object has any other version of the CRD
  /// @param version the name of the wanted version, such as `v2`
  ObjectValue convert(ObjectValue object, String version) throws SpiException, InterruptedException;
}
