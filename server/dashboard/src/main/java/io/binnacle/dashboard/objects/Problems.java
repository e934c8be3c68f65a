package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.dashboard.health.Category;
import io.binnacle.dashboard.health.Health;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the unhealthy objects for the overview.
public final class Problems {
  /// For each category. The others are only counted.
  static final int MAX_ITEMS = 50;

  private Problems() {}

  private static final class Section {
    private final List<ObjectSummary> errors = new ArrayList<>();
    private final List<ObjectSummary> warnings = new ArrayList<>();
    private final List<String> forbidden = new ArrayList<>();
    private int objects;

    void add(ObjectSummary object, Health.Level level) {
      objects++;
      switch (level) {
        case ERROR -> errors.add(object);
        case WARNING -> warnings.add(object);
        case OK -> {}
      }
    }

    ObjectValue toJson(Instant now) {
      List<Value> items =
          Stream.concat(errors.stream(), warnings.stream())
              .limit(MAX_ITEMS)
              .<Value>map(object -> object.toJson(now))
              .toList();
      return ObjectValue.builder()
          .put("objects", objects)
          .put("errors", errors.size())
          .put("warnings", warnings.size())
          .put("items", new ListValue(items))
          .put("forbidden", TextLists.of(forbidden))
          .build();
    }
  }

  /// Returns the problems by category. Cluster-scoped objects are included for any namespace.
  ///
  /// @param namespace empty for all namespaces
  public static ObjectValue find(UserObjects objects, String namespace, Instant now) {
    Map<Category, Section> sections = new EnumMap<>(Category.class);
    Function<Category, Section> section =
        category -> sections.computeIfAbsent(category, _ -> new Section());
    for (ResourceDefinition resource : objects.resources()) {
      String name = resource.address().qualifiedResource();
      String scope = resource.namespaced() ? namespace : ObjectStore.ALL_NAMESPACES;
      Category category = Category.of(name);
      if (category != Category.OTHER && !objects.may("list", resource, scope)) {
        section.apply(category).forbidden.add(name);
      }
      for (ObjectSummary object : objects.list(resource, scope)) {
        if (object.status().isStuckDeleting(now)) {
          section.apply(Category.DELETIONS).add(object, Health.Level.ERROR);
        } else if (!isPartOfDeployment(object)) {
          section.apply(category).add(object, object.status().at(now).level());
        }
      }
    }
    ObjectValue.Builder result = ObjectValue.builder();
    for (Category category : Category.values()) {
      result.put(category.id(), section.apply(category).toJson(now));
    }
    return result.build();
  }

  /// Its Deployment has the same problem.
  private static boolean isPartOfDeployment(ObjectSummary object) {
    return object.resource().kind().kind().equals("ReplicaSet")
        && object.owners().stream().anyMatch(owner -> owner.kind().kind().equals("Deployment"));
  }
}
