package io.binnacle.apis.review;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Validates access reviews as upstream's `pkg/apis/authorization/validation` does. Confined to one
/// thread.
public final class AccessReviewValidation {
  private static final String RESOURCE = "resourceAttributes";
  private static final String PATH = "nonResourceAttributes";

  private final KubernetesFeatures features;
  private final ObjectValue review;
  private final Optional<ObjectValue> resource;
  private final Optional<ObjectValue> path;
  private final List<FieldError> errors = new ArrayList<>();

  private AccessReviewValidation(KubernetesFeatures features, ObjectValue review) {
    this.features = features;
    this.review = review;
    this.resource = review.object("spec", RESOURCE);
    this.path = review.object("spec", PATH);
  }

  public static void checkSelfSubjectAccessReview(KubernetesFeatures features, ObjectValue review) {
    AccessReviewValidation validation = new AccessReviewValidation(features, review);
    validation.checkAttributes();
    validation.checkSelectors();
    validation.checkMetadata("", "must be empty");
    validation.throwIfInvalid();
  }

  public static void checkSubjectAccessReview(KubernetesFeatures features, ObjectValue review) {
    AccessReviewValidation validation = new AccessReviewValidation(features, review);
    validation.checkSubject();
    validation.checkMetadata("", "must be empty");
    validation.throwIfInvalid();
  }

  /// @param review with the namespace of the request
  public static void checkLocalSubjectAccessReview(
      KubernetesFeatures features, ObjectValue review) {
    AccessReviewValidation validation = new AccessReviewValidation(features, review);
    validation.checkSubject();
    validation.checkMetadata("namespace", "must be empty except for namespace");
    String attributesNamespace =
        validation.resource.flatMap(attributes -> attributes.text("namespace")).orElse("");
    if (validation.resource.isPresent()
        && !review.hasTextAt(attributesNamespace, "metadata", "namespace")) {
      validation.addInvalid(
          "spec.resourceAttributes.namespace",
          FieldError.quote(attributesNamespace),
          "must match metadata.namespace");
    }
    if (validation.path.isPresent()) {
      validation.addInvalid(
          "spec." + PATH, validation.quotedPath(), "disallowed on this kind of request");
    }
    validation.throwIfInvalid();
  }

  public static void checkSelfSubjectRulesReview(ObjectValue review) {
    if (review.text("spec", "namespace").orElse("").isEmpty()) {
      throw ApiErrors.badRequest("no namespace on request");
    }
  }

  public static void checkTokenReview(ObjectValue review) {
    if (review.text("spec", "token").orElse("").isEmpty()) {
      throw ApiErrors.badRequest("token is required for TokenReview in authentication");
    }
  }

  /// As in kube-apiserver, the message names the API group and not the kind.
  private void throwIfInvalid() {
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(new GroupVersionKind("authorization.k8s.io", "v1", ""), "", errors);
    }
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
    if (resource.isPresent() != path.isPresent()) {
      return;
    }
    String exactlyOne =
        "exactly one of nonResourceAttributes or resourceAttributes must be specified";
    if (VersionChange.DECLARED_METADATA_RULES.isIn(features)) {
      String members = " one of: `resourceAttributes`, `nonResourceAttributes`";
      if (path.isPresent()) {
        addInvalid(
            "spec",
            "\"{resourceAttributes, nonResourceAttributes}\"",
            "must specify exactly" + members);
      } else {
        addInvalid("spec", ValidatedField.NO_VALUE, "must specify" + members);
      }
    } else if (VersionChange.ACCESS_REVIEW_UNION.isIn(features)) {
      addInvalid("spec", path.isPresent() ? quotedPath() : "null", exactlyOne);
    } else if (path.isPresent()) {
      addInvalid(
          "spec." + PATH,
          quotedPath(),
          "cannot be specified in combination with resourceAttributes");
    } else {
      addInvalid("spec." + RESOURCE, "null", exactlyOne);
    }
  }

  /// The attributes as an error quotes them. Upstream's internal type has no JSON names.
  private String quotedPath() {
    ObjectValue attributes = path.orElse(ObjectValue.empty());
    return JsonWriter.text(
        VersionChange.ACCESS_REVIEW_JSON_NAMES.isIn(features)
            ? attributes
            : GoStruct.NON_RESOURCE_ATTRIBUTES.of(attributes, features.version()));
  }

  private void checkSelectors() {
    ValidatedField attributes =
        ValidatedField.root(review, errors).in(features).field("spec", RESOURCE);
    checkSelector(attributes.field("fieldSelector"), SelectorRules::checkReviewedFieldRequirement);
    checkSelector(attributes.field("labelSelector"), SelectorRules::checkReviewedLabelRequirement);
  }

  private static void checkSelector(
      ValidatedField selector, Consumer<ValidatedField> checkRequirement) {
    ValidatedField raw = selector.field("rawSelector");
    ValidatedField requirements = selector.field("requirements");
    if (!raw.text().isEmpty() && requirements.size() > 0) {
      // Upstream's message lacks a word.
      raw.reportInvalid("may not specified at the same time as requirements");
    }
    if (selector.isPresent() && raw.text().isEmpty()) {
      requirements.requireNonEmpty(
          "when " + selector.path() + " is specified, requirements or rawSelector is required");
    }
    requirements.items().forEach(checkRequirement);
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
