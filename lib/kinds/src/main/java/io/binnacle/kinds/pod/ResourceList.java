package io.binnacle.kinds.pod;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Quantities by resource name, in the order of the names: a Kubernetes `ResourceList`. Immutable.
///
/// @param byName the quantities; a missing resource is unspecified, which differs from zero
public record ResourceList(SortedMap<String, Quantity> byName) {
  private static final ResourceList NONE = new ResourceList(new TreeMap<>());

  public ResourceList {
    byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
  }

  public static ResourceList none() {
    return NONE;
  }

  public static ResourceList of(Map<String, Quantity> amounts) {
    return amounts.isEmpty() ? NONE : new ResourceList(new TreeMap<>(amounts));
  }

  /// The resource list at `path` of an object, without invalid quantities.
  public static ResourceList at(ObjectValue object, String... path) {
    TreeMap<String, Quantity> found = new TreeMap<>();
    ObjectValue list = object.object(path).orElse(ObjectValue.empty());
    for (int i = 0; i < list.size(); i++) {
      String name = list.nameAt(i);
      if (list.valueAt(i) instanceof TextValue text) {
        Quantity.parse(text.text()).ifPresent(quantity -> found.put(name, quantity));
      } else if (list.valueAt(i) instanceof NumberValue.IntegerNumber(long number)) {
        found.put(name, Quantity.of(number));
      }
    }
    return found.isEmpty() ? NONE : new ResourceList(found);
  }

  /// The resource list as JSON.
  public ObjectValue toValue() {
    ObjectValue.Builder value = ObjectValue.builder(byName.size());
    byName.forEach((name, quantity) -> value.append(name, Value.of(quantity.canonical())));
    return value.build();
  }

  public Set<String> names() {
    return byName.keySet();
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  public boolean has(String name) {
    return byName.containsKey(name);
  }

  /// The quantity of a resource; zero when it is unspecified.
  public Quantity quantity(String name) {
    return byName.getOrDefault(name, Quantity.ZERO);
  }

  public ResourceList with(String name, Quantity quantity) {
    TreeMap<String, Quantity> result = new TreeMap<>(byName);
    result.put(name, quantity);
    return new ResourceList(result);
  }

  /// Returns this list with the quantities of another in place of its own.
  public ResourceList withOverrides(ResourceList overrides) {
    return combine(overrides, (_, override) -> override);
  }

  public ResourceList plus(ResourceList other) {
    return combine(other, Quantity::plus);
  }

  /// The maximum of each resource.
  public ResourceList max(ResourceList other) {
    return combine(other, ResourceList::greater);
  }

  static Quantity greater(Quantity first, Quantity second) {
    return second.compareTo(first) > 0 ? second : first;
  }

  private ResourceList combine(ResourceList other, BinaryOperator<Quantity> combine) {
    if (other.isEmpty()) {
      return this;
    }
    if (isEmpty()) {
      return other;
    }
    TreeMap<String, Quantity> combined = new TreeMap<>(byName);
    other.byName.forEach((name, quantity) -> combined.merge(name, quantity, combine));
    return new ResourceList(combined);
  }

  /// Subtracts the quantities of `other`; negative results become zero.
  public ResourceList minusClamped(ResourceList other) {
    TreeMap<String, Quantity> result = new TreeMap<>();
    byName.forEach(
        (name, quantity) -> {
          Quantity difference = other.has(name) ? quantity.minus(other.quantity(name)) : quantity;
          result.put(name, difference.amount().signum() > 0 ? difference : Quantity.ZERO);
        });
    other.names().forEach(name -> result.putIfAbsent(name, Quantity.ZERO));
    return new ResourceList(result);
  }

  public ResourceList only(Collection<String> names) {
    Set<String> kept = names instanceof Set<String> set ? set : HashTables.setOf(names);
    return filtered(entry -> kept.contains(entry.getKey()));
  }

  public ResourceList withoutZeros() {
    return filtered(entry -> !entry.getValue().isZero());
  }

  private ResourceList filtered(Predicate<Map.Entry<String, Quantity>> wanted) {
    TreeMap<String, Quantity> result = new TreeMap<>();
    byName.entrySet().stream()
        .filter(wanted)
        .forEach(entry -> result.put(entry.getKey(), entry.getValue()));
    return new ResourceList(result);
  }

  /// The resources with negative quantities.
  public Set<String> negativeNames() {
    return filtered(entry -> entry.getValue().amount().signum() < 0).names();
  }

  /// The resources that exceed `limits`.
  public Set<String> namesExceeding(ResourceList limits) {
    Set<String> names = new TreeSet<>();
    limits.byName.forEach(
        (name, limit) -> {
          if (has(name) && quantity(name).compareTo(limit) > 0) {
            names.add(name);
          }
        });
    return names;
  }

  /// Whether both lists have the same resources with equal quantities, regardless of their
  /// notation.
  public boolean hasEqualQuantities(ResourceList other) {
    return names().equals(other.names())
        && names().stream().allMatch(name -> quantity(name).compareTo(other.quantity(name)) == 0);
  }

  /// Formats the list as `name=quantity`, separated by commas.
  public String formatted() {
    return byName.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue().canonical())
        .collect(Collectors.joining(","));
  }
}
