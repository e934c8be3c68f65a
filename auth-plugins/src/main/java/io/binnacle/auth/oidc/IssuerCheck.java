package io.binnacle.auth.oidc;

import io.binnacle.auth.oidc.AuthenticationConfiguration.Issuer;
import io.binnacle.x509.CertificatePool;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Validates the section `issuer` of a JWT authenticator, as kube-apiserver does.
///
/// @param errors receives the errors
/// @param path the path of the issuer in the configuration
record IssuerCheck(FieldErrors errors, String path) {
  private static final String MATCH_ANY = "MatchAny";

  /// @param disallowedIssuers the issuers of this server's own tokens
  void check(Issuer issuer, Collection<String> disallowedIssuers) {
    if (issuer.url().isEmpty()) {
      errors.required(path + ".url", "");
    } else {
      checkUrl(path + ".url", issuer.url(), disallowedIssuers);
    }
    if (!issuer.discoveryUrl().isEmpty()) {
      String discoveryPath = path + ".discoveryURL";
      if (!issuer.url().isEmpty()
          && withoutSlashes(issuer.url()).equals(withoutSlashes(issuer.discoveryUrl()))) {
        errors.invalid(
            discoveryPath, issuer.discoveryUrl(), "discoveryURL must be different from URL");
      }
      checkUrl(discoveryPath, issuer.discoveryUrl(), Set.of());
    }
    checkAudiences(issuer.audiences(), issuer.audienceMatchPolicy());
    if (!issuer.certificateAuthority().isEmpty()) {
      try {
        var _ = CertificatePool.parse(issuer.certificateAuthority());
      } catch (CertificateException e) {
        errors.invalid(path + ".certificateAuthority", "<omitted>", String.valueOf(e.getMessage()));
      }
    }
    checkEgress(issuer.egressSelectorType());
  }

  private static String withoutSlashes(String url) {
    return url.replaceAll("/+$", "");
  }

  private void checkUrl(String field, String text, Collection<String> disallowed) {
    if (disallowed.contains(text)) {
      errors.invalid(
          field,
          text,
          "URL must not overlap with disallowed issuers: ["
              + String.join(" ", new TreeSet<>(disallowed))
              + "]");
    }
    URI url;
    try {
      url = new URI(text);
    } catch (URISyntaxException e) {
      errors.invalid(field, text, "parse \"" + text + "\": " + e.getReason());
      return;
    }
    if (!"https".equalsIgnoreCase(url.getScheme())) {
      errors.invalid(field, text, "URL scheme must be https");
    }
    if (url.getRawUserInfo() != null) {
      errors.invalid(field, text, "URL must not contain a username or password");
    }
    if (url.getRawQuery() != null && !url.getRawQuery().isEmpty()) {
      errors.invalid(field, text, "URL must not contain a query");
    }
    if (url.getRawFragment() != null && !url.getRawFragment().isEmpty()) {
      errors.invalid(field, text, "URL must not contain a fragment");
    }
  }

  private void checkAudiences(List<String> audiences, String policy) {
    String field = path + ".audiences";
    if (audiences.isEmpty()) {
      errors.required(field, "at least one " + field + " is required");
      return;
    }
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < audiences.size(); i++) {
      if (audiences.get(i).isEmpty()) {
        errors.required(field + "[" + i + "]", "");
      }
      if (!seen.add(audiences.get(i))) {
        errors.duplicate(field + "[" + i + "]", audiences.get(i));
      }
    }
    String policyField = path + ".audienceMatchPolicy";
    if (audiences.size() > 1 && !policy.equals(MATCH_ANY)) {
      errors.invalid(
          policyField, policy, "audienceMatchPolicy must be MatchAny for multiple audiences");
    }
    if (audiences.size() == 1 && !policy.isEmpty() && !policy.equals(MATCH_ANY)) {
      errors.invalid(
          policyField, policy, "audienceMatchPolicy must be empty or MatchAny for single audience");
    }
  }

  /// Rejects egress selectors, which this server does not have, as kube-apiserver does without an
  /// egress configuration.
  private void checkEgress(String type) {
    switch (type) {
      case "" -> {}
      case "controlplane", "cluster" ->
          errors.invalid(
              path + ".egressSelectorType",
              type,
              "this server has no egress selectors; remove the field to connect directly");
      default ->
          errors.invalid(
              path + ".egressSelectorType",
              type,
              "egress selector must be either controlplane or cluster");
    }
  }
}
