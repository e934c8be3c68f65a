package io.binnacle.apimachinery.metadata;

import io.binnacle.apimachinery.name.NameRules;
import java.util.List;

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
      case DNS_SUBDOMAIN, DNS_LABEL, DNS_1035_LABEL -> errors(NameRules.maskTrailingDash(prefix));
    };
  }
}
