package io.binnacle.kinds.pod;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A toleration of a pod, or of a request for devices.
///
/// @param key empty for all keys
/// @param operator empty for `Equal`
/// @param effect empty for all effects
/// @param seconds how long a `NoExecute` taint is tolerated; empty for no limit
public record Toleration(
    String key, String operator, String value, String effect, Optional<Long> seconds) {
  /// A hundred years. The end of a much longer time could not be represented.
  private static final long FOREVER_SECONDS = 100L * 365 * 24 * 60 * 60;

  private static final Set<String> OPERATORS = Set.of("", "Equal", "Exists");

  /// Returns the tolerations of a pod.
  public static List<Toleration> of(ObjectValue pod) {
    return pod.objects("spec", "tolerations").stream().map(Toleration::parse).toList();
  }

  public static Toleration parse(ObjectValue toleration) {
    return new Toleration(
        toleration.text("key").orElse(""),
        toleration.text("operator").orElse(""),
        toleration.text("value").orElse(""),
        toleration.text("effect").orElse(""),
        toleration.integer("tolerationSeconds"));
  }

  private ObjectValue toValue() {
    ObjectValue.Builder toleration = ObjectValue.builder();
    putUnlessEmpty(toleration, "key", key);
    putUnlessEmpty(toleration, "operator", operator);
    putUnlessEmpty(toleration, "value", value);
    putUnlessEmpty(toleration, "effect", effect);
    seconds.ifPresent(limit -> toleration.put("tolerationSeconds", limit));
    return toleration.build();
  }

  private static void putUnlessEmpty(ObjectValue.Builder toleration, String name, String text) {
    if (!text.isEmpty()) {
      toleration.put(name, text);
    }
  }

  /// Returns a pod with these tolerations after its own.
  public static ObjectValue addAll(ObjectValue pod, List<Toleration> tolerations) {
    List<Value> values = new ArrayList<>(pod.items("spec", "tolerations"));
    tolerations.forEach(toleration -> values.add(toleration.toValue()));
    return pod.withAt(new ListValue(values), "spec", "tolerations");
  }

  /// Returns a pod with these tolerations instead of its own.
  public static ObjectValue replaceAll(ObjectValue pod, List<Toleration> tolerations) {
    List<Value> values = tolerations.stream().<Value>map(Toleration::toValue).toList();
    return pod.withAt(new ListValue(values), "spec", "tolerations");
  }

  /// Returns how long a `NoExecute` taint is tolerated; empty if forever.
  public Optional<Duration> duration() {
    return seconds.filter(limit -> limit < FOREVER_SECONDS).map(Duration::ofSeconds);
  }

  public boolean tolerates(Taint taint) {
    return appliesTo(taint)
        && switch (operator) {
          case "", "Equal" -> value.equals(taint.value());
          case "Exists" -> true;
          default -> false;
        };
  }

  /// Whether the key and the effect match a taint, regardless of its value.
  public boolean appliesTo(Taint taint) {
    return (effect.isEmpty() || effect.equals(taint.effect()))
        && (key.isEmpty() || key.equals(taint.key()));
  }

  /// Whether this toleration tolerates every taint that `narrow` does, for at least as long.
  public boolean covers(Toleration narrow) {
    if (equals(narrow)) {
      return true;
    }
    return (key.equals(narrow.key) || (key.isEmpty() && operator.equals("Exists")))
        && (effect.isEmpty() || effect.equals(narrow.effect))
        && lastsAsLongAs(narrow)
        && switch (operator) {
          case "", "Equal" -> narrow.operator.equals("Equal") && value.equals(narrow.value);
          case "Exists" -> true;
          default -> false;
        };
  }

  private boolean lastsAsLongAs(Toleration other) {
    return !effect.equals(Taint.NO_EXECUTE)
        || seconds.isEmpty()
        || (other.seconds.isPresent() && other.seconds.get() <= seconds.get());
  }

  /// Merges two lists of tolerations and removes each toleration that another one covers.
  public static List<Toleration> merge(List<Toleration> first, List<Toleration> second) {
    List<Toleration> all = Stream.concat(first.stream(), second.stream()).toList();
    List<Toleration> kept = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Toleration toleration = all.get(i);
      // The first of several equal tolerations is kept.
      Stream<Toleration> later =
          all.subList(i + 1, all.size()).stream().filter(other -> !other.equals(toleration));
      if (Stream.concat(kept.stream(), later).noneMatch(other -> other.covers(toleration))) {
        kept.add(toleration);
      }
    }
    return kept;
  }

  /// Returns the taints that can justify an eviction: all but those to which a toleration with an
  /// unsupported operator applies. Imported pods can have the alpha operators `Lt` and `Gt`.
  public static List<Taint> decidable(List<Taint> taints, List<Toleration> tolerations) {
    List<Toleration> unsupported =
        tolerations.stream()
            .filter(toleration -> !OPERATORS.contains(toleration.operator))
            .toList();
    return taints.stream()
        .filter(taint -> unsupported.stream().noneMatch(toleration -> toleration.appliesTo(taint)))
        .toList();
  }

  /// Returns for each taint the first toleration that tolerates it; empty if one is not tolerated.
  public static Optional<List<Toleration>> matching(
      List<Taint> taints, List<Toleration> tolerations) {
    List<Toleration> used = new ArrayList<>();
    for (Taint taint : taints) {
      Optional<Toleration> match =
          tolerations.stream().filter(toleration -> toleration.tolerates(taint)).findFirst();
      if (match.isEmpty()) {
        return Optional.empty();
      }
      used.add(match.get());
    }
    return Optional.of(used);
  }

  @Override
  public int hashCode() {
    return SeededHash.of(key, operator, value, effect, seconds.toString());
  }
}
