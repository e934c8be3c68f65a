package io.binnacle.apis.networking;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Validates IPAddresses and ServiceCIDRs, as `ValidateIPAddress` and `ValidateServiceCIDR` of
/// Kubernetes do.
final class IpAddressAndServiceCidrRules {
  private IpAddressAndServiceCidrRules() {}

  static KindRules ipAddressRules() {
    return new KindRules() {
      @Override
      public void validateCreate(ValidatedField object) {
        object.nameFields().forEach(AddressRules::checkCanonicalIp);
        ReferenceRules.checkParent(object.field("spec", "parentRef"));
      }

      @Override
      public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
        if (DeclarativeValidation.requireImmutable(object, old, "spec", "parentRef")) {
          object.field("spec", "parentRef", "resource").requireNonEmpty();
          object.field("spec", "parentRef", "name").requireNonEmpty();
        }
      }

      @Override
      public void validateUpdate(ValidatedField object, ObjectValue old) {
        validateCreate(object);
        ValidatedField parent = object.field("spec", "parentRef");
        if (!parent.object().equals(object.other(old).field("spec", "parentRef").object())) {
          parent.reportInvalid("field is immutable", GoStruct.PARENT_REFERENCE.toJson(parent));
        }
      }
    };
  }

  static KindRules serviceCidrRules() {
    return new KindRules() {
      @Override
      public void validateCreate(ValidatedField object) {
        checkRanges(object.field("spec"));
      }

      @Override
      public void validateUpdate(ValidatedField object, ObjectValue old) {
        checkUpdatedRanges(object.field("spec"), object.other(old).field("spec", "cidrs").items());
      }
    };
  }

  private static void checkRanges(ValidatedField spec) {
    ValidatedField ranges = spec.field("cidrs");
    if (!ranges.requireNonEmpty("at least one CIDR required")) {
      return;
    }
    if (ranges.size() > 2) {
      ranges.reportInvalid("may only hold up to 2 values", GoStruct.SERVICE_CIDR_SPEC.toJson(spec));
      return;
    }
    ranges.items().forEach(AddressRules::checkCanonicalCidr);
    if (ranges.size() == 2) {
      List<Boolean> families =
          ranges.items().stream()
              .flatMap(range -> Cidr.parse(range.text()).stream())
              .map(range -> range.address().isIpv4())
              .toList();
      if (families.size() == 2 && families.getFirst().equals(families.getLast())) {
        ranges.reportInvalid(
            "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                + " 2001:db8::/64");
      }
    }
  }

  /// Checks that an update keeps the stored ranges. It may add a second one.
  private static void checkUpdatedRanges(ValidatedField spec, List<ValidatedField> before) {
    ValidatedField ranges = spec.field("cidrs");
    List<ValidatedField> after = ranges.items();
    boolean rangeAdded = before.size() == 1 && after.size() == 2;
    if (before.size() != after.size() && !rangeAdded) {
      ranges.reportInvalid("field is immutable");
      return;
    }
    for (int i = 0; i < before.size(); i++) {
      if (!before.get(i).is(after.get(i).text())) {
        after.get(i).reportInvalid("field is immutable");
      }
    }
    if (rangeAdded) {
      checkRanges(spec);
    }
  }
}
