package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Reads and updates the annotation `kubectl.kubernetes.io/last-applied-configuration`, in which
/// kubectl's client-side apply stores the configuration that it applied last.
///
/// When the manager `kubectl` uses server-side apply, it takes over the fields in the annotation,
/// and the annotation is kept up to date. So users can switch between the two. Pure.
final class LastAppliedAnnotation {
  private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

  private static final String KUBECTL = "kubectl";

  private static final int MAX_ANNOTATIONS_BYTES = 256 << 10;

  private LastAppliedAnnotation() {}

  /// Returns whether applies of this manager update the annotation.
  static boolean isMaintainedBy(String manager) {
    return manager.equals(KUBECTL);
  }

  /// Returns the fields that have not changed since client-side apply set them.
  static FieldSet unchangedFields(TypedObject live, String apiVersion) {
    Optional<ObjectValue> lastApplied =
        annotation(live.object()).flatMap(LastAppliedAnnotation::parse);
    if (lastApplied.isEmpty()
        || !lastApplied.get().text("apiVersion").orElse("").equals(apiVersion)
        || lastApplied.get().text("kind").isEmpty()) {
      return FieldSet.EMPTY;
    }
    TypedObject applied = live.with(lastApplied.get());
    try {
      ShapeCheck.SENT.require(applied, "");
      Part root = Part.root(applied);
      return FieldChanges.between(root, Part.root(live)).untouched(root.fields());
    } catch (SchemaMismatchException _) {
      return FieldSet.EMPTY;
    }
  }

  private static Optional<String> annotation(ObjectValue object) {
    return object.text("metadata", "annotations", ANNOTATION).filter(text -> !text.isEmpty());
  }

  private static Optional<ObjectValue> parse(String json) {
    try {
      return JsonReader.read(json.getBytes(StandardCharsets.UTF_8)) instanceof ObjectValue object
          ? Optional.of(object)
          : Optional.empty();
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  /// Sets the annotation to the applied configuration, if the object has the annotation. Removes it
  /// if the annotations would become too large.
  static ObjectValue update(ObjectValue object, ObjectValue patch) {
    if (annotation(object).isEmpty()) {
      return object;
    }
    ObjectValue configuration =
        patch.object("metadata", "annotations").isPresent()
            ? patch.withoutAt("metadata", "annotations", ANNOTATION)
            : patch;
    ObjectValue updated =
        object.withAt(
            new TextValue(GoValues.json(configuration) + "\n"),
            "metadata",
            "annotations",
            ANNOTATION);
    return annotationsSize(updated) > MAX_ANNOTATIONS_BYTES
        ? object.withoutAt("metadata", "annotations", ANNOTATION)
        : updated;
  }

  private static long annotationsSize(ObjectValue object) {
    ObjectValue annotations = object.object("metadata", "annotations").orElse(ObjectValue.empty());
    long size = 0;
    for (int i = 0; i < annotations.size(); i++) {
      String text = annotations.valueAt(i) instanceof TextValue value ? value.text() : "";
      size += annotations.nameAt(i).getBytes(StandardCharsets.UTF_8).length;
      size += text.getBytes(StandardCharsets.UTF_8).length;
    }
    return size;
  }
}
