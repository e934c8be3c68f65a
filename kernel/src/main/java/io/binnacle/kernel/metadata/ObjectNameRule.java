package io.binnacle.kernel.metadata;

import io.binnacle.apimachinery.name.NameRules;
import java.util.List;
import java.util.Map;

/// The rule for the names of a kind's objects.
public enum ObjectNameRule {
  DNS_SUBDOMAIN,
  DNS_LABEL,
  DNS_1035_LABEL,
  /// A DNS subdomain that upstream validates by tags on the API types (declarative validation):
  /// errors give its length in bytes, and `generateName` is not validated.
  DECLARED_SUBDOMAIN,
  /// Any name that can be a segment of a path.
  PATH_SEGMENT,
  /// The kind's own rules validate its names. Whether the name can be in a path is checked last,
  /// and only if there are no other errors.
  BY_KIND_RULES,
  /// The kind's own rules do not validate metadata. The metadata is checked last, if there are no
  /// other errors.
  CHECKED_LAST;

  /// The built-in resources that have another rule than [#DNS_SUBDOMAIN], by `resource.group`.
  private static final Map<String, ObjectNameRule> SPECIAL =
      Map.ofEntries(
          Map.entry("namespaces", DNS_LABEL),
          Map.entry("services", DNS_LABEL),
          Map.entry("statefulsets.apps", DNS_LABEL),
          Map.entry("replicationcontrollers", DECLARED_SUBDOMAIN),
          Map.entry("deviceclasses.resource.k8s.io", DECLARED_SUBDOMAIN),
          Map.entry("events", CHECKED_LAST),
          Map.entry("poddisruptionbudgets.policy", CHECKED_LAST),
          Map.entry("certificatesigningrequests.certificates.k8s.io", BY_KIND_RULES),
          Map.entry("ipaddresses.networking.k8s.io", BY_KIND_RULES),
          Map.entry("apiservices.apiregistration.k8s.io", PATH_SEGMENT),
          Map.entry("roles.rbac.authorization.k8s.io", PATH_SEGMENT),
          Map.entry("rolebindings.rbac.authorization.k8s.io", PATH_SEGMENT),
          Map.entry("clusterroles.rbac.authorization.k8s.io", PATH_SEGMENT),
          Map.entry("clusterrolebindings.rbac.authorization.k8s.io", PATH_SEGMENT));

  /// Returns the rule of a built-in resource.
  ///
  /// @param qualifiedResource the resource with its group, e.g. `pods` or `deployments.apps`
  public static ObjectNameRule of(String qualifiedResource) {
    return SPECIAL.getOrDefault(qualifiedResource, DNS_SUBDOMAIN);
  }

  /// Returns the errors of a name; none if it is valid.
  public List<String> errors(String name) {
    return switch (this) {
      case DNS_SUBDOMAIN -> NameRules.dnsSubdomain(name);
      case DNS_LABEL -> NameRules.dnsLabel(name);
      case DNS_1035_LABEL -> NameRules.dns1035Label(name);
      case DECLARED_SUBDOMAIN -> NameRules.declaredSubdomain(name);
      case PATH_SEGMENT, CHECKED_LAST -> NameRules.pathSegment(name);
      case BY_KIND_RULES -> List.of();
    };
  }

  /// Returns the errors of a `generateName`, to which the server will add a suffix.
  public List<String> prefixErrors(String prefix) {
    return switch (this) {
      case PATH_SEGMENT, CHECKED_LAST -> NameRules.pathSegmentPrefix(prefix);
      case DECLARED_SUBDOMAIN, BY_KIND_RULES -> List.of();
      case DNS_SUBDOMAIN, DNS_LABEL, DNS_1035_LABEL -> errors(withoutTrailingDash(prefix));
    };
  }

  /// Returns a prefix without a dash at its end, which is allowed there. Like upstream, replaces
  /// the dash and the character before it by `a`.
  private static String withoutTrailingDash(String prefix) {
    return prefix.length() > 1 && prefix.endsWith("-")
        ? prefix.substring(0, prefix.length() - 2) + "a"
        : prefix;
  }
}
