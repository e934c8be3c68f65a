package io.binnacle.embedded;

import java.io.Serializable;

/// Selects requests by what they concern, in the words of RBAC. An empty field matches all.
///
/// @param verb for example `update`, `watch`; `*` for all; `webhook` for calls of admission
///   webhooks
/// @param resource plural with the group unless it is the core group, for example `pods`,
///   `deployments.apps` or `pods/status`; `*` for all; for calls of webhooks the webhook's name
/// @param name the name in the path, which a `create` does not have
/// @param user the name of the user who asks. If it is empty, the built-in controllers match too.
///   The requests of the server itself, `system:apiserver`, match only if it is named
public record RequestMatch(String verb, String resource, String namespace, String name, String user)
    implements Serializable {
  /// All requests of a verb on a resource.
  public static RequestMatch of(String verb, String resource) {
    return new RequestMatch(verb, resource, "", "", "");
  }

  /// Whether watches can be among the requests.
  boolean mayWatch() {
    return verb.isEmpty() || verb.equals("*") || verb.equals("watch");
  }
}
