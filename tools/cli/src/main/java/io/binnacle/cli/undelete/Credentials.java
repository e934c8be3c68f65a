package io.binnacle.cli.undelete;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Names the credentials and permissions that become valid again.
record Credentials(Kinds kinds, Plan plan) {
  private static final String CLUSTER_BINDING = "ClusterRoleBinding.rbac.authorization.k8s.io";
  private static final Set<String> TOKEN_TYPES =
      Set.of("kubernetes.io/service-account-token", "bootstrap.kubernetes.io/token");

  void note() throws SpiException {
    List<Copy> accounts = plan.missing("ServiceAccount");
    Map<ObjectRef, List<String>> clusterRoles = new HashMap<>();
    for (ObjectValue binding :
        accounts.isEmpty() ? List.<ObjectValue>of() : kinds.list(CLUSTER_BINDING)) {
      binding.objects("subjects").stream()
          .map(Credentials::subjectOf)
          .forEach(
              subject ->
                  clusterRoles
                      .computeIfAbsent(subject, _ -> new ArrayList<>())
                      .add(roleOf(binding)));
    }
    for (Copy account : accounts) {
      List<String> roles = clusterRoles.getOrDefault(account.name(), List.of());
      plan.note(
          Plan.Remark.REVIVES,
          account.name(),
          "its tokens that have not expired"
              + (roles.isEmpty()
                  ? ""
                  : ", with " + String.join(", ", roles) + " in all namespaces"));
    }
    for (Copy secret : plan.missing("Secret")) {
      if (TOKEN_TYPES.contains(secret.object().text("type").orElse(""))) {
        plan.note(Plan.Remark.REVIVES, secret.name(), "the token in it");
      }
    }
    for (String kind : List.of(CLUSTER_BINDING, "RoleBinding.rbac.authorization.k8s.io")) {
      for (Copy binding : plan.missing(kind)) {
        String subjects =
            binding.object().objects("subjects").stream()
                .map(subject -> subjectOf(subject).toString())
                .collect(Collectors.joining(", "));
        plan.note(
            Plan.Remark.REVIVES, binding.name(), roleOf(binding.object()) + " for " + subjects);
      }
    }
  }

  private static ObjectRef subjectOf(ObjectValue subject) {
    return new ObjectRef(
        subject.text("kind").orElse(""),
        subject.text("namespace").orElse(""),
        subject.text("name").orElse(""));
  }

  private static String roleOf(ObjectValue binding) {
    return binding.text("roleRef", "kind").orElse("")
        + " "
        + binding.text("roleRef", "name").orElse("");
  }
}
