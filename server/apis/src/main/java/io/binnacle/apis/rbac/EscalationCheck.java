package io.binnacle.apis.rbac;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kinds.meta.GarbageCollectorFields;
import io.binnacle.kinds.rbac.MissingPermissions;
import io.binnacle.kinds.rbac.PolicyRule;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Prevents privilege escalation by RBAC objects. Users can grant only permissions that they have,
/// whether by a role or by a binding to one, unless they may `escalate` the role or `bind` to it.
/// Thread-safe.
public final class EscalationCheck {
  /// The options of updates and patches, whose path names the object. They can also create it.
  private static final Set<String> NAMED_WRITES = Set.of("UpdateOptions", "PatchOptions");

  private static final String GROUP = "rbac.authorization.k8s.io";

  private final AuthorizationChain authorization;
  private final ObjectReader objects;

  public EscalationCheck(AuthorizationChain authorization, ObjectReader objects) {
    this.authorization = authorization;
    this.objects = objects;
  }

  /// Checks an object that is about to be created or changed.
  ///
  /// @param request the request, with the stored object where there is one
  /// @param object the object as the mutating admission plugins left it
  /// @throws ApiException 403 when the user does not have the granted permissions, 404 when the
  ///   role is missing
  public void check(AdmissionRequest request, ObjectValue object) {
    boolean writes =
        request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
    if (!writes
        || !request.resource().group().equals(GROUP)
        || !request.subresource().isEmpty()
        || request.user().inGroup(UserInfo.MASTERS)
        || request
            .oldObject()
            .filter(old -> GarbageCollectorFields.onlyTheseChange(old, object))
            .isPresent()) {
      return;
    }
    switch (request.resource().resource()) {
      case "roles", "clusterroles" -> checkRole(request, object);
      case "rolebindings", "clusterrolebindings" -> checkBinding(request, object);
      default -> {}
    }
  }

  private void checkRole(AdmissionRequest request, ObjectValue role) {
    GroupVersionResource resource = request.resource();
    if (isAllowed(request, "escalate", GROUP, resource.resource(), nameInPath(request))) {
      return;
    }
    requirePermissions(request, role, PolicyRule.of(role));
    if (hasAggregationRule(role)
        || request.oldObject().filter(EscalationCheck::hasAggregationRule).isPresent()) {
      boolean isClusterAdmin =
          MissingPermissions.of(heldRules(request), PolicyRule.EVERYTHING).isEmpty();
      if (!isClusterAdmin) {
        throw forbidden(
            request, role, "must have cluster-admin privileges to use the aggregationRule");
      }
    }
  }

  /// The object's name in the request's path, to which `resourceNames` in a role apply. A POST has
  /// none, so a permission to `escalate` only roles of certain names does not apply to it.
  private static String nameInPath(AdmissionRequest request) {
    boolean isPost =
        request.operation() == Operation.CREATE
            && !NAMED_WRITES.contains(request.options().text("kind").orElse(""));
    return isPost ? "" : request.key().name();
  }

  private static boolean hasAggregationRule(ObjectValue role) {
    return !role.items("aggregationRule", "clusterRoleSelectors").isEmpty();
  }

  private void checkBinding(AdmissionRequest request, ObjectValue binding) {
    String kind = binding.text("roleRef", "kind").orElse("");
    String name = binding.text("roleRef", "name").orElse("");
    String group = binding.text("roleRef", "apiGroup").orElse("");
    boolean isClusterRole = kind.equals("ClusterRole");
    String resource = isClusterRole ? "clusterroles" : "roles";
    if (!isClusterRole && !kind.equals("Role")) {
      throw new ApiException(
          Status.failure(500, "", "unsupported role reference kind: " + FieldError.quote(kind)));
    }
    if (isAllowed(request, "bind", group, resource, name)) {
      return;
    }
    GroupVersionResource roles = new GroupVersionResource(GROUP, "v1", resource);
    ObjectKey key = new ObjectKey(isClusterRole ? "" : request.key().namespace(), name);
    ObjectValue role =
        read(roles, key).orElseThrow(() -> ApiErrors.notFound(request.resource(), name));
    requirePermissions(request, binding, PolicyRule.of(role));
  }

  private Optional<ObjectValue> read(GroupVersionResource roles, ObjectKey key) {
    try {
      return objects.get(roles, key);
    } catch (SpiException e) {
      throw ApiException.causeOf(e)
          .orElseGet(() -> ApiErrors.internal(String.valueOf(e.getMessage()), e));
    }
  }

  private boolean isAllowed(
      AdmissionRequest request, String verb, String group, String resource, String name) {
    return authorization.allows(
        new AccessRequest.ResourceAccess(
            request.user(), verb, group, "*", resource, "", request.key().namespace(), name));
  }

  private void requirePermissions(
      AdmissionRequest request, ObjectValue object, List<PolicyRule> granted) {
    List<String> missing = MissingPermissions.of(heldRules(request), granted);
    if (!missing.isEmpty()) {
      UserInfo user = request.user();
      throw forbidden(
          request,
          object,
          "user "
              + FieldError.quote(user.name())
              + " (groups="
              + PolicyRule.quoted(List.copyOf(user.groups()))
              + ") is attempting to grant RBAC permissions not currently held:\n"
              + String.join("\n", missing));
    }
  }

  private List<PolicyRule> heldRules(AdmissionRequest request) {
    RuleSet rules = authorization.rulesFor(request.user(), request.key().namespace());
    List<PolicyRule> held = new ArrayList<>();
    rules
        .resourceRules()
        .forEach(
            rule ->
                held.add(
                    new PolicyRule(
                        rule.verbs(), rule.groups(), rule.resources(), rule.names(), List.of())));
    rules
        .pathRules()
        .forEach(
            rule ->
                held.add(
                    new PolicyRule(rule.verbs(), List.of(), List.of(), List.of(), rule.paths())));
    return held;
  }

  private static ApiException forbidden(
      AdmissionRequest request, ObjectValue object, String detail) {
    String name = object.text("metadata", "name").orElse("");
    return ApiErrors.forbidden(request.resource(), name, detail);
  }
}
