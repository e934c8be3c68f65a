package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Checks that the immutable fields of a Service are unchanged: the part of `ValidateServiceUpdate`
/// of Kubernetes that compares the new Service with the stored one.
final class ServiceUpdateRules {
  private static final String IMMUTABLE = "may not change once set";

  private ServiceUpdateRules() {}

  static void check(ValidatedField spec, ObjectValue stored) {
    ValidatedField old = spec.other(stored).field("spec");
    if (!spec.field("type").is("ExternalName") && !old.field("type").is("ExternalName")) {
      boolean headless = ServiceRules.isHeadless(spec);
      boolean wasHeadless = ServiceRules.isHeadless(old);
      if (!headless || !wasHeadless) {
        checkAddresses(spec, old);
      }
      if (!headless && !wasHeadless) {
        checkFamilies(spec, old);
      }
    }
    ServiceTrafficRules.checkImmutable(spec, old);
  }

  /// Checks that the cluster IPs are unchanged, except that a second one may be added or removed.
  private static void checkAddresses(ValidatedField spec, ValidatedField old) {
    ValidatedField now = spec.field("clusterIPs");
    List<ValidatedField> addresses = now.items();
    List<ValidatedField> before = old.field("clusterIPs").items();
    if (before.size() == addresses.size()) {
      for (int i = 0; i < before.size(); i++) {
        if (!before.get(i).is(addresses.get(i).text())) {
          now.withPath(now.path() + "[" + i + "]").reportInvalid(IMMUTABLE);
        }
      }
      return;
    }
    ValidatedField first = now.withPath(now.path() + "[0]");
    if (addresses.isEmpty()) {
      first.reportInvalid("primary clusterIP can not be unset");
    } else if (!before.isEmpty() && !addresses.getFirst().is(before.getFirst().text())) {
      first.reportInvalid(IMMUTABLE);
    }
    if (before.size() > 1 && addresses.size() == 1) {
      requireSingleStack(spec, "clusterIP");
    }
  }

  /// Checks that the IP families are unchanged, except that a second one may be added or removed.
  /// Upstream reports every error on the first family, also if the second one changed.
  private static void checkFamilies(ValidatedField spec, ValidatedField old) {
    ValidatedField now = spec.field("ipFamilies");
    List<ValidatedField> families = now.items();
    List<ValidatedField> before = old.field("ipFamilies").items();
    ValidatedField first = now.withPath(now.path() + "[0]");
    if (before.size() == families.size()) {
      for (int i = 0; i < before.size(); i++) {
        if (!before.get(i).is(families.get(i).text())) {
          first.reportInvalid(IMMUTABLE);
        }
      }
      return;
    }
    ValidatedField addresses = spec.field("clusterIPs");
    if (before.size() > families.size() && addresses.size() == 0) {
      first.reportInvalid("primary ipFamily can not be unset");
    }
    if (!families.isEmpty()
        && !before.isEmpty()
        && !families.getFirst().is(before.getFirst().text())) {
      // Upstream prints the addresses here, not the families.
      first.reportInvalid(IMMUTABLE, addresses.goText());
    }
    if (before.size() > families.size() && families.size() == 1) {
      requireSingleStack(spec, "ipFamily");
    }
  }

  private static void requireSingleStack(ValidatedField spec, String secondaryField) {
    ValidatedField policy = spec.field("ipFamilyPolicy");
    if (!policy.is("SingleStack")) {
      policy.reportInvalid(
          "must be set to 'SingleStack' when releasing the secondary " + secondaryField);
    }
  }
}
