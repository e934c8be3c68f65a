package io.binnacle.server.bootstrap;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// Warns about a controller's triggers and informers whose resource is not served. They are not
/// rejected, because a CRD may be installed later, but usually the name is misspelled.
final class UnservedResourceWarning {
  private static final Logger LOG = LoggerFactory.getLogger(UnservedResourceWarning.class);

  private final String controllerName;
  private final Supplier<ResourceCatalog> catalog;

  UnservedResourceWarning(String controllerName, Supplier<ResourceCatalog> catalog) {
    this.controllerName = controllerName;
    this.catalog = catalog;
  }

  void log(List<GroupVersionResource> watched) {
    List<GroupVersionResource> known = new ArrayList<>();
    catalog.get().allServed().forEach(served -> known.add(served.definition().address()));
    for (GroupVersionResource resource : watched) {
      if (!known.contains(resource)) {
        LoggingEventBuilder entry =
            LOG.atWarn()
                .addKeyValue("controller", controllerName)
                .addKeyValue("resource", nameOf(resource));
        nearest(resource, known)
            .map(similar -> entry.addKeyValue("didYouMean", nameOf(similar)))
            .orElse(entry)
            .log(
                "a controller watches a resource that is not served; fix the name or install its"
                    + " CRD");
      }
    }
  }

  /// Prefers a similar name in the same group to one in another group.
  static Optional<GroupVersionResource> nearest(
      GroupVersionResource unknown, List<GroupVersionResource> known) {
    List<GroupVersionResource> sameGroup =
        known.stream().filter(other -> other.group().equals(unknown.group())).toList();
    return nearestByName(unknown, sameGroup).or(() -> nearestByName(unknown, known));
  }

  private static Optional<GroupVersionResource> nearestByName(
      GroupVersionResource unknown, List<GroupVersionResource> known) {
    return Suggestion.nearest(
            unknown.resource(), known.stream().map(GroupVersionResource::resource).toList())
        .flatMap(name -> known.stream().filter(other -> other.resource().equals(name)).findFirst());
  }

  private static String nameOf(GroupVersionResource resource) {
    return resource.apiVersion() + "/" + resource.resource();
  }
}
