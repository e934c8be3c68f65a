package io.binnacle.spi.controller;

import io.binnacle.spi.model.GroupVersionResource;
import java.util.Set;

/// A resource that the server serves, built-in or custom, as discovery describes it.
///
/// @param address the group, the version that clients prefer, and the plural name
/// @param kind the kind of its objects, e.g. `Deployment`
/// @param namespaced whether its objects are in namespaces
/// @param verbs what can be done with it, e.g. `list`, `watch`, `delete`
public record ApiResource(
    GroupVersionResource address, String kind, boolean namespaced, Set<String> verbs) {
  public ApiResource {
    verbs = Set.copyOf(verbs);
  }
}
