package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.apiextensions.CrdAssessment.Finding;
import io.binnacle.spi.value.ObjectValue;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/// Checks the annotation `api-approved.kubernetes.io`, which CustomResourceDefinitions must have in
/// the groups of Kubernetes itself, such as `*.k8s.io`. It says whether the API has been approved.
final class ApiApprovalRules {
  private static final String ANNOTATION = "api-approved.kubernetes.io";
  private static final String ANNOTATION_REQUIRED =
      "protected groups must have approval annotation \"" + ANNOTATION + "\"";
  private static final String SEE_EXPLANATION =
      ", see https://github.com/kubernetes/enhancements/pull/1111";
  private static final String INVALID_ANNOTATION =
      ANNOTATION_REQUIRED
          + " with either a URL or a reason starting with \"unapproved\""
          + SEE_EXPLANATION;

  /// What the annotation says.
  private enum Approval {
    MISSING,
    /// The URL where the API was approved.
    APPROVED,
    /// A text that begins with `unapproved`. Such a CRD is accepted.
    BYPASSED,
    /// Any other text.
    INVALID
  }

  private ApiApprovalRules() {}

  static void checkNew(ValidatedField crd) {
    if (isProtected(crd.field("spec", "group").text())) {
      checkAnnotation(crd);
    }
  }

  /// Accepts a missing or invalid annotation if the stored CRD has the same error.
  static void checkUpdate(ValidatedField crd, ObjectValue old) {
    Approval before = approval(annotation(crd.other(old)).text());
    if (isProtected(crd.field("spec", "group").text())
        && approval(annotation(crd).text()) != before) {
      checkAnnotation(crd);
    }
  }

  /// Returns what the condition `KubernetesAPIApprovalPolicyConformant` reports; empty for groups
  /// that need no approval.
  static Optional<Finding> finding(ObjectValue crd) {
    ValidatedField root = ValidatedField.ignoringErrors(crd);
    if (!isProtected(root.field("spec", "group").text())) {
      return Optional.empty();
    }
    String annotation = annotation(root).text();
    return Optional.of(
        switch (approval(annotation)) {
          case MISSING ->
              new Finding(
                  /* holds= */ false, "MissingAnnotation", ANNOTATION_REQUIRED + SEE_EXPLANATION);
          case INVALID -> new Finding(/* holds= */ false, "InvalidAnnotation", INVALID_ANNOTATION);
          case APPROVED ->
              new Finding(/* holds= */ true, "ApprovedAnnotation", "approved in " + annotation);
          case BYPASSED ->
              new Finding(
                  /* holds= */ false,
                  "UnapprovedAnnotation",
                  "not approved: " + FieldError.quote(annotation));
        });
  }

  private static ValidatedField annotation(ValidatedField crd) {
    return crd.field("metadata", "annotations").entry(ANNOTATION);
  }

  private static boolean isProtected(String group) {
    return group.equals("k8s.io")
        || group.endsWith(".k8s.io")
        || group.equals("kubernetes.io")
        || group.endsWith(".kubernetes.io");
  }

  private static void checkAnnotation(ValidatedField crd) {
    ValidatedField annotation = annotation(crd);
    switch (approval(annotation.text())) {
      case MISSING -> annotation.reportRequired(ANNOTATION_REQUIRED + SEE_EXPLANATION);
      case INVALID -> annotation.reportInvalid(INVALID_ANNOTATION);
      case APPROVED, BYPASSED -> {}
    }
  }

  private static Approval approval(String annotation) {
    if (annotation.isEmpty()) {
      return Approval.MISSING;
    }
    if (annotation.startsWith("unapproved")) {
      return Approval.BYPASSED;
    }
    try {
      URI address = new URI(annotation);
      return address.getScheme() != null && address.getAuthority() != null
          ? Approval.APPROVED
          : Approval.INVALID;
    } catch (URISyntaxException malformed) {
      return Approval.INVALID;
    }
  }
}
