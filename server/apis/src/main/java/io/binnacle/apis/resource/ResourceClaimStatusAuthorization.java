package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Authorizes changes in the status of ResourceClaims, in addition to the permission for `/status`
/// (KEP-4817): changing the scheduler's allocation needs permission for `resourceclaims/binding` in
/// the whole cluster, changing the devices of a driver needs permission for `resourceclaims/driver`
/// with the driver's name. Thread-safe.
final class ResourceClaimStatusAuthorization {
  private static final String GROUP = "resource.k8s.io";
  private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";
  private static final String WHOLE_CLUSTER = "";
  private static final String ANY_NAME = "";
  private static final String NODE_NAME_KEY = "authentication.kubernetes.io/node-name";

  private final Function<ResourceAccess, Optional<String>> denialReason;

  /// @param denialReason returns why a user is not authorized; empty when the user is authorized
  ResourceClaimStatusAuthorization(Function<ResourceAccess, Optional<String>> denialReason) {
    this.denialReason = denialReason;
  }

  List<FieldError> errors(ObjectValue claim, ObjectValue old, WriteContext context) {
    List<FieldError> errors = new ArrayList<>();
    if (hasChanged(claim, old, "allocation") || hasChanged(claim, old, "reservedFor")) {
      denialReason
          .apply(access(context, context.verb(), "binding", WHOLE_CLUSTER, ANY_NAME))
          .map(
              reason ->
                  FieldError.forbidden(
                      "status.allocation",
                      "changing status.allocation or status.reservedFor requires"
                          + " resource=\"resourceclaims/binding\", verb=\""
                          + context.verb()
                          + "\" permission: "
                          + reason))
          .ifPresent(errors::add);
    }
    if (claim.at("status", "allocation").isPresent()) {
      checkDrivers(claim, old, context, errors);
    }
    return errors;
  }

  private static boolean hasChanged(ObjectValue claim, ObjectValue old, String member) {
    return !KindTraits.semanticDeepEqual(claim.at("status", member), old.at("status", member));
  }

  private void checkDrivers(
      ObjectValue claim, ObjectValue old, WriteContext context, List<FieldError> errors) {
    List<String> verbs = new ArrayList<>();
    if (runsOnAllocatedNode(context.user(), claim)) {
      verbs.add("associated-node:" + context.verb());
    }
    verbs.add("arbitrary-node:" + context.verb());
    for (String driver : changedDrivers(claim, old)) {
      List<String> refusals = new ArrayList<>();
      for (String verb : verbs) {
        denialReason
            .apply(access(context, verb, "driver", context.key().namespace(), driver))
            .ifPresent(refusals::add);
      }
      if (refusals.size() == verbs.size()) {
        errors.add(
            FieldError.forbidden(
                "status.devices",
                "changing status.devices requires resource=\"resourceclaims/driver\", verb=\"["
                    + String.join(" ", verbs)
                    + "]\" permission: "
                    + refusals.getFirst()));
      }
    }
  }

  private static ResourceAccess access(
      WriteContext context, String verb, String subresource, String namespace, String name) {
    return new ResourceAccess(
        context.user(), verb, GROUP, "v1", "resourceclaims", subresource, namespace, name);
  }

  /// The drivers whose devices were added, removed or changed.
  private static Set<String> changedDrivers(ObjectValue claim, ObjectValue old) {
    Map<List<String>, ObjectValue> before = new HashMap<>();
    for (Value device : old.items("status", "devices")) {
      if (device instanceof ObjectValue oldDevice) {
        before.put(ResourceClaimStrategy.deviceId(oldDevice), oldDevice);
      }
    }
    TreeSet<String> drivers = new TreeSet<>();
    for (Value device : claim.items("status", "devices")) {
      if (device instanceof ObjectValue after) {
        Optional<ObjectValue> oldDevice =
            Optional.ofNullable(before.remove(ResourceClaimStrategy.deviceId(after)));
        if (!oldDevice.equals(Optional.of(after))) {
          drivers.add(after.text("driver").orElse(""));
        }
      }
    }
    before.keySet().forEach(removed -> drivers.add(removed.getFirst()));
    return drivers;
  }

  /// Whether the user is a service account whose token is bound to the node that the claim is
  /// allocated to.
  private static boolean runsOnAllocatedNode(UserInfo user, ObjectValue claim) {
    List<String> nodes = user.extra().getOrDefault(NODE_NAME_KEY, List.of());
    return user.name().startsWith(SERVICE_ACCOUNT_PREFIX)
        && user.name().split(":", -1).length == 4
        && nodes.size() == 1
        && NameRules.dnsSubdomain(nodes.getFirst()).isEmpty()
        && allocatedNode(claim).equals(nodes);
  }

  /// The name of the node if the node selector selects exactly one by name, else nothing.
  private static List<String> allocatedNode(ObjectValue claim) {
    List<Value> terms = claim.items("status", "allocation", "nodeSelector", "nodeSelectorTerms");
    if (terms.size() != 1 || !(terms.getFirst() instanceof ObjectValue term)) {
      return List.of();
    }
    List<Value> fields = term.items("matchFields");
    boolean selectsByName =
        term.items("matchExpressions").isEmpty()
            && fields.size() == 1
            && fields.getFirst() instanceof ObjectValue field
            && field.text("key").orElse("").equals("metadata.name")
            && field.text("operator").orElse("").equals("In");
    List<String> names =
        selectsByName ? ((ObjectValue) fields.getFirst()).texts("values") : List.of();
    return names.size() == 1 ? names : List.of();
  }
}
