package io.binnacle.apis.certificates;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.x509.IssuedCertificateCheck;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the conditions and the certificate of a CertificateSigningRequest. Rules that the
/// stored object already violates are not enforced.
///
/// @param old the stored object; an empty object if the request is being created
record CertificateSigningRequestStatusRules(ValidatedField old) {
  private static final String EXCLUSIVE = "Approved and Denied conditions are mutually exclusive";

  /// The subresource that a client updates; `NONE` for an update of the object itself.
  enum Subresource {
    NONE,
    STATUS,
    APPROVAL
  }

  void check(ValidatedField request) {
    ValidatedField conditions = request.field("status", "conditions");
    ValidatedField before = old.field("status", "conditions");
    boolean allowEmptyType = before.items().stream().anyMatch(c -> c.field("type").isEmpty());
    boolean allowApprovedAndDenied = count("Approved", before) > 0 && count("Denied", before) > 0;
    boolean allowDuplicates =
        before.items().stream().map(c -> c.field("type").text()).distinct().count() < before.size();
    Set<String> seen = new HashSet<>();
    for (ValidatedField condition : conditions.items()) {
      ValidatedField type = condition.field("type");
      if (!allowEmptyType) {
        type.requireNonEmpty();
      }
      ValidatedField status = condition.field("status");
      boolean onlyTrue = type.isOneOf("Approved", "Denied", "Failed");
      status.checkRequiredEnum(onlyTrue ? List.of("True") : List.of("False", "True", "Unknown"));
      if (!allowApprovedAndDenied
          && !request.has(VersionChange.DECLARED_ERRORS)
          && ((type.is("Approved") && seen.contains("Denied"))
              || (type.is("Denied") && seen.contains("Approved")))) {
        conditions.reportInvalid(EXCLUSIVE, FieldError.quote(type.text()));
      }
      if (!seen.add(type.text()) && !allowDuplicates) {
        type.report(FieldError.duplicate(type.path(), type.jsonText()));
      }
    }
    checkCertificate(request.field("status", "certificate"));
    if (!allowApprovedAndDenied
        && request.has(VersionChange.DECLARED_ERRORS)
        && seen.containsAll(List.of("Approved", "Denied"))) {
      String approved = "conditions[{\"type\": \"Approved\"}]";
      String denied = "conditions[{\"type\": \"Denied\"}]";
      conditions.reportInvalid(
          "must specify at most one of: `%s`, `%s`".formatted(approved, denied),
          FieldError.quote("{%s, %s}".formatted(approved, denied)));
    }
  }

  private void checkCertificate(ValidatedField certificate) {
    ValidatedField before = old.field("status", "certificate");
    if (!certificate.is(before.text()) && errors(before).isEmpty()) {
      errors(certificate)
          .forEach(error -> certificate.reportInvalid(error, "\"<certificate data>\""));
    }
  }

  private static List<String> errors(ValidatedField certificate) {
    byte[] bytes = Base64.getMimeDecoder().decode(certificate.text());
    return IssuedCertificateCheck.error(bytes).stream().toList();
  }

  private static long count(String type, ValidatedField conditions) {
    return conditions.items().stream().filter(c -> c.field("type").is(type)).count();
  }

  private static List<Object> ofType(String type, ValidatedField conditions) {
    return conditions.items().stream()
        .filter(c -> c.field("type").is(type))
        .<Object>map(ValidatedField::object)
        .toList();
  }

  /// Validates which conditions and certificates an update adds, changes or removes. Called after
  /// `check`, which validates the new values themselves.
  void checkChanges(ValidatedField request, Subresource subresource) {
    ValidatedField conditions = request.field("status", "conditions");
    ValidatedField before = old.field("status", "conditions");
    for (String type : List.of("Approved", "Denied", "Failed")) {
      if (count(type, conditions) < count(type, before)) {
        conditions.reportForbidden(
            "updates may not remove a condition of type " + FieldError.quote(type));
      }
    }
    for (String type : List.of("Approved", "Denied")) {
      long added = count(type, conditions) - count(type, before);
      if (subresource == Subresource.APPROVAL || added < 0) {
        continue;
      }
      if (added > 0) {
        conditions.reportForbidden(
            "updates may not add a condition of type " + FieldError.quote(type));
      } else if (!ofType(type, conditions).equals(ofType(type, before))) {
        conditions.reportForbidden(
            "updates may not modify a condition of type " + FieldError.quote(type));
      }
    }
    ValidatedField certificate = request.field("status", "certificate");
    ValidatedField issued = old.field("status", "certificate");
    if (!certificate.is(issued.text())) {
      if (subresource != Subresource.STATUS) {
        certificate.reportForbidden("updates may not set certificate content");
      } else if (!issued.isEmpty()) {
        certificate.reportForbidden("updates may not modify existing certificate content");
      }
    }
  }
}
