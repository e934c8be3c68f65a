package io.binnacle.apis.networking;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;

/// Validates references to objects of any kind.
final class ReferenceRules {
  private ReferenceRules() {}

  /// Validates the fields that a `TypedLocalObjectReference` has.
  static void checkLocalReference(ValidatedField reference) {
    reference.field("apiGroup").checkIfPresent(NameRules::dnsSubdomain);
    reference.field("kind").checkRequired(NameRules::pathSegment);
    reference.field("name").checkRequired(NameRules::pathSegment);
  }

  /// Validates the `parameters` of an IngressClass.
  static void checkParameters(ValidatedField reference) {
    if (!reference.isPresent()) {
      return;
    }
    checkLocalReference(reference);
    ValidatedField scope = reference.field("scope");
    ValidatedField namespace = reference.field("namespace");
    if (!scope.requirePresent()) {
      return;
    }
    scope.requireOneOfStrings(List.of("Cluster", "Namespace"));
    if (scope.is("Namespace")) {
      if (namespace.requirePresent("`parameters.scope` is set to 'Namespace'")) {
        namespace.check(NameRules::dnsLabel);
      }
    } else if (scope.is("Cluster") && namespace.isPresent()) {
      namespace.reportForbidden("`parameters.scope` is set to 'Cluster'");
    }
  }

  /// Validates `parentRef` of an IPAddress.
  static void checkParent(ValidatedField reference) {
    if (!reference.requirePresent()) {
      return;
    }
    reference.field("group").checkIfNotEmpty(NameRules::dnsSubdomain);
    reference.field("resource").checkRequired(NameRules::pathSegment);
    reference.field("name").checkRequired(NameRules::pathSegment);
    reference.field("namespace").checkIfNotEmpty(NameRules::pathSegment);
  }
}
