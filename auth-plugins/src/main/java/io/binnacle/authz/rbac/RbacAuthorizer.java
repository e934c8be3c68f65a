package io.binnacle.authz.rbac;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.authz.cache.AuthorizerWatches;
import io.binnacle.authz.cache.ObjectMirror;
import io.binnacle.kinds.rbac.PolicyRule;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Allows requests by the roles that are bound to the user. Roles and bindings are cached and kept
/// up to date by watches. Thread-safe.
public final class RbacAuthorizer implements Authorizer, Lifecycle, BootstrapObjects {
  private static final String GROUP = "rbac.authorization.k8s.io";
  private static final String PUBLIC_INFO = "system:public-info-viewer";

  /// As in Kubernetes, a role's rules are listed once for each binding. Beyond this many verbs,
  /// resources and names, repetitions are left out: many bindings would multiply a large role.
  private static final int MAX_REPEATED_NAMES = 10_000;

  private final ObjectReader objects;
  private final KubernetesFeatures features;

  /// The rules of Roles and ClusterRoles. The key of a ClusterRole has no namespace.
  private final Map<ObjectKey, List<PolicyRule>> roles = new ConcurrentHashMap<>();

  private final BindingIndex clusterRoleBindings = new BindingIndex();
  private final BindingIndex roleBindings = new BindingIndex();
  private final AuthorizerWatches watches = new AuthorizerWatches("RBAC");

  public RbacAuthorizer(ObjectReader objects, KubernetesFeatures features) {
    this.features = features;
    this.objects = objects;
  }

  @Override
  public void start() throws SpiException {
    follow("roles", new ObjectMirror(this::putRole, roles::remove));
    follow("clusterroles", new ObjectMirror(this::putRole, roles::remove));
    follow(
        "clusterrolebindings",
        new ObjectMirror(clusterRoleBindings::put, clusterRoleBindings::remove));
    follow("rolebindings", new ObjectMirror(roleBindings::put, roleBindings::remove));
  }

  private void putRole(ObjectKey key, ObjectValue role) {
    roles.put(key, PolicyRule.of(role));
  }

  /// Keeps a cache up to date. The server responds to a change of a role or binding only after the
  /// cache has it, so that the next request is authorized by the new rules.
  private void follow(String resource, ObjectMirror mirror) throws SpiException {
    watches.add(
        objects.followBeforeResponse(new GroupVersionResource(GROUP, "v1", resource), mirror));
  }

  @Override
  public void close() {
    watches.close();
  }

  /// It never denies, so a failure cannot hide a denial.
  @Override
  public boolean failsClosed() {
    return false;
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    return watches.decide(() -> decide(request));
  }

  private Decision decide(AccessRequest request) {
    String namespace = request instanceof ResourceAccess access ? access.namespace() : "";
    Set<String> errors = new LinkedHashSet<>();
    Optional<Decision> allowed =
        clusterRoleBindings.search(request.user(), "", binding -> allow(binding, request, errors));
    if (allowed.isEmpty() && !namespace.isEmpty()) {
      allowed =
          roleBindings.search(
              request.user(), namespace, binding -> allow(binding, request, errors));
    }
    return allowed.orElseGet(
        () ->
            new Decision.NoOpinion(
                errors.isEmpty() ? "" : "RBAC: " + AggregateError.message(errors)));
  }

  private Optional<Decision> allow(RoleBinding binding, AccessRequest request, Set<String> errors) {
    for (PolicyRule rule : rules(binding, errors)) {
      if (rule.allows(request)) {
        return binding
            .matchingSubject(request.user())
            .map(
                subject ->
                    new Decision.Allow(
                        "RBAC: allowed by "
                            + binding.description()
                            + " to "
                            + subject.description()));
      }
    }
    return Optional.empty();
  }

  /// Returns the rules of the role that a binding refers to. If the role does not exist, adds an
  /// error and returns no rules.
  private List<PolicyRule> rules(RoleBinding binding, Set<String> errors) {
    ObjectKey key =
        new ObjectKey(binding.refersToClusterRole() ? "" : binding.namespace(), binding.role());
    List<PolicyRule> rules = roles.get(key);
    if (rules == null) {
      String resource = binding.refersToClusterRole() ? "clusterrole" : "role";
      errors.add(resource + "." + GROUP + " \"" + binding.role() + "\" not found");
      return List.of();
    }
    return rules;
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) throws SpiException {
    watches.requireLoaded();
    List<RuleSet.ResourceRule> resources = new ArrayList<>();
    List<RuleSet.PathRule> paths = new ArrayList<>();
    Set<String> errors = new LinkedHashSet<>();
    List<RoleBinding> bindings = new ArrayList<>(clusterRoleBindings.of(user, ""));
    if (!namespace.isEmpty()) {
      bindings.addAll(roleBindings.of(user, namespace));
    }
    Set<List<PolicyRule>> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    long repeatedNames = 0;
    for (RoleBinding binding : bindings) {
      List<PolicyRule> rules = rules(binding, errors);
      if (!seen.add(rules)) {
        repeatedNames += rules.stream().mapToLong(RbacAuthorizer::countNames).sum();
        if (repeatedNames > MAX_REPEATED_NAMES) {
          continue;
        }
      }
      for (PolicyRule rule : rules) {
        if (!rule.paths().isEmpty()) {
          paths.add(new RuleSet.PathRule(rule.verbs(), rule.paths()));
        }
        if (!rule.resources().isEmpty()) {
          resources.add(
              new RuleSet.ResourceRule(
                  rule.verbs(), rule.groups(), rule.resources(), rule.names()));
        }
      }
    }
    return new RuleSet(resources, paths, errors.isEmpty(), AggregateError.message(errors));
  }

  private static long countNames(PolicyRule rule) {
    return Stream.of(rule.verbs(), rule.groups(), rule.resources(), rule.names(), rule.paths())
        .mapToLong(List::size)
        .sum();
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return DefaultRoles.objects(features).stream().map(this::withInheritedSubjects).toList();
  }

  /// As upstream, a missing binding `system:public-info-viewer` is modeled on `system:discovery` if
  /// an administrator has taken that over, so that it does not let anonymous users back in.
  private ObjectValue withInheritedSubjects(ObjectValue wanted) {
    if (!wanted.has("roleRef") || !wanted.hasTextAt(PUBLIC_INFO, "metadata", "name")) {
      return wanted;
    }
    GroupVersionResource bindings = new GroupVersionResource(GROUP, "v1", "clusterrolebindings");
    try {
      return objects.get(bindings, new ObjectKey("", PUBLIC_INFO)).isPresent()
          ? wanted
          : objects
              .get(bindings, new ObjectKey("", "system:discovery"))
              .map(model -> DefaultRoles.modeledOn(wanted, model))
              .orElse(wanted);
    } catch (SpiException unreadable) {
      return wanted;
    }
  }

  @Override
  public ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    return DefaultRoles.reconcile(wanted, existing);
  }
}
