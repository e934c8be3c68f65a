package io.binnacle.apis.rbac;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Validates RoleBindings and ClusterRoleBindings, as `ValidateRoleBinding` and
/// `ValidateClusterRoleBinding` of Kubernetes do.
///
/// @param namespaced whether it validates RoleBindings, not ClusterRoleBindings
record RoleBindingRules(boolean namespaced) implements KindRules {
  private static final String GROUP = "rbac.authorization.k8s.io";

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField role = object.field("roleRef");
    role.field("apiGroup").requireOneOfStrings(List.of(GROUP));
    role.field("kind")
        .requireOneOfStrings(namespaced ? List.of("Role", "ClusterRole") : List.of("ClusterRole"));
    role.field("name").checkRequired(NameRules::pathSegment);
    object.field("subjects").items().forEach(this::checkSubject);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      validateCreate(object);
    }
    ValidatedField role = object.field("roleRef");
    if (!role.object().equals(object.other(old).field("roleRef").object())) {
      role.reportInvalid(
          role.has(VersionChange.ROLE_REF_IMMUTABLE_MESSAGE)
              ? "field is immutable"
              : "cannot change roleRef",
          GoStruct.ROLE_REF.toJson(role));
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    object.field("subjects").items().forEach(subject -> subject.field("name").requireNonEmpty());
    // Upstream stops at a changed `roleRef`.
    if (old.isEmpty() || old.get().at("roleRef").equals(object.field("roleRef").value())) {
      object.field("roleRef", "name").requireNonEmpty();
    } else if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      DeclarativeValidation.checkImmutable(object, old, "roleRef");
    }
  }

  private void checkSubject(ValidatedField subject) {
    ValidatedField name = subject.field("name");
    ValidatedField group = subject.field("apiGroup");
    name.requireNonEmpty();
    switch (subject.field("kind").text()) {
      case "ServiceAccount" -> {
        name.checkIfNotEmpty(NameRules::dnsSubdomain);
        if (!group.isEmpty()) {
          group.requireOneOfStrings(List.of(""));
        }
        if (!namespaced) {
          subject.field("namespace").requireNonEmpty();
        }
      }
      case "User", "Group" -> group.requireOneOfStrings(List.of(GROUP));
      default ->
          subject.field("kind").requireOneOfStrings(List.of("ServiceAccount", "User", "Group"));
    }
  }
}
