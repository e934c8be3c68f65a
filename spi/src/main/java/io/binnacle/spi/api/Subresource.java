package io.binnacle.spi.api;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// A subresource of a custom resource, such as `backups/restore`. It is served while the CRD is.
/// Implement [Reader], [Action] or both. [ApiHandler] describes threads and errors.
///
/// Users need a permission for the subresource, and none for its parent. The server treats a result
/// like that of a [ComputedResource], and gives it the parent's name.
///
/// ```java
/// record Ping() implements Subresource.Action {
///   public GroupVersionResource parent() {
///     return new GroupVersionResource("example.com", "v1", "databases");
///   }
///
///   public String name() {
///     return "ping";
///   }
///
///   public String kind() {
///     return "Ping";
///   }
///
///   public String schema() {
///     return "{type: object, properties: {reachable: {type: boolean}}}";
///   }
///
///   public ObjectValue create(ApiRequest request, ObjectValue database, ObjectValue ping) {
///     return ping.with("reachable", Value.of(isReachable(database, request.timeLeft())));
///   }
/// }
/// ```
public interface Subresource extends ApiHandler {

  /// Returns the custom resource. For several of its versions, return a handler for each.
  GroupVersionResource parent();

  /// Returns the last segment of the path: a DNS label other than `status`, `scale`, `log`, `exec`,
  /// `attach`, `portforward` and `proxy`.
  String name();

  /// Returns the kind of requests and responses, which have the parent's group and version. No
  /// resource of this group may have this kind.
  String kind();

  /// Returns the `openAPIV3Schema` of the kind, in YAML or JSON.
  String schema();

  /// Supports `GET`, which needs the verb `get`.
  interface Reader extends Subresource {
    /// @param parent the newest state of the object in the path
    ObjectValue get(ApiRequest request, ObjectValue parent)
        throws SpiException, InterruptedException;
  }

  /// Supports `POST`, which needs the verb `create`.
  interface Action extends Subresource {
    /// Acts, and returns the response. Calls for one parent can overlap, also on several servers.
    /// See [#supportsDryRun].
    ///
    /// @param parent the newest state of the object in the path
    /// @param object has its defaults, and has passed admission and the schema
    ObjectValue create(ApiRequest request, ObjectValue parent, ObjectValue object)
        throws SpiException, InterruptedException;
  }
}
