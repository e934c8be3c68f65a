package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.diff.FieldChange;
import io.binnacle.apimachinery.diff.FieldChange.Step;
import io.binnacle.apimachinery.diff.ObjectDiff;
import io.binnacle.dashboard.history.Phrase.Rank;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Puts the change of one field into words. The field can have any shape.
///
/// @param showsValues false for Secrets
record FieldPhrases(boolean showsValues) {
  private static final int MAX_NAME_LENGTH = 80;
  private static final int MAX_VALUE_LENGTH = 110;

  private static final Pattern ROUTINE_FIELD =
      Pattern.compile("(Time|Timestamp|At|[gG]eneration|ID)$");

  /// Annotations that repeat other fields.
  private static final Set<String> ROUTINE_ANNOTATIONS =
      Set.of(
          "kubectl.kubernetes.io/last-applied-configuration",
          "deployment.kubernetes.io/desired-replicas",
          "deployment.kubernetes.io/max-replicas",
          "deprecated.daemonset.template.generation",
          "endpoints.kubernetes.io/last-change-trigger-time");

  /// What the entries of maps are called.
  private static final Map<String, String> MAP_NOUNS =
      Map.of(
          "data", "key",
          "binaryData", "key",
          "metadata.labels", "label",
          "metadata.annotations", "annotation",
          "spec.template.metadata.labels", "Pod label",
          "spec.template.metadata.annotations", "Pod annotation");

  /// The members that lead to the Pod template, and say nothing about a field.
  private static final Set<String> WRAPPERS =
      Set.of("spec", "status", "metadata", "template", "jobTemplate");

  /// Splits a status or a map that was added or removed as a whole, whose members say more.
  static Stream<FieldChange> parts(FieldChange change) {
    String shape = change.shape();
    if ((shape.equals("status") || MAP_NOUNS.containsKey(shape))
        && change.before().isPresent() != change.after().isPresent()
        && change.after().or(change::before).get() instanceof ObjectValue map
        && !map.isEmpty()) {
      return map.names().stream().limit(ObjectDiff.MAX_CHANGES).map(change::member);
    }
    return Stream.of(change);
  }

  /// @param rank applies unless the field is a well-known one
  List<Phrase> of(FieldChange change, Rank rank) {
    String shape = change.shape();
    return switch (shape) {
      case "metadata.finalizers" ->
          membership(change, item -> "finalizer " + scalar(item).orElse(""));
      case "metadata.ownerReferences", "metadata.ownerReferences[]" ->
          membership(change, item -> "owner " + ownerName(item));
      default -> List.of(wellKnown(change, shape).orElseGet(() -> other(change, rank)));
    };
  }

  private static Optional<Phrase> wellKnown(FieldChange change, String shape) {
    Optional<String> before = change.before().flatMap(FieldPhrases::scalar);
    Optional<String> after = change.after().flatMap(FieldPhrases::scalar);
    Optional<String> text =
        switch (shape) {
          case "spec.replicas" ->
              before.flatMap(old -> after.map(count -> "scaled from " + old + " to " + count));
          case "spec.paused" -> toggled(change, "paused", "resumed");
          case "spec.suspend" -> toggled(change, "suspended", "resumed");
          case "spec.unschedulable" -> toggled(change, "cordoned", "uncordoned");
          case "metadata.deletionGracePeriodSeconds" ->
              after.map(
                  seconds ->
                      seconds.equals("0")
                          ? "grace period ended"
                          : "grace period shortened to " + seconds + " s");
          case "status.phase" -> after.map(phase -> "now " + phase);
          default -> Optional.empty();
        };
    return text.map(Phrase::main)
        .or(
            () ->
                after
                    .filter(_ -> shape.equals("status.observedGeneration"))
                    .map(generation -> Phrase.detail("generation " + generation + " observed")));
  }

  /// Returns empty unless a boolean field has become true, or is no longer true.
  private static Optional<String> toggled(FieldChange change, String enabled, String disabled) {
    Value before = change.before().orElse(Value.of(false));
    Value after = change.after().orElse(Value.of(false));
    return before instanceof BoolValue && after instanceof BoolValue && !before.equals(after)
        ? Optional.of(after.equals(Value.of(true)) ? enabled : disabled)
        : Optional.empty();
  }

  private Phrase other(FieldChange change, Rank rank) {
    List<Step> path = change.path();
    String last = path.getLast().name();
    String noun = MAP_NOUNS.get(FieldChange.shape(path.subList(0, path.size() - 1)));
    if (noun != null) {
      return entry(noun, last, change.before(), change.after());
    }
    // In a spec, a field such as `expiresAt` or `tenantID` is a user's decision.
    boolean isSpec = path.getFirst().name().equals("spec");
    if (!isSpec && !path.getLast().isItem() && ROUTINE_FIELD.matcher(last).find()) {
      return Phrase.routine(Excerpt.of(last, MAX_NAME_LENGTH) + " updated");
    }
    List<Step> field = withoutWrappers(path);
    if (field.size() > 2
        && field.getFirst().name().endsWith("ontainers")
        && field.get(1).isItem()) {
      String name = name(field.subList(2, field.size()));
      String container = name.equals("image") ? "" : " in container " + name(field.subList(1, 2));
      return new Phrase(rank, words(name, change.before(), change.after()) + container);
    }
    return new Phrase(rank, words(name(field), change.before(), change.after()));
  }

  private Phrase entry(String noun, String key, Optional<Value> before, Optional<Value> after) {
    String name = noun + " " + Excerpt.of(key, MAX_NAME_LENGTH);
    if (ROUTINE_ANNOTATIONS.contains(key)) {
      return Phrase.routine(name + " updated");
    }
    Optional<String> value = after.filter(_ -> showsValues).flatMap(FieldPhrases::scalar);
    if (value.isPresent() && key.equals("kubectl.kubernetes.io/restartedAt")) {
      return Phrase.main("restart requested");
    }
    if (value.isPresent() && key.equals("deployment.kubernetes.io/revision")) {
      return Phrase.main("rollout revision " + value.get());
    }
    return Phrase.main(words(name, before, after));
  }

  private String words(String name, Optional<Value> before, Optional<Value> after) {
    if (after.isEmpty()) {
      return name + " removed";
    }
    Optional<String> value = after.filter(_ -> showsValues).flatMap(FieldPhrases::scalar);
    if (before.isEmpty()) {
      return name + value.map(text -> " set to " + text).orElse(" added");
    }
    return name
        + value
            .flatMap(text -> scalar(before.get()).map(old -> " " + old + " → " + text))
            .orElse(" changed");
  }

  /// Names the items that a list has gained and lost.
  private List<Phrase> membership(FieldChange change, Function<Value, String> name) {
    Set<String> before = names(change.before(), name);
    Set<String> after = names(change.after(), name);
    List<Phrase> phrases =
        Stream.concat(
                after.stream().filter(item -> !before.contains(item)).map(item -> item + " added"),
                before.stream()
                    .filter(item -> !after.contains(item))
                    .map(item -> item + " removed"))
            .limit(ObjectDiff.MAX_CHANGES)
            .map(Phrase::main)
            .toList();
    return phrases.isEmpty() ? List.of(other(change, Rank.MAIN)) : phrases;
  }

  private static Set<String> names(Optional<Value> itemOrList, Function<Value, String> name) {
    Set<String> names = new LinkedHashSet<>();
    itemOrList.stream()
        .flatMap(value -> value instanceof ListValue list ? list.stream() : Stream.of(value))
        .forEach(item -> names.add(name.apply(item)));
    return names;
  }

  /// Returns a text such as `ReplicaSet web-5d48`.
  static String ownerName(Value reference) {
    return reference instanceof ObjectValue owner
        ? owner.text("kind").orElse("") + " " + owner.text("name").orElse("")
        : "";
  }

  private static List<Step> withoutWrappers(List<Step> path) {
    int first = 0;
    while (first < path.size() - 1 && WRAPPERS.contains(path.get(first).name())) {
      first++;
    }
    return path.subList(first, path.size());
  }

  /// Returns a name such as `resources.limits.cpu`, or `env LEVEL` for `env[name=LEVEL].value`.
  private static String name(List<Step> field) {
    StringBuilder name = new StringBuilder();
    boolean followsItem = false;
    for (Step step : field) {
      if (name.length() > MAX_NAME_LENGTH || (followsItem && step.name().equals("value"))) {
        break;
      }
      if (!name.isEmpty()) {
        name.append(step.isItem() || followsItem ? ' ' : '.');
      }
      name.append(Excerpt.of(step.isItem() ? step.itemName() : step.name(), MAX_NAME_LENGTH));
      followsItem = step.isItem();
    }
    return Excerpt.of(name.toString(), MAX_NAME_LENGTH);
  }

  /// Returns a value that fits into a phrase.
  private static Optional<String> scalar(Value value) {
    Optional<String> text =
        switch (value) {
          case TextValue(String content) -> Optional.of(content.isEmpty() ? "\"\"" : content);
          case NumberValue _, BoolValue _ -> Optional.of(value.toJson());
          default -> Optional.empty();
        };
    return text.filter(each -> each.length() <= MAX_VALUE_LENGTH && each.indexOf('\n') < 0);
  }
}
