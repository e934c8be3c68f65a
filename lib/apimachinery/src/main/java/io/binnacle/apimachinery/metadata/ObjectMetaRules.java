package io.binnacle.apimachinery.metadata;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Validates `metadata`, as apimachinery's `ValidateObjectMeta` and `ValidateObjectMetaUpdate` do.
public final class ObjectMetaRules {
  private static final String METADATA = "metadata";
  private static final int MAX_ANNOTATION_BYTES = 256 * 1024;
  private static final String ORPHAN = "orphan";
  private static final String FOREGROUND = "foregroundDeletion";

  private ObjectMetaRules() {}

  /// The errors in those parts of the metadata that upstream validates by the same rules on create
  /// and on update. On an update, upstream applies the rules for create too, and so reports the
  /// same errors several times. This server does the same, but computes them only once.
  public record CommonErrors(
      List<FieldError> labelsAnnotationsAndOwners,
      List<FieldError> finalizers,
      List<FieldError> managedFields) {
    public static CommonErrors of(KubernetesVersion version, ObjectValue object) {
      return of(version, object, ObjectValue.empty());
    }

    /// @param valid an object without such errors, whose parts are skipped; may be empty
    public static CommonErrors of(
        KubernetesVersion version, ObjectValue object, ObjectValue valid) {
      ObjectValue metadata = withoutValidMembers(object, valid);
      FieldErrorList managedFields = new FieldErrorList();
      ManagedFieldsRules.check(version, managedFields, metadata);
      return new CommonErrors(
          ObjectMetaRules.labelAnnotationAndOwnerErrors(version, metadata),
          ObjectMetaRules.finalizerErrors(version, metadata),
          managedFields.toList());
    }

    /// Returns the metadata of an object without the members that it shares with a valid one.
    private static ObjectValue withoutValidMembers(ObjectValue object, ObjectValue valid) {
      ObjectValue metadata = object.object(METADATA).orElse(ObjectValue.empty());
      Value other = valid.get(METADATA).orElse(NullValue.NULL);
      ObjectValue.Builder unchecked = ObjectValue.builder(metadata.size());
      for (int i = 0; i < metadata.size(); i++) {
        if (!Subtrees.isSame(metadata.valueAt(i), Subtrees.memberCounterpart(metadata, i, other))) {
          unchecked.append(metadata.nameAt(i), metadata.valueAt(i));
        }
      }
      return unchecked.build();
    }
  }

  /// Validates the metadata of a new object of any kind, and its name by `rule`.
  public static List<FieldError> errorsOnCreate(
      KubernetesVersion version, ObjectNameRule rule, boolean namespaced, ObjectValue object) {
    return errorsOnCreate(rule, namespaced, object, CommonErrors.of(version, object));
  }

  /// Validates the metadata of a new object of any kind, and its name by `rule`.
  ///
  /// @param common the errors of the object from [CommonErrors#of]
  public static List<FieldError> errorsOnCreate(
      ObjectNameRule rule, boolean namespaced, ObjectValue object, CommonErrors common) {
    ObjectValue metadata = object.object(METADATA).orElse(ObjectValue.empty());
    FieldErrorList errors = new FieldErrorList();
    String generateName = text(metadata, "generateName");
    if (!generateName.isEmpty()) {
      addInvalid(errors, "generateName", generateName, rule.prefixErrors(generateName));
    }
    String name = text(metadata, "name");
    if (name.isEmpty()) {
      errors.add(FieldError.required(path("name"), "name or generateName is required"));
    } else {
      addInvalid(errors, "name", name, rule.errors(name));
    }
    checkNamespace(errors, namespaced, text(metadata, "namespace"));
    long generation = metadata.integer("generation").orElse(0L);
    if (generation < 0) {
      errors.add(
          FieldError.invalid(
              path("generation"), Long.toString(generation), "must be greater than or equal to 0"));
    }
    errors.addAll(common.labelsAnnotationsAndOwners);
    errors.addAll(common.finalizers);
    errors.addAll(common.managedFields);
    return errors.toList();
  }

  private static void checkNamespace(FieldErrorList errors, boolean namespaced, String namespace) {
    if (!namespaced) {
      if (!namespace.isEmpty()) {
        errors.add(FieldError.forbidden(path("namespace"), "not allowed on this type"));
      }
    } else if (namespace.isEmpty()) {
      errors.add(FieldError.required(path("namespace"), ""));
    } else {
      addInvalid(errors, "namespace", namespace, NameRules.dnsLabel(namespace));
    }
  }

  /// Validates the metadata of a changed object of any kind against that of the stored object.
  ///
  /// @param common the errors of the object from [CommonErrors#of]
  public static List<FieldError> errorsOnUpdate(
      ObjectValue object, ObjectValue old, CommonErrors common) {
    ObjectValue metadata = object.object(METADATA).orElse(ObjectValue.empty());
    ObjectValue before = old.object(METADATA).orElse(ObjectValue.empty());
    FieldErrorList errors = new FieldErrorList();
    if (before.has("deletionTimestamp")) {
      checkNoNewFinalizers(errors, metadata, before);
    }
    if (text(metadata, "resourceVersion").isEmpty()) {
      errors.add(
          FieldError.invalid(path("resourceVersion"), "\"\"", "must be specified for an update"));
    }
    long generation = metadata.integer("generation").orElse(0L);
    if (generation < before.integer("generation").orElse(0L)) {
      errors.add(
          FieldError.invalid(
              path("generation"), Long.toString(generation), "must not be decremented"));
    }
    checkImmutable(errors, metadata, before, "name", new TextValue(""));
    checkImmutable(errors, metadata, before, "namespace", new TextValue(""));
    checkImmutable(errors, metadata, before, "uid", new TextValue(""));
    checkImmutable(errors, metadata, before, "creationTimestamp", NullValue.NULL);
    checkImmutable(errors, metadata, before, "deletionTimestamp", NullValue.NULL);
    checkImmutable(errors, metadata, before, "deletionGracePeriodSeconds", NullValue.NULL);
    errors.addAll(common.labelsAnnotationsAndOwners);
    errors.addAll(common.managedFields);
    return errors.toList();
  }

  private static void checkNoNewFinalizers(
      FieldErrorList errors, ObjectValue metadata, ObjectValue before) {
    Set<String> added = new TreeSet<>(metadata.texts("finalizers"));
    before.texts("finalizers").forEach(added::remove);
    if (!added.isEmpty()) {
      errors.add(
          FieldError.forbidden(
              path("finalizers"),
              "no new finalizers can be added if the object is being deleted, found new finalizers"
                  + " []string{"
                  + added.stream().map(FieldError::quote).collect(Collectors.joining(", "))
                  + "}"));
    }
  }

  /// @param valueIfAbsent the value to compare and to report for an absent field
  private static void checkImmutable(
      FieldErrorList errors,
      ObjectValue now,
      ObjectValue before,
      String name,
      Value valueIfAbsent) {
    // Server-side apply and admission plugins can leave a null in a custom resource.
    Value value = now.get(name).filter(found -> found != NullValue.NULL).orElse(valueIfAbsent);
    if (!value.equals(before.get(name).orElse(valueIfAbsent))) {
      errors.add(FieldError.invalid(path(name), JsonWriter.text(value), "field is immutable"));
    }
  }

  private static List<FieldError> labelAnnotationAndOwnerErrors(
      KubernetesVersion version, ObjectValue metadata) {
    FieldErrorList errors = new FieldErrorList();
    errors.addAll(labelErrors(version, metadata.object("labels").orElse(ObjectValue.empty())));
    errors.addAll(
        annotationErrors(
            version, "annotations", metadata.object("annotations").orElse(ObjectValue.empty())));
    OwnerReferenceRules.check(
        version, errors, path("ownerReferences"), metadata.items("ownerReferences"));
    return errors.toList();
  }

  /// Validates `metadata.labels`.
  public static List<FieldError> labelErrors(KubernetesVersion version, ObjectValue labels) {
    FieldErrorList errors = new FieldErrorList();
    for (int i = 0; i < labels.size(); i++) {
      String key = labels.nameAt(i);
      addInvalid(errors, "labels", key, NameRules.labelKey(version, key));
      if (labels.valueAt(i) instanceof TextValue value) {
        addInvalid(errors, "labels", value.text(), NameRules.labelValue(version, value.text()));
      }
    }
    return errors.toList();
  }

  /// Validates `metadata.annotations`.
  ///
  /// @param name the name of the field in errors
  public static List<FieldError> annotationErrors(
      KubernetesVersion version, String name, ObjectValue annotations) {
    FieldErrorList errors = new FieldErrorList();
    long size = 0;
    for (int i = 0; i < annotations.size(); i++) {
      String key = annotations.nameAt(i);
      // An annotation's key is case-insensitive, in its name and in its prefix.
      addInvalid(errors, name, key, NameRules.labelKey(version, key.toLowerCase(Locale.ROOT)));
      size += NameRules.bytes(key);
      if (annotations.valueAt(i) instanceof TextValue value) {
        size += NameRules.bytes(value.text());
      }
    }
    if (size > MAX_ANNOTATION_BYTES) {
      errors.add(FieldError.tooLong(path(name), MAX_ANNOTATION_BYTES));
    }
    return errors.toList();
  }

  private static List<FieldError> finalizerErrors(KubernetesVersion version, ObjectValue metadata) {
    FieldErrorList errors = new FieldErrorList();
    List<String> finalizers = metadata.texts("finalizers");
    for (String finalizer : finalizers) {
      addInvalid(errors, "finalizers", finalizer, NameRules.labelKey(version, finalizer));
    }
    if (finalizers.contains(ORPHAN) && finalizers.contains(FOREGROUND)) {
      errors.add(
          FieldError.invalid(
              path("finalizers"),
              JsonWriter.text(new ListValue(metadata.items("finalizers"))),
              "finalizer " + ORPHAN + " and " + FOREGROUND + " cannot be both set"));
    }
    return errors.toList();
  }

  private static void addInvalid(
      FieldErrorList errors, String name, String value, List<String> messages) {
    for (String message : messages) {
      errors.add(FieldError.invalid(path(name), FieldError.quote(value), message));
    }
  }

  private static String path(String name) {
    return METADATA + "." + name;
  }

  private static String text(ObjectValue metadata, String name) {
    return metadata.text(name).orElse("");
  }
}
