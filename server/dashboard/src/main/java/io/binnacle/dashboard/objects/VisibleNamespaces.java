package io.binnacle.dashboard.objects;

import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The namespaces that the namespace picker offers to a user.
///
/// @param all whether the user may list the Pods of all namespaces
public record VisibleNamespaces(boolean all, List<String> names) {
  /// A webhook authorizer may need a request for each namespace.
  static final Duration SEARCH_TIME = Duration.ofSeconds(3);

  /// Returns all namespaces if the user may list them, and otherwise those in which the user may
  /// list Pods.
  public static VisibleNamespaces of(UserObjects objects) {
    ResourceDefinition namespaces = objects.resource("namespaces");
    ResourceDefinition pods = objects.resource("pods");
    boolean mayListAll = objects.may("list", namespaces, ObjectStore.ALL_NAMESPACES);
    Deadline deadline = Deadline.after(SEARCH_TIME);
    List<String> names = new ArrayList<>();
    for (ObjectVersion namespace : objects.uncheckedNamespaces()) {
      String name = namespace.key().name();
      if (mayListAll || (!deadline.passed() && objects.may("list", pods, name))) {
        names.add(name);
      }
    }
    objects.audit(namespaces);
    return new VisibleNamespaces(objects.may("list", pods, ObjectStore.ALL_NAMESPACES), names);
  }
}
