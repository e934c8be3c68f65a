package io.binnacle.spi.authorization;

import io.binnacle.spi.model.UserInfo;

/// An action for which a user needs permission, as in an `authorization.k8s.io/v1
/// SubjectAccessReview`.
public sealed interface AccessRequest {

  UserInfo user();

  /// The verb in lower case: `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`,
  /// `deletecollection`, `proxy`, or any other verb in an access review; for paths the HTTP method
  /// in lower case.
  String verb();

  /// An action on a resource.
  ///
  /// @param group the API group, empty for core
  /// @param version the API version
  /// @param resource the plural name
  /// @param subresource e.g. `status`; empty for the resource itself
  /// @param namespace empty for cluster-scoped resources and for all namespaces
  /// @param name empty when the request names no object
  /// @param selectors the field and label selectors that limit the request to some objects of a
  ///   collection
  record ResourceAccess(
      UserInfo user,
      String verb,
      String group,
      String version,
      String resource,
      String subresource,
      String namespace,
      String name,
      SelectorRequirements selectors)
      implements AccessRequest {

    /// An action on one object, or on all of a collection.
    public ResourceAccess(
        UserInfo user,
        String verb,
        String group,
        String version,
        String resource,
        String subresource,
        String namespace,
        String name) {
      this(
          user,
          verb,
          group,
          version,
          resource,
          subresource,
          namespace,
          name,
          SelectorRequirements.none());
    }
  }

  /// An action on a path that is not a resource, such as `/metrics`.
  record PathAccess(UserInfo user, String verb, String path) implements AccessRequest {}
}
