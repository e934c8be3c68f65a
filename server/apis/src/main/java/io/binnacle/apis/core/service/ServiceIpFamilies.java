package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.allocation.Services;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sets the IP families and the family policy of a Service. Invalid combinations are refused here,
/// before allocation and validation. Pure.
final class ServiceIpFamilies {
  private static final GroupVersionKind SERVICE = new GroupVersionKind("", "v1", "Service");
  private static final String NOT_CONFIGURED = "not configured on this cluster";
  private static final String IPV4 = IpFamily.IPV4.toString();
  private static final String IPV6 = IpFamily.IPV6.toString();
  private static final String SINGLE = "SingleStack";
  private static final String PREFER_DUAL = "PreferDualStack";
  private static final String REQUIRE_DUAL = "RequireDualStack";

  /// The lists that have an entry for each family of a Service.
  private static final List<PerFamily> LISTS =
      List.of(
          new PerFamily("clusterIPs", "cluster IP", "cluster IPs"),
          new PerFamily("ipFamilies", "IP family", "IP families"));

  /// A field of the spec, and what messages call one and several of its entries.
  private record PerFamily(String field, String singular, String plural) {}

  /// The IP families of the cluster, the default one first.
  private final List<String> configured;

  private final KubernetesFeatures features;

  /// @param clusterFamilies the IP families of the cluster, the default one first
  ServiceIpFamilies(List<IpFamily> clusterFamilies, KubernetesFeatures features) {
    this.features = features;
    this.configured = clusterFamilies.stream().map(IpFamily::toString).toList();
  }

  /// @param old the stored Service; empty for a new one
  ObjectValue withIpFamilyFields(String name, ObjectValue submitted, Optional<ObjectValue> old) {
    ObjectValue stored = old.orElse(ObjectValue.empty());
    if (Services.isExternalName(submitted) || (old.isPresent() && isSettled(submitted, stored))) {
      return submitted;
    }
    // Such a Service needs nothing from the cluster's network, so it may have any family.
    boolean isUnbound =
        Services.isHeadless(submitted)
            && submitted.object("spec", "selector").orElse(ObjectValue.empty()).isEmpty();
    String policy =
        policy(submitted)
            .or(() -> policy(stored).filter(text -> !text.isEmpty()))
            .orElse(isUnbound ? REQUIRE_DUAL : SINGLE);
    ObjectValue service = submitted.withAt(Value.of(policy), "spec", "ipFamilyPolicy");
    refuseIfAny(name, ServiceAddressRules.errors(service, stored, features));

    List<FieldError> conflicts = new ArrayList<>();
    for (PerFamily list : LISTS) {
      List<String> entries = service.texts("spec", list.field());
      List<String> before = stored.texts("spec", list.field());
      if (policy.equals(SINGLE) && entries.size() == 2 && entries.equals(before)) {
        // Changing only the policy is enough to give up the second family.
        service = withList(service, list.field(), entries.subList(0, 1));
      } else {
        policyConflict(policy, list, entries.size(), before.size()).ifPresent(conflicts::add);
      }
    }
    List<String> named = namedFamilies(service);
    int explicit = Services.families(service).size();
    String addresses = Services.goList(Services.clusterIps(service));
    for (int i : notConfigured(named, explicit)) {
      conflicts.add(
          FieldError.invalid(
              "spec.clusterIPs[" + i + "]", addresses, named.get(i) + " is " + NOT_CONFIGURED));
    }
    refuseIfAny(name, conflicts);
    refuseIfAny(name, isUnbound ? List.of() : beyondCluster(policy, named));

    // The named families come first, then the cluster's, then the remaining one.
    int possible = isUnbound ? 2 : configured.size();
    List<String> families =
        Stream.of(named, configured, List.of(IPV4, IPV6))
            .flatMap(List::stream)
            .distinct()
            .limit(Math.max(named.size(), policy.equals(SINGLE) ? 1 : possible))
            .toList();
    return withList(service, "ipFamilies", families);
  }

  /// Whether an update leaves alone a Service that prefers two families. It then keeps those that
  /// it has, even if the cluster's have changed.
  private static boolean isSettled(ObjectValue service, ObjectValue stored) {
    return policy(service).equals(Optional.of(PREFER_DUAL))
        && List.of("", PREFER_DUAL).contains(policy(stored).orElse(""))
        && Stream.<Function<ObjectValue, Object>>of(
                Services::type, Services::clusterIps, Services::families)
            .allMatch(part -> part.apply(service).equals(part.apply(stored)));
  }

  private static Optional<FieldError> policyConflict(
      String policy, PerFamily list, int size, int storedSize) {
    if (policy.equals(SINGLE) && size == 2) {
      return Optional.of(
          policyError(
              policy,
              "must be 'RequireDualStack' or 'PreferDualStack' when multiple "
                  + list.plural()
                  + " are specified"));
    }
    return !policy.equals(SINGLE) && 0 < size && size < storedSize
        ? Optional.of(
            policyError(
                policy, "must be 'SingleStack' to release the secondary " + list.singular()))
        : Optional.empty();
  }

  /// Returns `ipFamilies`, continued with the families of further `clusterIPs`.
  private static List<String> namedFamilies(ObjectValue service) {
    List<String> explicit = Services.families(service);
    Stream<String> implied =
        Services.clusterIps(service).stream()
            .skip(explicit.size())
            .takeWhile(address -> !address.equals("None"))
            .map(address -> AddressRules.isIpv6(address) ? IPV6 : IPV4);
    return Stream.concat(explicit.stream(), implied).toList();
  }

  private List<FieldError> beyondCluster(String policy, List<String> families) {
    List<FieldError> errors = new ArrayList<>();
    if (policy.equals(REQUIRE_DUAL) && configured.size() < 2) {
      errors.add(policyError(policy, "this cluster is not configured for dual-stack services"));
    }
    for (int i : notConfigured(families, 0)) {
      errors.add(
          FieldError.invalid(
              "spec.ipFamilies[" + i + "]", FieldError.quote(families.get(i)), NOT_CONFIGURED));
    }
    return errors;
  }

  /// Returns the indexes, from `first` on, of the families that the cluster does not have.
  private int[] notConfigured(List<String> families, int first) {
    return IntStream.range(first, families.size())
        .filter(i -> !configured.contains(families.get(i)))
        .toArray();
  }

  private static FieldError policyError(String policy, String detail) {
    return FieldError.invalid("spec.ipFamilyPolicy", FieldError.quote(policy), detail);
  }

  private static void refuseIfAny(String name, List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(SERVICE, name, errors);
    }
  }

  private static Optional<String> policy(ObjectValue service) {
    return service.text("spec", "ipFamilyPolicy");
  }

  private static ObjectValue withList(ObjectValue service, String field, List<String> texts) {
    return service.withAt(
        new ListValue(texts.stream().<Value>map(Value::of).toList()), "spec", field);
  }
}
