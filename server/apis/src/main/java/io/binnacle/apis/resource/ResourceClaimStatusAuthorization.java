package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.value.DeepEquality;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Authorizes changes in the status of ResourceClaims, in addition to the permission for `/status`
/// (KEP-4817): changing the scheduler's allocation needs permission for `resourceclaims/binding` in
/// the whole cluster, changing the devices of a driver needs permission for `resourceclaims/driver`
/// with the driver's name. Thread-safe.
final class ResourceClaimStatusAuthorization {
  private static final String GROUP = "resource.k8s.io";
  private static final Pattern SERVICE_ACCOUNT =
      Pattern.compile("system:serviceaccount:[^:]*:[^:]*");
  private static final ObjectKey WHOLE_CLUSTER = new ObjectKey("", "");
  private static final String NODE_NAME_KEY = "authentication.kubernetes.io/node-name";

  private final Function<ResourceAccess, Optional<String>> denialReason;

  /// A permission that a change needs.
  ///
  /// @param field where a refusal is reported
  /// @param change what the message says was changed
  /// @param verbs any of them is enough
  /// @param shownVerbs how the message prints them
  private record Need(
      String field,
      String change,
      String subresource,
      ObjectKey object,
      List<String> verbs,
      String shownVerbs) {
    ResourceAccess access(UserInfo user, String verb) {
      return new ResourceAccess(
          user,
          verb,
          GROUP,
          "v1",
          "resourceclaims",
          subresource,
          object.namespace(),
          object.name());
    }

    FieldError error(String reason) {
      return FieldError.forbidden(
          field,
          "changing %s requires resource=\"resourceclaims/%s\", verb=\"%s\" permission: %s"
              .formatted(change, subresource, shownVerbs, reason));
    }
  }

  /// @param denialReason returns why a user is not authorized; empty when the user is authorized
  ResourceClaimStatusAuthorization(Function<ResourceAccess, Optional<String>> denialReason) {
    this.denialReason = denialReason;
  }

  List<FieldError> errors(ObjectValue claim, ObjectValue old, WriteContext context) {
    return needs(claim, old, context).stream()
        .flatMap(need -> refusal(need, context.user()).stream())
        .toList();
  }

  private static List<Need> needs(ObjectValue claim, ObjectValue old, WriteContext context) {
    List<Need> needs = new ArrayList<>();
    String verb = context.verb();
    if (!Stream.of("allocation", "reservedFor")
        .allMatch(
            f -> DeepEquality.semanticDeepEqual(claim.at("status", f), old.at("status", f)))) {
      needs.add(
          new Need(
              "status.allocation",
              "status.allocation or status.reservedFor",
              "binding",
              WHOLE_CLUSTER,
              List.of(verb),
              verb));
    }
    if (claim.at("status", "allocation").isPresent()) {
      List<String> verbs =
          isOnNodeOf(claim, context.user())
              ? List.of("associated-node:" + verb, "arbitrary-node:" + verb)
              : List.of("arbitrary-node:" + verb);
      String shown = "[" + String.join(" ", verbs) + "]";
      for (String driver : driversOfDifference(claim, old)) {
        ObjectKey key = new ObjectKey(context.key().namespace(), driver);
        needs.add(new Need("status.devices", "status.devices", "driver", key, verbs, shown));
      }
    }
    return needs;
  }

  private Optional<FieldError> refusal(Need need, UserInfo user) {
    List<Optional<String>> denials =
        need.verbs().stream().map(verb -> denialReason.apply(need.access(user, verb))).toList();
    return denials.contains(Optional.<String>empty())
        ? Optional.empty()
        : denials.getFirst().map(need::error);
  }

  /// Returns the drivers of the entries in `status.devices` that only one of two claims has, or has
  /// more often.
  private static Set<String> driversOfDifference(ObjectValue one, ObjectValue other) {
    Map<ObjectValue, Integer> surplus = new HashMap<>();
    one.objects("status", "devices").forEach(device -> surplus.merge(device, 1, Integer::sum));
    other.objects("status", "devices").forEach(device -> surplus.merge(device, -1, Integer::sum));
    surplus.values().removeIf(count -> count == 0);
    return surplus.keySet().stream()
        .map(device -> device.text("driver").orElse(""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// Whether the user is a service account whose token is bound to a node, and the claim's node
  /// selector selects this node by name and says nothing else.
  private static boolean isOnNodeOf(ObjectValue claim, UserInfo user) {
    List<String> nodes = user.extra().getOrDefault(NODE_NAME_KEY, List.of());
    if (!SERVICE_ACCOUNT.matcher(user.name()).matches()
        || nodes.size() != 1
        || !NameRules.dnsSubdomain(nodes.getFirst()).isEmpty()) {
      return false;
    }
    ObjectValue byName =
        ObjectValue.builder()
            .put("key", "metadata.name")
            .put("operator", "In")
            .put("values", ListValue.of(Value.of(nodes.getFirst())))
            .build();
    List<Value> terms = claim.items("status", "allocation", "nodeSelector", "nodeSelectorTerms");
    return terms.size() == 1
        && terms.getFirst() instanceof ObjectValue term
        && term.items("matchExpressions").isEmpty()
        && term.items("matchFields").equals(List.of(byName));
  }
}
