package io.binnacle.kernel.read;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.selector.FieldSelector;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ObjectFilter;
import io.binnacle.kernel.registry.ObjectFilter.IndexedField;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Selects objects by the selectors and the name of a request. Immutable and thread-safe.
public final class SelectionPredicate implements ObjectFilter {
  private static final String NAME = "metadata.name";
  private static final String NAMESPACE = "metadata.namespace";

  /// Binnacle's own parameter, which selects the objects whose names contain its value.
  private static final String NAME_CONTAINS = "binnacleNameContains";

  private static final PartialJsonReader UID = PartialJsonReader.only("metadata.uid");

  private final LabelSelector labels;
  private final Optional<ShardSelector> shard;
  private final String namePart;
  private final List<Requirement> requirements;
  private final Strategy strategy;
  private final StorageTraits storage;

  /// One requirement of a field selector.
  ///
  /// @param path the path of the field
  private record Requirement(String field, List<String> path, boolean equal, String value) {}

  private SelectionPredicate(
      LabelSelector labels,
      Optional<ShardSelector> shard,
      String namePart,
      List<Requirement> requirements,
      RequestTarget target) {
    this.labels = labels;
    this.shard = shard;
    this.namePart = namePart;
    this.requirements = List.copyOf(requirements);
    this.strategy = target.strategy();
    this.storage = target.definition().storage();
  }

  /// The predicate of a list, watch or deletecollection.
  public static SelectionPredicate of(
      KubernetesVersion version,
      Set<EngineOption> engineOptions,
      RequestTarget target,
      CollectionOptions options) {
    Optional<ShardSelector> shard =
        Optional.of(QueryParameters.text(target.request().query(), "shardSelector"))
            .filter(text -> !text.isEmpty() && engineOptions.contains(EngineOption.SELECTS_SHARDS))
            .map(ShardSelector::parse);
    return of(LabelSelector.parse(version, options.labelSelector()), shard, target, options);
  }

  /// The predicate of a request that Kubernetes does not have, so that no version's rules apply.
  public static SelectionPredicate of(RequestTarget target, CollectionOptions options) {
    return of(LabelSelector.parse(options.labelSelector()), Optional.empty(), target, options);
  }

  private static SelectionPredicate of(
      LabelSelector labels,
      Optional<ShardSelector> shard,
      RequestTarget target,
      CollectionOptions options) {
    List<Requirement> requirements = new ArrayList<>();
    for (FieldSelector.Requirement requirement :
        FieldSelector.parse(options.fieldSelector()).requirements()) {
      String field = target.resource().selectableField(requirement.field());
      requirements.add(requirementOf(field, requirement.equal(), requirement.value()));
    }
    String name = target.key().name();
    if (!name.isEmpty() && requirements.isEmpty()) {
      requirements.add(requirementOf(NAME, /* equal= */ true, name));
    } else if (!name.isEmpty() && !requiresName(requirements, name)) {
      throw ApiErrors.badRequest("fieldSelector metadata.name doesn't match requested name");
    }
    String namePart = QueryParameters.text(target.request().query(), NAME_CONTAINS);
    return new SelectionPredicate(labels, shard, namePart, requirements, target);
  }

  private static boolean requiresName(List<Requirement> requirements, String name) {
    return requirements.stream()
        .filter(requirement -> requirement.equal() && requirement.field().equals(NAME))
        .findFirst()
        .filter(requirement -> requirement.value().equals(name))
        .isPresent();
  }

  private static Requirement requirementOf(String field, boolean equal, String value) {
    return new Requirement(field, List.of(field.split("\\.", -1)), equal, value);
  }

  /// Whether it selects every object.
  boolean selectsEverything() {
    return labels.isEmpty() && shard.isEmpty() && namePart.isEmpty() && requirements.isEmpty();
  }

  /// The only object that can match; empty when several can.
  Optional<ObjectKey> onlyKey(RequestTarget target) {
    Optional<String> name = requiredValue(NAME).filter(n -> !n.isEmpty());
    if (name.isEmpty() || !target.definition().namespaced()) {
      return name.map(n -> new ObjectKey("", n));
    }
    Optional<String> namespace =
        Optional.of(target.key().namespace())
            .filter(n -> !n.isEmpty())
            .or(() -> requiredValue(NAMESPACE).filter(n -> !n.isEmpty()));
    return namespace.map(n -> new ObjectKey(n, name.get()));
  }

  /// The value that a field must have.
  private Optional<String> requiredValue(String field) {
    return requirements.stream()
        .filter(t -> t.equal() && t.field().equals(field))
        .map(Requirement::value)
        .findFirst();
  }

  @Override
  public boolean test(ObjectVersion version) {
    return TextSearch.contains(version.key().name(), namePart)
        && (labels.isEmpty() || labels.matches(version.labels()))
        && matchesFields(version)
        && (shard.isEmpty() || shard.get().matches(shardKey(version, shard.get())));
  }

  private static String shardKey(ObjectVersion version, ShardSelector selector) {
    return selector.field().equals("namespace")
        ? version.key().namespace()
        : Metadata.uid(
            version.valueIfParsed().orElseGet(() -> UID.read(version.stored().unsafeArray())));
  }

  Optional<String> shard() {
    return shard.map(ShardSelector::toString);
  }

  @Override
  public Optional<IndexedField> indexedField() {
    return storage.watcherIndexFields().stream()
        .flatMap(path -> requiredValue(path).map(value -> new IndexedField(path, value)).stream())
        .findFirst();
  }

  @Override
  public boolean maySelect(ObjectKey key) {
    return requirements.stream()
        .allMatch(
            requirement ->
                switch (requirement.field()) {
                  case NAME -> key.name().equals(requirement.value()) == requirement.equal();
                  case NAMESPACE ->
                      key.namespace().equals(requirement.value()) == requirement.equal();
                  default -> true;
                });
  }

  /// Parses the object only for fields that cannot be read without that.
  private boolean matchesFields(ObjectVersion version) {
    for (Requirement requirement : requirements) {
      String value =
          version
              .selectorField(requirement.field())
              .orElseGet(() -> field(version.value(), requirement));
      if (value.equals(requirement.value()) != requirement.equal()) {
        return false;
      }
    }
    return true;
  }

  /// Whether it selects an object that is not stored.
  public boolean selects(ObjectValue object) {
    return TextSearch.contains(Metadata.name(object), namePart)
        && matchesLabels(object)
        && matchesFields(object)
        && shard
            .map(selector -> selector.matches(Metadata.text(object, selector.field())))
            .orElse(true);
  }

  public boolean matchesLabels(ObjectValue object) {
    return labels.selects(object);
  }

  private boolean matchesFields(ObjectValue object) {
    for (Requirement requirement : requirements) {
      if (field(object, requirement).equals(requirement.value()) != requirement.equal()) {
        return false;
      }
    }
    return true;
  }

  /// The field as text; a missing one has Go's zero value.
  private String field(ObjectValue object, Requirement requirement) {
    return strategy
        .selectableField(object, requirement.field())
        .orElseGet(
            () ->
                at(object, requirement.path())
                    .map(SelectionPredicate::text)
                    .orElse(zeroValue(requirement)));
  }

  private static Optional<Value> at(ObjectValue object, List<String> path) {
    Optional<Value> value = object.get(path.getFirst());
    for (int i = 1; i < path.size() && value.isPresent(); i++) {
      String step = path.get(i);
      value = value.get() instanceof ObjectValue inner ? inner.get(step) : Optional.<Value>empty();
    }
    return value;
  }

  private static String text(Value value) {
    return switch (value) {
      case TextValue text -> text.text();
      case NumberValue.IntegerNumber number -> Long.toString(number.number());
      case BoolValue flag -> flag == BoolValue.TRUE ? "true" : "false";
      default -> "";
    };
  }

  private static String zeroValue(Requirement requirement) {
    return switch (requirement.field()) {
      case "status.replicas", "status.successful" -> "0";
      default -> "";
    };
  }
}
