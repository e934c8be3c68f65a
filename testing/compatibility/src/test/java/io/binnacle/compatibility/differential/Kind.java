package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Map;

/// A resource in one API version.
///
/// @param samples valid objects, one for each type or mode
/// @param subresources the schema of each subresource's object
record Kind(
    String apiVersion,
    String resource,
    boolean namespaced,
    boolean stored,
    Schema schema,
    List<JsonElement> samples,
    Map<String, Schema> subresources) {

  /// Returns a name such as `apps/v1/deployments`.
  String name() {
    return apiVersion + "/" + resource;
  }

  String collection() {
    return prefix(apiVersion) + (namespaced ? "/namespaces/$name/" : "/") + resource;
  }

  String objectName() {
    return Json.text(samples.getFirst(), "metadata", "name");
  }

  String objectPath() {
    return collection() + "/" + objectName();
  }

  static String prefix(String apiVersion) {
    return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
  }
}
