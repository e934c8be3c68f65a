package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.allocation.Services;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Sets the IP families and the family policy of a Service, as `initIPFamilyFields` of Kubernetes
/// 1.36 does. Invalid combinations are refused here, before allocation and validation. Pure.
final class ServiceIpFamilies {
  private static final GroupVersionKind SERVICE = new GroupVersionKind("", "v1", "Service");
  private static final String POLICY = "spec.ipFamilyPolicy";
  private static final String SINGLE = "SingleStack";
  private static final String PREFER_DUAL = "PreferDualStack";
  private static final String REQUIRE_DUAL = "RequireDualStack";

  private final List<IpFamily> clusterFamilies;

  /// @param clusterFamilies the IP families of the cluster, the default one first
  ServiceIpFamilies(List<IpFamily> clusterFamilies) {
    this.clusterFamilies = clusterFamilies;
  }

  ObjectValue withIpFamilyFields(String name, ObjectValue submitted, Optional<ObjectValue> old) {
    if (Services.isExternalName(submitted)
        || old.filter(o -> keepsPreferDualStack(submitted, o)).isPresent()) {
      return submitted;
    }
    ObjectValue service = submitted;
    if (service.text("spec", "ipFamilyPolicy").isEmpty()) {
      String inferred =
          old.map(ServiceIpFamilies::policy)
              .filter(before -> !before.isEmpty())
              .orElse(isHeadlessWithoutSelector(service) ? REQUIRE_DUAL : SINGLE);
      service = service.withAt(Value.of(inferred), "spec", "ipFamilyPolicy");
    }
    refuseIfAny(name, ServiceAddressRules.errors(service, old.orElse(ObjectValue.empty())));
    List<FieldError> errors = new ArrayList<>();
    if (old.isPresent()) {
      service = releaseSecondary(service, old.get(), errors);
    }
    if (policy(service).equals(SINGLE)) {
      requireSingle(Services.clusterIps(service), "cluster IPs", service, errors);
      requireSingle(Services.families(service), "IP families", service, errors);
    }
    service = withFamiliesOfAddresses(service, errors);
    refuseIfAny(name, errors);
    if (isHeadlessWithoutSelector(service)) {
      return withMissingFamilies(service, /* isSecondPossible= */ true);
    }
    refuseIfAny(name, unavailableFamilyErrors(service));
    return withMissingFamilies(service, clusterFamilies.size() == 2);
  }

  /// Whether an update keeps the policy PreferDualStack, the type, the addresses and the families.
  /// Then nothing needs to be set.
  private static boolean keepsPreferDualStack(ObjectValue service, ObjectValue old) {
    return policy(service).equals(PREFER_DUAL)
        && (policy(old).isEmpty() || policy(old).equals(PREFER_DUAL))
        && Services.type(service).equals(Services.type(old))
        && Services.clusterIps(service).equals(Services.clusterIps(old))
        && Services.families(service).equals(Services.families(old));
  }

  /// Removes the second address and family when the policy changes to SingleStack. With another
  /// policy it is an error to remove them.
  private static ObjectValue releaseSecondary(
      ObjectValue submitted, ObjectValue old, List<FieldError> errors) {
    ObjectValue service = submitted;
    boolean single = policy(service).equals(SINGLE);
    for (String member : List.of("clusterIPs", "ipFamilies")) {
      List<String> now = service.texts("spec", member);
      List<String> before = old.texts("spec", member);
      if (single && now.equals(before) && now.size() > 1) {
        service = service.withAt(ListValue.of(Value.of(now.getFirst())), "spec", member);
      } else if (!single && !now.isEmpty() && now.size() < before.size()) {
        errors.add(
            FieldError.invalid(
                POLICY,
                FieldError.quote(policy(service)),
                "must be 'SingleStack' to release the secondary "
                    + (member.equals("clusterIPs") ? "cluster IP" : "IP family")));
      }
    }
    return service;
  }

  private static void requireSingle(
      List<String> values, String what, ObjectValue service, List<FieldError> errors) {
    if (values.size() == 2) {
      errors.add(
          FieldError.invalid(
              POLICY,
              FieldError.quote(policy(service)),
              "must be 'RequireDualStack' or 'PreferDualStack' when multiple "
                  + what
                  + " are specified"));
    }
  }

  /// Adds the families of addresses for which no family is given.
  private ObjectValue withFamiliesOfAddresses(ObjectValue service, List<FieldError> errors) {
    List<String> addresses = Services.clusterIps(service);
    List<String> families = new ArrayList<>(Services.families(service));
    int familyCount = families.size();
    for (int i = familyCount; i < addresses.size() && !addresses.get(i).equals("None"); i++) {
      IpFamily family = addresses.get(i).indexOf(':') >= 0 ? IpFamily.IPV6 : IpFamily.IPV4;
      if (clusterFamilies.contains(family)) {
        families.add(family.toString());
      } else {
        errors.add(
            FieldError.invalid(
                "spec.clusterIPs[" + i + "]",
                Services.goList(addresses),
                family + " is not configured on this cluster"));
      }
    }
    return families.size() == familyCount ? service : withFamilies(service, families);
  }

  /// Whether the Service is headless without a selector: it may then have families that the cluster
  /// does not have.
  private static boolean isHeadlessWithoutSelector(ObjectValue service) {
    return Services.isHeadless(service)
        && service.object("spec", "selector").filter(s -> !s.isEmpty()).isEmpty();
  }

  /// @param isSecondPossible whether a second family is possible; a Service gets it unless its
  ///   policy is SingleStack
  private ObjectValue withMissingFamilies(ObjectValue service, boolean isSecondPossible) {
    List<String> specified = Services.families(service);
    List<String> families = new ArrayList<>(specified);
    if (families.isEmpty()) {
      families.add(clusterFamilies.getFirst().toString());
    }
    if (isSecondPossible && families.size() == 1 && !policy(service).equals(SINGLE)) {
      boolean ipv4 = families.getFirst().equals(IpFamily.IPV4.toString());
      families.add((ipv4 ? IpFamily.IPV6 : IpFamily.IPV4).toString());
    }
    return families.equals(specified) ? service : withFamilies(service, families);
  }

  private List<FieldError> unavailableFamilyErrors(ObjectValue service) {
    List<FieldError> errors = new ArrayList<>();
    if (policy(service).equals(REQUIRE_DUAL) && clusterFamilies.size() < 2) {
      errors.add(
          FieldError.invalid(
              POLICY,
              FieldError.quote(REQUIRE_DUAL),
              "this cluster is not configured for dual-stack services"));
    }
    List<String> families = Services.families(service);
    for (int i = 0; i < families.size(); i++) {
      String family = families.get(i);
      if (clusterFamilies.stream().noneMatch(available -> available.toString().equals(family))) {
        errors.add(
            FieldError.invalid(
                "spec.ipFamilies[" + i + "]",
                FieldError.quote(family),
                "not configured on this cluster"));
      }
    }
    return errors;
  }

  private static void refuseIfAny(String name, List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(SERVICE, name, errors);
    }
  }

  private static String policy(ObjectValue service) {
    return service.text("spec", "ipFamilyPolicy").orElse("");
  }

  private static ObjectValue withFamilies(ObjectValue service, List<String> families) {
    return service.withAt(
        new ListValue(families.stream().<Value>map(Value::of).toList()), "spec", "ipFamilies");
  }
}
