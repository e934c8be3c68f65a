package io.binnacle.observability.analysis.traffic;

import io.binnacle.kernel.operation.Verb;
import io.binnacle.kinds.rbac.PolicyRule;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the permissions that are bound to an operator's ServiceAccount by name, and that it has
/// never used. Leaves out wildcards, and permissions that only admission checks.
final class UnusedPermissions {
  static final String RBAC_GROUP = "rbac.authorization.k8s.io";

  private static final int MAX_USERS = 16;
  private static final int MAX_PERMISSIONS = 1000;
  private static final List<String> VERBS =
      List.of("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection");

  /// A verb on a resource, in any namespace.
  ///
  /// @param resource a name such as `deployments.apps/scale`
  record Action(String resource, String verb) {
    /// No request has a wildcard, and only admission checks the subresource `finalizers`.
    boolean isObservable() {
      return !resource.contains("*") && !resource.endsWith("/finalizers");
    }
  }

  /// By user.
  private final Map<String, Set<Action>> used = new HashMap<>();

  private final Set<String> operators = new TreeSet<>();

  void allowed(ObservedRequest request, boolean isOperator) {
    if (used.size() == MAX_USERS && !used.containsKey(request.user())) {
      return;
    }
    if (isOperator) {
      operators.add(request.user());
    }
    Set<Action> ofUser = used.computeIfAbsent(request.user(), _ -> new HashSet<>());
    if (ofUser.size() < MAX_PERMISSIONS) {
      String resource = request.withSubresource(request.resource());
      verbsOf(request).forEach(verb -> ofUser.add(new Action(resource, verb)));
    }
  }

  /// An informer falls back to a list, and an apply may create its object.
  private static List<String> verbsOf(ObservedRequest request) {
    if (request.verb() == Verb.WATCH) {
      return List.of("watch", "list");
    }
    return request.isApply() ? List.of("patch", "create") : List.of(request.verb().word());
  }

  /// Returns a copy of the permissions that each operator has used.
  Map<String, Set<Action>> usedByOperators() {
    return operators.stream()
        .collect(
            Collectors.toMap(
                user -> user, user -> new HashSet<>(used.getOrDefault(user, Set.of()))));
  }

  /// Returns what the user may do and has not done; empty if the user has no role.
  static Optional<List<Action>> find(String user, Set<Action> used, ObjectReader objects)
      throws SpiException {
    List<PolicyRule> rules = rulesOf(user, objects);
    List<Action> unused =
        rules.stream()
            .flatMap(UnusedPermissions::actions)
            .limit(MAX_PERMISSIONS)
            .filter(action -> action.isObservable() && !used.contains(action))
            .distinct()
            .toList();
    return rules.isEmpty() ? Optional.empty() : Optional.of(unused);
  }

  private static Stream<Action> actions(PolicyRule rule) {
    List<String> verbs = VERBS.stream().filter(rule.verbs()::contains).toList();
    return verbs.isEmpty()
        ? Stream.empty()
        : rule.groups().stream()
            .flatMap(
                group ->
                    rule.resources().stream()
                        .map(
                            resource -> ObservedRequest.cut(Permission.qualified(group, resource))))
            .flatMap(resource -> verbs.stream().map(verb -> new Action(resource, verb)));
  }

  private static List<PolicyRule> rulesOf(String user, ObjectReader objects) throws SpiException {
    List<ObjectValue> bindings = new ArrayList<>(objects.list(rbac("clusterrolebindings"), ""));
    bindings.addAll(objects.list(rbac("rolebindings"), ""));
    List<PolicyRule> rules = new ArrayList<>();
    for (ObjectValue binding : bindings) {
      String namespace = binding.text("metadata", "namespace").orElse("");
      if (rules.size() < MAX_PERMISSIONS
          && binding.objects("subjects").stream()
              .anyMatch(subject -> isAccount(subject, namespace, user))) {
        boolean isRole = binding.hasTextAt("Role", "roleRef", "kind");
        ObjectKey key =
            new ObjectKey(isRole ? namespace : "", binding.text("roleRef", "name").orElse(""));
        objects
            .get(rbac(isRole ? "roles" : "clusterroles"), key)
            .map(PolicyRule::of)
            .ifPresent(rules::addAll);
      }
    }
    return rules;
  }

  private static boolean isAccount(ObjectValue subject, String defaultNamespace, String user) {
    return subject.hasTextAt("ServiceAccount", "kind")
        && user.equals(
            "system:serviceaccount:%s:%s"
                .formatted(
                    subject.text("namespace").orElse(defaultNamespace),
                    subject.text("name").orElse("")));
  }

  private static GroupVersionResource rbac(String resource) {
    return new GroupVersionResource(RBAC_GROUP, "v1", resource);
  }

  static Finding note(String user, List<Action> unused) {
    return new Finding(
        Finding.Kind.UNUSED,
        user,
        /* isProblem= */ false,
        user + " never used these in this run:",
        summarize(unused));
  }

  /// Returns a line for the resources that have the same unused verbs, the most verbs first.
  private static List<String> summarize(List<Action> unused) {
    Map<String, List<String>> verbs = new TreeMap<>();
    for (Action action : unused) {
      verbs.computeIfAbsent(action.resource(), _ -> new ArrayList<>()).add(action.verb());
    }
    Map<List<String>, List<String>> resources = new LinkedHashMap<>();
    verbs.forEach(
        (resource, its) -> resources.computeIfAbsent(its, _ -> new ArrayList<>()).add(resource));
    return resources.entrySet().stream()
        .sorted(Comparator.comparingInt(entry -> -entry.getKey().size()))
        .map(
            entry -> String.join(", ", entry.getValue()) + ": " + String.join(", ", entry.getKey()))
        .toList();
  }
}
