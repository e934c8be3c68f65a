package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apis.validation.Formats;
import io.binnacle.apis.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the users and the health of devices that a kubelet reports for containers.
final class ContainerStatusRules {
  private static final String ALLOCATED = "allocatedResourcesStatus";
  private static final String CLAIM_PREFIX = "claim:";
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
    checkAllocated(status.field("containerStatuses"), spec.field("containers"));
    checkAllocated(status.field("initContainerStatuses"), spec.field("initContainers"));
    for (ValidatedField container : status.field("ephemeralContainerStatuses").items()) {
      if (container.field(ALLOCATED).size() > 0) {
        container.field(ALLOCATED).reportForbidden("must not be specified in container status");
      }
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
    checkId(user.field("uid"));
    checkId(user.field("gid"));
    user.field("supplementalGroups").items().forEach(ContainerStatusRules::checkId);
  }

  private static void checkId(ValidatedField id) {
    Formats.userId(id.integer().orElse(0)).forEach(id::reportInvalid);
  }

  private static void checkAllocated(ValidatedField statuses, ValidatedField containers) {
    for (ValidatedField status : statuses.items()) {
      for (ValidatedField allocated : status.field(ALLOCATED).items()) {
        containers.items().stream()
            .filter(container -> container.field("name").is(status.field("name").text()))
            .findFirst()
            .ifPresent(
                container -> checkName(allocated.field("name"), container.field("resources")));
        checkDevices(allocated.field("resources"));
      }
    }
  }

  /// Checks that the container requests or claims the resource.
  private static void checkName(ValidatedField name, ValidatedField requirements) {
    if (name.text().startsWith(CLAIM_PREFIX)) {
      if (requirements.field("claims").items().stream()
          .noneMatch(claim -> name.is(nameOf(claim)))) {
        name.reportInvalid(
            "must match one of the container's resource claims in a format"
                + " 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty",
            name.jsonText());
      }
    } else if (!requirements.field("requests").object().has(name.text())) {
      name.reportInvalid("must match one of the container's resource requests", name.jsonText());
    }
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
      if (!ids.add(device.field("resourceID").text())) {
        device.field("resourceID").reportDuplicate();
      }
    }
  }
}
