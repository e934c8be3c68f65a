package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.SecurityContextRules;
import io.binnacle.kinds.pod.ResourceList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Validates the users and the health of devices that a kubelet reports for containers.
final class ContainerStatusRules {
  private static final String ALLOCATED = "allocatedResourcesStatus";
  private static final String CLAIM_PREFIX = "claim:";
  private static final String NO_REQUEST = "must match one of the container's resource requests";
  private static final String NO_CLAIM =
      "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when"
          + " container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty";
  private static final String EARLIER_NO_CLAIM =
      "must match one of the container's resource claims in a format"
          + " 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty";
  private static final long LARGEST_UID = 0xFFFF_FFFFL;
  private static final int LONGEST_MESSAGE = 1024;

  private ContainerStatusRules() {}

  /// @param status the pod's status
  /// @param spec the pod's specification
  static void check(ValidatedField status, ValidatedField spec) {
    for (String list :
        List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")) {
      for (ValidatedField container : status.field(list).items()) {
        checkUser(container.field("user", "linux"), spec.field("os", "name").is("windows"));
      }
    }
    ValidatedField extendedClaim = status.field("extendedResourceClaimStatus");
    checkAllocated(status.field("containerStatuses"), spec.field("containers"), extendedClaim);
    checkAllocated(
        status.field("initContainerStatuses"), spec.field("initContainers"), extendedClaim);
    for (ValidatedField container : status.field("ephemeralContainerStatuses").items()) {
      container.field(ALLOCATED).forbidIfNotEmpty("must not be specified in container status");
    }
  }

  private static void checkUser(ValidatedField user, boolean isWindows) {
    if (!user.isPresent()) {
      return;
    }
    if (isWindows) {
      user.reportForbidden("cannot be set for a windows pod");
      return;
    }
    if (user.has(VersionChange.LARGE_STATUS_UIDS)) {
      user.field("uid").requireBetween(0, LARGEST_UID);
    } else {
      SecurityContextRules.checkUserId(user.field("uid"));
    }
    SecurityContextRules.checkUserId(user.field("gid"));
    user.field("supplementalGroups").items().forEach(SecurityContextRules::checkUserId);
  }

  private static void checkAllocated(
      ValidatedField statuses, ValidatedField containers, ValidatedField extendedClaim) {
    if (statuses.items().stream().noneMatch(status -> status.field(ALLOCATED).isPresent())) {
      return;
    }
    String noClaim =
        statuses.has(VersionChange.EXTENDED_RESOURCE_HEALTH) ? NO_CLAIM : EARLIER_NO_CLAIM;
    Map<String, List<ValidatedField>> mappings =
        extendedClaim.field("requestMappings").items().stream()
            .collect(Collectors.groupingBy(mapping -> mapping.field("containerName").text()));
    Map<String, Predicate<String>> declaredBy = new HashMap<>();
    for (ValidatedField container : containers.items()) {
      declaredBy.computeIfAbsent(
          container.field("name").text(),
          name -> declaredIn(container, extendedClaim, mappings.getOrDefault(name, List.of())));
    }
    for (ValidatedField status : statuses.items()) {
      // The status of an unknown container may have any resource.
      Predicate<String> isDeclared =
          declaredBy.getOrDefault(status.field("name").text(), _ -> true);
      for (ValidatedField allocated : status.field(ALLOCATED).items()) {
        ValidatedField name = allocated.field("name");
        if (!isDeclared.test(name.text())) {
          name.reportInvalid(
              name.text().startsWith(CLAIM_PREFIX) ? noClaim : NO_REQUEST, name.jsonText());
        }
        checkDevices(allocated.field("resources"));
      }
    }
  }

  /// Accepts the names of a container's requests and claims. No valid request has a claim's prefix.
  private static Predicate<String> declaredIn(
      ValidatedField container, ValidatedField extendedClaim, List<ValidatedField> mappings) {
    ValidatedField requirements = container.field("resources");
    Set<String> names = new HashSet<>(requirements.field("requests").object().names());
    requirements.field("claims").items().forEach(claim -> names.add(nameOf(claim)));
    if (container.has(VersionChange.EXTENDED_RESOURCE_HEALTH)) {
      names.addAll(extendedRequests(container, extendedClaim, mappings));
    }
    return names::contains;
  }

  /// Returns the names of the requests that the scheduler has derived from the extended resources
  /// of a container.
  private static List<String> extendedRequests(
      ValidatedField container, ValidatedField claim, List<ValidatedField> mappings) {
    ResourceList requested =
        ResourceList.at(container.object(), "resources", "requests").withoutZeros();
    String prefix = CLAIM_PREFIX + claim.field("resourceClaimName").text() + "/";
    return mappings.stream()
        .filter(mapping -> requested.has(mapping.field("resourceName").text()))
        .map(mapping -> prefix + mapping.field("requestName").text())
        .toList();
  }

  private static String nameOf(ValidatedField claim) {
    String request = claim.field("request").text();
    return CLAIM_PREFIX + claim.field("name").text() + (request.isEmpty() ? "" : "/" + request);
  }

  private static void checkDevices(ValidatedField devices) {
    Set<String> ids = new HashSet<>();
    for (ValidatedField device : devices.items()) {
      device.field("health").requireOneOf(List.of("Healthy", "Unhealthy", "Unknown"));
      ValidatedField message = device.field("message");
      if (message.isPresent()
          && message.requireNonEmpty("must be non-empty if specified")
          && NameRules.bytes(message.text()) > LONGEST_MESSAGE) {
        message.reportTooLong(LONGEST_MESSAGE);
      }
      device.field("resourceID").requireUniqueEnum(ids);
    }
  }
}
