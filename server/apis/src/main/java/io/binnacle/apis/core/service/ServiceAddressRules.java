package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the cluster IPs and IP families of Services, as
/// `ValidateServiceClusterIPsRelatedFields` of Kubernetes does.
public final class ServiceAddressRules {
  private ServiceAddressRules() {}

  /// Returns the errors in the cluster IPs and IP families of a Service. IP addresses that the
  /// stored Service `old` already has are accepted in any notation; `old` is empty for a new
  /// Service.
  public static List<FieldError> errors(
      ObjectValue service, ObjectValue old, KubernetesFeatures features) {
    List<FieldError> errors = new ArrayList<>();
    check(ValidatedField.root(service, errors).in(features).field("spec"), old);
    return errors;
  }

  private static void check(ValidatedField spec, ObjectValue old) {
    if (spec.field("type").is("ExternalName")) {
      return;
    }
    ValidatedField addresses = spec.field("clusterIPs");
    List<ValidatedField> all = addresses.items();
    requireMatchingFirst(spec.field("clusterIP"), addresses);
    checkFamilies(spec);
    if (!checkNotation(addresses, HashTables.setOf(old.texts("spec", "clusterIPs")))) {
      return;
    }
    if (all.size() > 1
        && !AddressRules.isDualStack(all.stream().map(ValidatedField::text).toList())) {
      addresses.reportInvalid("may specify no more than one IP for each IP family");
    }
    if (!ServiceRules.isHeadless(spec)) {
      checkAddressesMatchFamilies(all, spec.field("ipFamilies").items());
    }
  }

  private static void requireMatchingFirst(ValidatedField address, ValidatedField addresses) {
    if (address.isEmpty()) {
      if (addresses.size() > 0) {
        addresses.reportInvalid("must be empty when `clusterIP` is not specified");
      }
    } else if (addresses.size() == 0) {
      addresses.reportRequired();
    } else if (!addresses.items().getFirst().is(address.text())) {
      addresses.reportInvalid("first value must match `clusterIP`");
    }
  }

  private static void checkFamilies(ValidatedField spec) {
    Set<String> seen = new HashSet<>();
    for (ValidatedField family : spec.field("ipFamilies").items()) {
      family.requireOneOf(List.of("IPv4", "IPv6"));
      family.requireUniqueEnum(seen);
    }
    ValidatedField policy = spec.field("ipFamilyPolicy");
    policy.checkEnumIfPresent(List.of("PreferDualStack", "RequireDualStack", "SingleStack"));
  }

  private static boolean checkNotation(ValidatedField addresses, Set<String> storedAddresses) {
    boolean valid = true;
    List<ValidatedField> all = addresses.items();
    for (int i = 0; i < all.size(); i++) {
      if (i == 0 && all.getFirst().is("None")) {
        if (all.size() > 1) {
          addresses.reportInvalid("'None' must be the first and only value");
          valid = false;
        }
      } else if (!AddressRules.checkLegacyIp(all.get(i), storedAddresses)) {
        valid = false;
      }
    }
    if (all.size() > 2) {
      addresses.reportInvalid("may only hold up to 2 values");
    }
    return valid;
  }

  private static void checkAddressesMatchFamilies(
      List<ValidatedField> addresses, List<ValidatedField> families) {
    for (int i = 0; i < Math.min(addresses.size(), families.size()); i++) {
      ValidatedField address = addresses.get(i);
      boolean ipv6 = AddressRules.isIpv6(address.text());
      String family = families.get(i).text();
      if ((family.equals("IPv4") && ipv6) || (family.equals("IPv6") && !ipv6)) {
        address.reportInvalid(
            "expected an " + family + " value as indicated by `ipFamilies[" + i + "]`");
      }
    }
  }
}
