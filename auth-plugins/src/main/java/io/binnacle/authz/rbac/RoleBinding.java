package io.binnacle.authz.rbac;

import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A RoleBinding or ClusterRoleBinding. Immutable.
///
/// @param description the binding's name in the reason of a decision; upstream writes it as
///   `NAME/NAMESPACE`
/// @param namespace the namespace of a RoleBinding; empty for a ClusterRoleBinding
/// @param refersToClusterRole whether it refers to a ClusterRole
/// @param role the name of the role
/// @param subjects the users and groups
record RoleBinding(
    String description,
    String namespace,
    boolean refersToClusterRole,
    String role,
    List<Subject> subjects) {

  /// A user or a group.
  ///
  /// @param description the subject's name in the reason of a decision; upstream writes that of a
  ///   service account as `NAME/NAMESPACE`
  record Subject(boolean isGroup, String name, String description) {
    boolean matches(UserInfo user) {
      return isGroup ? user.inGroup(name) : user.name().equals(name);
    }
  }

  /// @param namespace the namespace of a RoleBinding; empty for a ClusterRoleBinding
  static RoleBinding of(ObjectValue object, String namespace) {
    List<Subject> subjects = new ArrayList<>();
    for (ObjectValue subject : object.objects("subjects")) {
      String name = subject.text("name").orElse("");
      switch (subject.text("kind").orElse("")) {
        case "User" ->
            subjects.add(new Subject(/* isGroup= */ false, name, describe("User", name)));
        case "Group" ->
            subjects.add(new Subject(/* isGroup= */ true, name, describe("Group", name)));
        case "ServiceAccount" -> {
          String accountNamespace =
              subject.text("namespace").filter(n -> !n.isEmpty()).orElse(namespace);
          subjects.add(
              new Subject(
                  /* isGroup= */ false,
                  "system:serviceaccount:" + accountNamespace + ":" + name,
                  describe("ServiceAccount", name + "/" + accountNamespace)));
        }
        default -> {
          // Validation rejects other kinds.
        }
      }
    }
    boolean refersToClusterRole = object.hasTextAt("ClusterRole", "roleRef", "kind");
    String role = object.text("roleRef", "name").orElse("");
    String name = object.text("metadata", "name").orElse("");
    String binding =
        namespace.isEmpty()
            ? "ClusterRoleBinding \"" + name + "\""
            : "RoleBinding \"" + name + "/" + namespace + "\"";
    return new RoleBinding(
        binding + " of " + (refersToClusterRole ? "ClusterRole" : "Role") + " \"" + role + "\"",
        namespace,
        refersToClusterRole,
        role,
        List.copyOf(subjects));
  }

  private static String describe(String kind, String name) {
    return kind + " \"" + name + "\"";
  }

  /// The first subject that matches the user.
  Optional<Subject> matchingSubject(UserInfo user) {
    for (Subject subject : subjects) {
      if (subject.matches(user)) {
        return Optional.of(subject);
      }
    }
    return Optional.empty();
  }
}
