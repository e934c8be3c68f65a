package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// Reads and changes `metadata` of objects. Pure.
public final class Metadata {
  /// The characters of generated names: without vowels and look-alikes
  /// (`k8s.io/apimachinery/util/rand`).
  private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

  private static final int SUFFIX_LENGTH = 5;
  private static final int LONGEST_NAME = 63;

  private Metadata() {}

  public static ObjectValue of(ObjectValue object) {
    return object.object("metadata").orElse(ObjectValue.empty());
  }

  public static String text(ObjectValue object, String name) {
    return object.text("metadata", name).orElse("");
  }

  public static String name(ObjectValue object) {
    return text(object, "name");
  }

  public static String uid(ObjectValue object) {
    return text(object, "uid");
  }

  public static boolean isBeingDeleted(ObjectValue object) {
    return object.text("metadata", "deletionTimestamp").isPresent();
  }

  public static List<String> finalizers(ObjectValue object) {
    return object.texts("metadata", "finalizers");
  }

  public static ObjectValue withFinalizers(ObjectValue object, List<String> finalizers) {
    return finalizers.isEmpty()
        ? object.withoutAt("metadata", "finalizers")
        : object.withAt(
            new ListValue(finalizers.stream().<Value>map(Value::of).toList()),
            "metadata",
            "finalizers");
  }

  /// Removes the system fields of a new object, which clients cannot set.
  public static ObjectValue withoutSystemFields(ObjectValue object) {
    ObjectValue metadata =
        of(object)
            .without("creationTimestamp")
            .without("uid")
            .without("deletionTimestamp")
            .without("deletionGracePeriodSeconds")
            .without("selfLink");
    return object.with("metadata", metadata);
  }

  /// Removes the deprecated `selfLink`.
  public static ObjectValue withoutSelfLink(ObjectValue object) {
    return object.withoutAt("metadata", "selfLink");
  }

  /// Sets uid and creationTimestamp of a new object.
  public static ObjectValue withUid(ObjectValue object, UUID uid, String now) {
    ObjectValue metadata =
        of(object).with("uid", Value.of(uid.toString())).with("creationTimestamp", Value.of(now));
    return object.with("metadata", metadata);
  }

  /// Returns the object with the namespace of the request. Fails with 400 if the object names
  /// another one.
  ///
  /// @param namespace the namespace; empty for cluster-scoped kinds
  public static ObjectValue inNamespace(ObjectValue object, String namespace) {
    String sent = text(object, "namespace");
    if (sent.equals(namespace)) {
      return object;
    }
    if (namespace.isEmpty()) {
      return object.withoutAt("metadata", "namespace");
    }
    if (sent.isEmpty()) {
      return object.withAt(Value.of(namespace), "metadata", "namespace");
    }
    throw ApiErrors.badRequest(
        "the namespace of the provided object does not match the namespace sent on the request");
  }

  public static void checkName(ObjectValue object, String name) {
    String sent = name(object);
    if (sent.isEmpty()) {
      throw ApiErrors.badRequest(
          "the name of the object ("
              + name
              + " based on URL) was undeterminable: name must be provided");
    }
    if (!sent.equals(name)) {
      throw ApiErrors.badRequest(
          "the name of the object ("
              + sent
              + ") does not match the name on the URL ("
              + name
              + ")");
    }
  }

  public static boolean usesGenerateName(ObjectValue object) {
    return name(object).isEmpty() && !text(object, "generateName").isEmpty();
  }

  public static ObjectValue withGeneratedName(ObjectValue object, RandomGenerator random) {
    String base = text(object, "generateName");
    String kept = base.substring(0, Math.min(base.length(), LONGEST_NAME - SUFFIX_LENGTH));
    StringBuilder name = new StringBuilder(kept);
    for (int i = 0; i < SUFFIX_LENGTH; i++) {
      name.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return object.withAt(Value.of(name.toString()), "metadata", "name");
  }

  /// Removes duplicate owner references that a client sent, with a warning.
  public static ObjectValue withDistinctOwners(ObjectValue object, Warnings warnings) {
    return withDistinctOwners(object, "", warnings);
  }

  /// Removes duplicate owner references that mutating admission added, with a warning.
  public static ObjectValue withDistinctOwnersAfterAdmission(
      ObjectValue object, Warnings warnings) {
    return withDistinctOwners(object, " after mutating admission happens", warnings);
  }

  /// @param when the words in the warning that say when the references became duplicates
  private static ObjectValue withDistinctOwners(
      ObjectValue object, String when, Warnings warnings) {
    List<Value> owners = object.items("metadata", "ownerReferences");
    if (owners.size() < 2) {
      return object;
    }
    Set<Value> distinct = new LinkedHashSet<>();
    List<String> repeated = new ArrayList<>();
    for (Value owner : owners) {
      if (!distinct.add(owner) && owner instanceof ObjectValue o) {
        repeated.add(o.text("uid").orElse(""));
      }
    }
    if (repeated.isEmpty()) {
      return object;
    }
    warnings.add(
        ".metadata.ownerReferences contains duplicate entries"
            + when
            + "; API server dedups owner references in 1.20+, and may reject such requests as"
            + " early as 1.24; please fix your requests; duplicate UID(s) observed: "
            + String.join(", ", repeated));
    return object.withAt(new ListValue(List.copyOf(distinct)), "metadata", "ownerReferences");
  }

  /// Restores uid, creationTimestamp and deletionTimestamp, which an update cannot change.
  public static ObjectValue withSystemFieldsOf(ObjectValue object, ObjectValue old) {
    ObjectValue metadata = of(object);
    ObjectValue before = of(old);
    if (metadata.text("uid").orElse("").isEmpty()) {
      metadata = ObjectValues.copyMember(metadata, before, "uid");
    }
    if (before.has("creationTimestamp")) {
      metadata = ObjectValues.copyMember(metadata, before, "creationTimestamp");
    }
    if (before.has("deletionTimestamp")) {
      metadata = ObjectValues.copyMember(metadata, before, "deletionTimestamp");
    }
    if (before.has("deletionGracePeriodSeconds")
        && metadata.integer("deletionGracePeriodSeconds").isEmpty()) {
      metadata = ObjectValues.copyMember(metadata, before, "deletionGracePeriodSeconds");
    }
    return object.with("metadata", metadata);
  }

  public static ObjectValue withGenerationOf(ObjectValue object, ObjectValue old) {
    return object.with("metadata", ObjectValues.copyMember(of(object), of(old), "generation"));
  }

  /// Marks an object that waits for its finalizers as being deleted.
  static ObjectValue markAsBeingDeleted(ObjectValue object, String now) {
    ObjectValue marked = object;
    Optional<String> since = object.text("metadata", "deletionTimestamp");
    if (since.isEmpty()) {
      marked = withRaisedGeneration(marked);
    }
    if (since.isEmpty() || since.get().compareTo(now) > 0) {
      marked = marked.withAt(Value.of(now), "metadata", "deletionTimestamp");
    }
    return marked.withAt(NumberValue.of(0), "metadata", "deletionGracePeriodSeconds");
  }

  /// Raises the generation, if the object has one.
  static ObjectValue withRaisedGeneration(ObjectValue object) {
    long generation = object.integer("metadata", "generation").orElse(0L);
    return generation > 0
        ? object.withAt(NumberValue.of(generation + 1), "metadata", "generation")
        : object;
  }
}
