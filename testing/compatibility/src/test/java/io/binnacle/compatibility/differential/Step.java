package io.binnacle.compatibility.differential;

import java.util.Objects;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import java.util.List;

/// A request, and what the webhooks do with it. The path and the body can have [Placeholders].
///
/// @param mutations what the mutating webhook changes, as far as it fits the object: at most one
/// @param denied whether the validating webhook denies the request
/// @param client how the body is written; earlier recordings have none
record Step(
    String method,
    String path,
    String contentType,
    JsonElement body,
    List<Edit> mutations,
    boolean denied,
    Client client) {
  /// The method of a step that creates or replaces a CRD, and waits until it is in effect.
  static final String DEFINE = "DEFINE";

  Step {
    client = Objects.requireNonNullElse(client, Client.GO);
  }

  static Step of(String method, String path, JsonElement body) {
    return new Step(method, path, "application/json", body, List.of(), false, Client.GO);
  }

  static Step of(String method, String path) {
    return of(method, path, JsonNull.INSTANCE);
  }

  /// @param type such as `merge-patch+json`
  static Step patch(String path, String type, JsonElement body) {
    return new Step("PATCH", path, "application/" + type, body, List.of(), false, Client.GO);
  }

  Step withParameter(String parameter) {
    if (path.contains(parameter)) {
      return this;
    }
    String query = (path.contains("?") ? "&" : "?") + parameter;
    return new Step(method, path + query, contentType, body, mutations, denied, client);
  }

  Step withMutation(Edit mutation) {
    return new Step(method, path, contentType, body, List.of(mutation), denied, client);
  }

  Step withDenial() {
    return new Step(method, path, contentType, body, mutations, true, client);
  }

  Step withoutMutation() {
    return new Step(method, path, contentType, body, List.of(), denied, client);
  }

  /// @param written the body as that client has it
  Step sentBy(Client sender, JsonElement written) {
    return new Step(method, path, contentType, written, mutations, denied, sender);
  }

  boolean isWrite() {
    return !method.equals("GET") && !method.equals(DEFINE) && !path.contains("dryRun=");
  }

  boolean isApply() {
    return contentType.startsWith("application/apply-patch");
  }

  @Override
  public String toString() {
    return "%s %s %s%s%s%s"
        .formatted(
            method,
            path,
            body.isJsonNull() ? "" : contentType + " " + body,
            mutations.isEmpty() ? "" : " mutated: " + Json.of(mutations.getFirst()),
            denied ? " denied" : "",
            client == Client.GO ? "" : " from " + client);
  }
}
