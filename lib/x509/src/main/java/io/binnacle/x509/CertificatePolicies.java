package io.binnacle.x509;

import java.security.cert.CertificateParsingException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The policy extensions of a certificate (RFC 5280, section 6.1). Each limit is the number of
/// further certificates after which it applies, or [Integer#MAX_VALUE] if it is not set.
///
/// @param mappings the subject's policies, by the issuer's policy that they stand for
record CertificatePolicies(
    Set<String> ids,
    Map<String, Set<String>> mappings,
    Constraints constraints,
    int inhibitAnyPolicy) {
  static final CertificatePolicies NONE =
      new CertificatePolicies(
          Set.of(),
          Map.of(),
          new Constraints(Integer.MAX_VALUE, Integer.MAX_VALUE),
          Integer.MAX_VALUE);

  private static final String ANY = "2.5.29.32.0";
  private static final int REQUIRE_EXPLICIT_POLICY = 0x80;
  private static final int INHIBIT_POLICY_MAPPING = 0x81;

  record Constraints(int requireExplicitPolicy, int inhibitPolicyMapping) {}

  static Set<String> readIds(Der policies) throws CertificateParsingException {
    Set<String> ids = new HashSet<>();
    while (policies.hasNext()) {
      if (!ids.add(policies.next(Der.SEQUENCE).nextIdentifier())) {
        throw new CertificateParsingException("x509: invalid certificate policies");
      }
    }
    return ids;
  }

  static Map<String, Set<String>> readMappings(Der pairs) throws CertificateParsingException {
    Map<String, Set<String>> mappings = new HashMap<>();
    while (pairs.hasNext()) {
      Der pair = pairs.next(Der.SEQUENCE);
      String issuerPolicy = pair.nextIdentifier();
      mappings.computeIfAbsent(issuerPolicy, _ -> new HashSet<>()).add(pair.nextIdentifier());
    }
    return mappings;
  }

  static Constraints readConstraints(Der limits) throws CertificateParsingException {
    return new Constraints(
        limits.hasNext(REQUIRE_EXPLICIT_POLICY) ? limits.next().count() : Integer.MAX_VALUE,
        limits.hasNext(INHIBIT_POLICY_MAPPING) ? limits.next().count() : Integer.MAX_VALUE);
  }

  /// Returns whether a chain has a policy throughout, or needs none. Any policy will do, so the
  /// last level of the RFC's policy tree is all that matters.
  ///
  /// @param chain from the leaf to the root
  static boolean areValid(List<ParsedCertificate> chain) {
    if (chain.size() == 1) {
      return true;
    }
    int untilExplicit = chain.size();
    int untilNoMapping = chain.size();
    int untilNoAny = chain.size();
    Set<String> expected = Set.of(ANY);
    for (ParsedCertificate ca : chain.subList(1, chain.size() - 1).reversed()) {
      CertificatePolicies policies = ca.extensions().policies();
      Set<String> valid = policies.matching(expected, untilNoAny > 0 || ca.isSelfIssued());
      if (untilNoMapping > 0 && policies.mapsAny()) {
        return false;
      }
      expected = policies.mapped(valid, untilNoMapping > 0);
      int step = ca.isSelfIssued() ? 0 : 1;
      untilExplicit = Math.min(untilExplicit - step, policies.constraints.requireExplicitPolicy());
      untilNoMapping = Math.min(untilNoMapping - step, policies.constraints.inhibitPolicyMapping());
      untilNoAny = Math.min(untilNoAny - step, policies.inhibitAnyPolicy);
    }
    CertificatePolicies leaf = chain.getFirst().extensions().policies();
    boolean needsPolicy = untilExplicit <= 1 || leaf.constraints.requireExplicitPolicy() == 0;
    return !needsPolicy || !leaf.matching(expected, untilNoAny > 0).isEmpty();
  }

  private Set<String> matching(Set<String> expected, boolean allowsAny) {
    Set<String> valid = new HashSet<>(ids);
    valid.removeIf(id -> id.equals(ANY) || !(expected.contains(id) || expected.contains(ANY)));
    if (allowsAny && ids.contains(ANY)) {
      valid.addAll(expected);
    }
    return valid;
  }

  private Set<String> mapped(Set<String> valid, boolean allowsMapping) {
    Set<String> expected = new HashSet<>();
    for (String id : valid) {
      if (allowsMapping || !mappings.containsKey(id)) {
        expected.addAll(mappings.getOrDefault(id, Set.of(id)));
      }
    }
    return expected;
  }

  private boolean mapsAny() {
    return mappings.containsKey(ANY) || mappings.values().stream().anyMatch(to -> to.contains(ANY));
  }
}
