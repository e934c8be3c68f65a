package io.binnacle.apis.review;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates access reviews as upstream's `pkg/apis/authorization/validation` does. Confined to one
/// thread.
final class AccessReviewValidation {
  private static final String RESOURCE = "resourceAttributes";
  private static final String PATH = "nonResourceAttributes";

  private final ObjectValue review;
  private final Optional<ObjectValue> resource;
  private final Optional<ObjectValue> path;
  private final List<FieldError> errors = new ArrayList<>();

  private AccessReviewValidation(ObjectValue review) {
    this.review = review;
    this.resource = review.object("spec", RESOURCE);
    this.path = review.object("spec", PATH);
  }

  /// The errors of a `SelfSubjectAccessReview`.
  static List<FieldError> selfSubjectErrors(ObjectValue review) {
    AccessReviewValidation validation = new AccessReviewValidation(review);
    validation.checkAttributes();
    validation.checkSelectors();
    validation.checkMetadata("", "must be empty");
    return validation.errors;
  }

  /// The errors of a `SubjectAccessReview`.
  static List<FieldError> subjectErrors(ObjectValue review) {
    AccessReviewValidation validation = new AccessReviewValidation(review);
    validation.checkSubject();
    validation.checkMetadata("", "must be empty");
    return validation.errors;
  }

  /// The errors of a `LocalSubjectAccessReview`.
  ///
  /// @param namespace the namespace of the request
  static List<FieldError> localSubjectErrors(ObjectValue review, String namespace) {
    AccessReviewValidation validation = new AccessReviewValidation(review);
    validation.checkSubject();
    validation.checkMetadata("namespace", "must be empty except for namespace");
    String attributesNamespace =
        validation.resource.flatMap(attributes -> attributes.text("namespace")).orElse("");
    if (validation.resource.isPresent() && !attributesNamespace.equals(namespace)) {
      validation.addInvalid(
          "spec.resourceAttributes.namespace",
          FieldError.quote(attributesNamespace),
          "must match metadata.namespace");
    }
    if (validation.path.isPresent()) {
      validation.addInvalid(
          "spec." + PATH, validation.pathInGoSyntax(), "disallowed on this kind of request");
    }
    return validation.errors;
  }

  private void addInvalid(String fieldPath, String value, String detail) {
    errors.add(FieldError.invalid(fieldPath, value, detail));
  }

  private void checkSubject() {
    checkAttributes();
    if (review.text("spec", "user").orElse("").isEmpty()
        && review.items("spec", "groups").isEmpty()) {
      addInvalid("spec.user", "\"\"", "at least one of user or group must be specified");
    }
    checkSelectors();
  }

  private void checkAttributes() {
    if (resource.isPresent() && path.isPresent()) {
      addInvalid(
          "spec." + PATH,
          pathInGoSyntax(),
          "cannot be specified in combination with resourceAttributes");
    }
    if (resource.isEmpty() && path.isEmpty()) {
      addInvalid(
          "spec." + RESOURCE,
          "null",
          "exactly one of nonResourceAttributes or resourceAttributes must be specified");
    }
  }

  /// The attributes with Go's field names: upstream's internal type has no JSON names.
  private String pathInGoSyntax() {
    ObjectValue attributes = path.orElse(ObjectValue.empty());
    return JsonWriter.text(
        ObjectValue.builder()
            .put("Path", attributes.text("path").orElse(""))
            .put("Verb", attributes.text("verb").orElse(""))
            .build());
  }

  private void checkSelectors() {
    Stream.of("fieldSelector", "labelSelector")
        .forEach(
            name ->
                resource
                    .flatMap(attributes -> attributes.object(name))
                    .ifPresent(
                        selector -> checkSelector("spec." + RESOURCE + "." + name, selector)));
  }

  private void checkSelector(String fieldPath, ObjectValue selector) {
    String raw = selector.text("rawSelector").orElse("");
    boolean requirements = !selector.items("requirements").isEmpty();
    if (!raw.isEmpty() && requirements) {
      // Upstream's message lacks a word.
      addInvalid(
          fieldPath + ".rawSelector",
          FieldError.quote(raw),
          "may not specified at the same time as requirements");
    }
    if (raw.isEmpty() && !requirements) {
      errors.add(
          FieldError.required(
              fieldPath + ".requirements",
              "when " + fieldPath + " is specified, requirements or rawSelector is required"));
    }
  }

  /// Requires the metadata to be empty.
  ///
  /// @param allowedField a field that may be set
  private void checkMetadata(String allowedField, String detail) {
    ObjectValue metadata = review.object("metadata").orElse(ObjectValue.empty());
    boolean empty =
        metadata.names().stream()
            .filter(name -> !name.equals(allowedField) && !name.equals("managedFields"))
            .map(name -> metadata.get(name).orElseThrow())
            .allMatch(NullValue.NULL::equals);
    if (!empty) {
      addInvalid("metadata", JsonWriter.text(metadata), detail);
    }
  }
}
