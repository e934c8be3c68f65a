package io.binnacle.cluster.upgrade;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What another Kubernetes version would do with stored objects, grouped by cause. Its size is
/// bounded, whatever the number of objects. Confined to one thread.
public final class CompatibilityFindings {
  private static final int MAX_GROUPS = 200;
  private static final int MAX_EXAMPLES = 1000;

  /// With [#MIN_EXAMPLES] for each group, this limits the longest possible names to about 3.5 MB.
  private static final int MAX_TOTAL_EXAMPLES = 10_000;

  private static final int MIN_EXAMPLES = 5;
  private static final Comparator<Cause> ORDER =
      Comparator.comparing(Cause::isSystem)
          .thenComparing(Cause::effect)
          .thenComparing(Cause::resource)
          .thenComparing(Cause::field)
          .thenComparing(Cause::detail);

  private final TreeMap<Cause, Group> groups = new TreeMap<>(ORDER);
  private long omitted;
  private int totalExamples;

  /// What happens to an object, the most serious first.
  public enum Effect {
    UNREADABLE("cannot be decrypted or decoded"),
    EXPRESSION_REJECTED("CEL expression is rejected"),
    UPDATE_REJECTED("updates are rejected"),
    NOT_SERVED("no longer served, but stays in the store"),
    UNCHECKED("cannot be listed, so its objects were not checked"),
    CREATE_REJECTED("rejected in new objects"),
    FIELD_UNKNOWN("unknown field, dropped by the next update"),
    FIELD_DISABLED("disabled field, dropped from new objects");

    private final String description;

    Effect(String description) {
      this.description = description;
    }

    /// Whether clients may be unable to read or update the object.
    boolean isWarning() {
      return switch (this) {
        case UNREADABLE, EXPRESSION_REJECTED, UPDATE_REJECTED, NOT_SERVED, UNCHECKED -> true;
        case CREATE_REJECTED, FIELD_UNKNOWN, FIELD_DISABLED -> false;
      };
    }

    /// Whether the change could stop requests, or has consequences that nobody could check.
    boolean isBlocker() {
      return this == UNREADABLE || this == EXPRESSION_REJECTED || this == UNCHECKED;
    }

    String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// @param resource such as `deployments.apps`
  /// @param field a path in which `[*]` is any item; empty for the whole object
  /// @param detail the reason, without values of the object; may be empty
  /// @param isSystem whether it concerns only [SystemManagedContent], and so needs no action
  record Cause(Effect effect, String resource, String field, String detail, boolean isSystem) {
    Cause(Effect effect, String resource, String field, String detail) {
      this(effect, resource, field, detail, /* isSystem= */ false);
    }

    Cause asSystem() {
      return new Cause(effect, resource, field, detail, /* isSystem= */ true);
    }
  }

  /// The objects with one [Cause].
  public record Item(
      String effect,
      String description,
      String resource,
      String field,
      String detail,
      boolean system,
      long count,
      List<String> examples) {}

  public record Summary(List<Item> findings, long omitted) {}

  /// The response to one request of a scan.
  ///
  /// @param next the position at which the scan continues; empty at its end
  public record Part(
      @JsonUnwrapped Summary summary, @JsonProperty("continue") Optional<String> next) {}

  private static final class Group {
    /// The first objects, as `NAMESPACE/NAME`.
    private final List<String> examples = new ArrayList<>();

    private long count;
  }

  /// Requests the parts of a scan.
  @FunctionalInterface
  public interface Parts {
    /// @param position empty for the first part
    Part from(String position) throws SpiException;
  }

  /// Returns the findings of a whole scan.
  public static CompatibilityFindings collect(Parts parts) throws SpiException {
    CompatibilityFindings findings = new CompatibilityFindings();
    Optional<String> position = Optional.of("");
    while (position.isPresent()) {
      Part part = parts.from(position.get());
      findings.addAll(part.summary());
      position = part.next();
    }
    return findings;
  }

  void add(Cause cause, ObjectKey object) {
    add(cause, 1, List.of(object.toString()));
  }

  private void add(Cause cause, long count, List<String> examples) {
    Group group = groups.computeIfAbsent(cause, _ -> new Group());
    group.count += count;
    for (String example : examples) {
      int limit = totalExamples < MAX_TOTAL_EXAMPLES ? MAX_EXAMPLES : MIN_EXAMPLES;
      if (group.examples.size() < limit) {
        group.examples.add(example);
        totalExamples++;
      }
    }
    if (groups.size() > MAX_GROUPS) {
      Group last = groups.pollLastEntry().getValue();
      omitted += last.count;
      totalExamples -= last.examples.size();
    }
  }

  /// Counts findings with an effect of a later release as omitted.
  public void addAll(Summary summary) {
    omitted += summary.omitted();
    for (Item item : summary.findings()) {
      Stream.of(Effect.values())
          .filter(effect -> effect.id().equals(item.effect()))
          .findFirst()
          .map(
              effect ->
                  new Cause(effect, item.resource(), item.field(), item.detail(), item.system()))
          .ifPresentOrElse(
              cause -> add(cause, item.count(), item.examples()), () -> omitted += item.count());
    }
  }

  /// Returns a warning for each effect that can make objects unreadable or impossible to update.
  public List<PreflightFinding> warnings() {
    Map<Effect, Set<String>> resources = new EnumMap<>(Effect.class);
    for (Cause cause : groups.keySet()) {
      if (cause.effect().isWarning() && !cause.isSystem()) {
        resources.computeIfAbsent(cause.effect(), _ -> new TreeSet<>()).add(cause.resource());
      }
    }
    return resources.entrySet().stream()
        .map(
            entry ->
                warning(String.join(", ", entry.getValue()) + ": " + entry.getKey().description))
        .toList();
  }

  /// Returns a blocker for each resource with an effect that needs the administrator's consent.
  public List<PreflightFinding> blockers(String remedy) {
    return groups.keySet().stream()
        .filter(cause -> cause.effect().isBlocker() && !cause.isSystem())
        .map(cause -> cause.resource() + ": " + cause.effect().description + "; " + remedy)
        .distinct()
        .map(message -> new PreflightFinding("stored-objects", /* isBlocker= */ true, message))
        .toList();
  }

  /// Returns a warning about stored objects.
  public static PreflightFinding warning(String message) {
    return new PreflightFinding("stored-objects", /* isBlocker= */ false, message);
  }

  public Summary summary() {
    List<Item> items = new ArrayList<>();
    groups.forEach(
        (cause, group) ->
            items.add(
                new Item(
                    cause.effect().id(),
                    cause.effect().description,
                    cause.resource(),
                    cause.field(),
                    cause.detail(),
                    cause.isSystem(),
                    group.count,
                    List.copyOf(group.examples))));
    return new Summary(items, omitted);
  }

  Part asPart(Optional<String> next) {
    return new Part(summary(), next);
  }
}
