package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.RestartPolicyRules;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.GoStruct;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Validates the status that a kubelet reports, as upstream's `ValidatePodStatusUpdate` does.
final class PodStatusRules {
  private static final List<String> SYSTEM_CONDITIONS =
      List.of("PodScheduled", "Ready", "Initialized");

  private PodStatusRules() {}

  static void check(ValidatedField pod, ValidatedField old) {
    ValidatedField status = pod.field("status");
    for (ValidatedField condition : status.field("conditions").items()) {
      ValidatedField type = condition.field("type");
      checkGeneration(condition.field("observedGeneration"));
      if (!SYSTEM_CONDITIONS.contains(type.text())) {
        // Upstream's path has the Go name of the field.
        type.withPath(condition.path() + ".Type").checkString(type::labelKeyErrors);
      }
    }
    checkNominatedNode(status, old);
    checkGeneration(status.field("observedGeneration"));
    if (!status.field("qosClass").is(old.field("status", "qosClass").text())) {
      status.field("qosClass").reportInvalidEnum("field is immutable");
    }
    for (String list : List.of("containers", "initContainers")) {
      String statuses = list.equals("containers") ? "containerStatuses" : "initContainerStatuses";
      checkTransitions(
          status.field(statuses), old.field("status", statuses), list, old.field("spec"));
    }
    checkTransitions(
        status.field("ephemeralContainerStatuses"),
        old.field("status", "ephemeralContainerStatuses"),
        "",
        old.field("spec"));
    PodResourceClaimStatusRules.check(status, pod.field("spec"));
    checkAddresses(status.field("podIPs"), old.field("status", "podIPs"));
    checkPodIpIsSet(status);
    ValidatedField hosts = status.field("hostIPs");
    if (hosts.size() > 0
        && !hosts.items().getFirst().field("ip").is(status.field("hostIP").text())) {
      hosts.items().getFirst().field("ip").reportInvalid("must be equal to `hostIP`");
    }
    checkAddresses(hosts, old.field("status", "hostIPs"));
    ContainerStatusRules.check(status, pod.field("spec"));
  }

  /// Defaults keep `podIP` equal to the first of `podIPs`, so it is missing only if that is empty.
  private static void checkPodIpIsSet(ValidatedField status) {
    ValidatedField addresses = status.field("podIPs");
    if (status.has(VersionChange.POD_IP_REQUIRED)
        && addresses.size() > 0
        && status.field("podIP").isEmpty()) {
      addresses.reportInvalid(
          "podIP and podIPs must either both be set or both be unset",
          GoStruct.POD_IP.toJson(addresses));
    }
  }

  private static void checkGeneration(ValidatedField generation) {
    generation.requireAtLeast(0, "must be a non-negative integer");
  }

  private static void checkNominatedNode(ValidatedField status, ValidatedField old) {
    ValidatedField node = status.field("nominatedNodeName");
    if (node.isEmpty() || node.is(old.field("status", "nominatedNodeName").text())) {
      return;
    }
    node.check(NameRules::dnsSubdomain);
    if (!old.field("spec", "nodeName").isEmpty()
        && node.isEnabled(FeatureGate.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING)) {
      node.reportForbidden("may not be set on pods that are already bound to a node");
    }
  }

  /// Checks that terminated containers stay terminated, unless the restart policy restarts them.
  ///
  /// @param list the field of the specification that lists these containers; empty for ephemeral
  ///   containers, which never restart
  private static void checkTransitions(
      ValidatedField now, ValidatedField old, String list, ValidatedField spec) {
    if (old.isEmpty() || (!list.isEmpty() && RestartPolicyRules.hasRestartAllRule(spec))) {
      return;
    }
    List<ValidatedField> before = old.items();
    Map<String, ValidatedField> statuses = now.itemsByName();
    Map<String, ValidatedField> containers = spec.field(list).itemsByName();
    for (int i = 0; i < before.size(); i++) {
      ValidatedField terminated = before.get(i).field("state", "terminated");
      String name = before.get(i).field("name").text();
      boolean runsAgain =
          terminated.isPresent()
              && Optional.ofNullable(statuses.get(name))
                  .filter(status -> !status.field("state", "terminated").isPresent())
                  .isPresent();
      if (runsAgain
          && (list.isEmpty()
              || !mayRestart(
                  spec,
                  Optional.ofNullable(containers.get(name)),
                  terminated.field("exitCode").integer().orElse(0)))) {
        now.withPath(now.path() + "[" + i + "].state")
            .reportForbidden("may not be transitioned to non-terminated state");
      }
    }
  }

  private static boolean mayRestart(
      ValidatedField spec, Optional<ValidatedField> container, long code) {
    if (container.isEmpty()) {
      return !spec.isEnabled(FeatureGate.CONTAINER_RESTART_RULES)
          && restartsAfter(spec.field("restartPolicy"), code);
    }
    ValidatedField policy = container.get().field("restartPolicy");
    if (policy.isPresent()) {
      for (ValidatedField rule : container.get().field("restartPolicyRules").items()) {
        if (rule.field("action").is("Restart") && matchesExitCode(rule.field("exitCodes"), code)) {
          return true;
        }
      }
    } else {
      policy = spec.field("restartPolicy");
    }
    return restartsAfter(policy, code);
  }

  private static boolean restartsAfter(ValidatedField policy, long code) {
    return policy.is("Always") || (policy.is("OnFailure") && code != 0);
  }

  private static boolean matchesExitCode(ValidatedField codes, long code) {
    boolean listed =
        codes.field("values").items().stream().anyMatch(v -> v.integer().orElse(-1) == code);
    return codes.field("operator").is("In")
        ? listed
        : (codes.field("operator").is("NotIn") && !listed);
  }

  private static void checkAddresses(ValidatedField addresses, ValidatedField old) {
    if (addresses.isEmpty()) {
      return;
    }
    Set<String> stored = new HashSet<>();
    old.items().forEach(address -> stored.add(address.field("ip").text()));
    boolean hasIpv4 = false;
    boolean hasIpv6 = false;
    for (ValidatedField address : addresses.items()) {
      ValidatedField ip = address.field("ip").withPath(address.path());
      AddressRules.checkLegacyIp(ip, stored);
      boolean isAddress = IpAddress.parse(ip.text()).isPresent();
      boolean isIpv6 = AddressRules.isIpv6(ip.text());
      hasIpv4 |= isAddress && !isIpv6;
      hasIpv6 |= isAddress && isIpv6;
    }
    if (addresses.size() > 1) {
      reportUnparsable(addresses);
    }
    if (addresses.size() > 2 || (addresses.size() == 2 && !(hasIpv4 && hasIpv6))) {
      addresses.reportInvalid(
          "may specify no more than one IP for each IP family", GoStruct.POD_IP.toJson(addresses));
    }
  }

  private static void reportUnparsable(ValidatedField addresses) {
    List<String> ips = addresses.items().stream().map(item -> item.field("ip").text()).toList();
    ips.stream()
        .filter(ip -> IpAddress.parse(ip).isEmpty())
        .findFirst()
        .map(
            ip ->
                "failed to check for dual stack with error:invalid IP[%d]: %s"
                    .formatted(ips.indexOf(ip), ip))
        .ifPresent(detail -> addresses.report(FieldError.internal(addresses.path(), detail)));
  }
}
