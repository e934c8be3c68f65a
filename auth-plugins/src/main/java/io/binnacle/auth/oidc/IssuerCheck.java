package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.x509.CertificatePool;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// Validates the section `issuer` of a JWT authenticator, as kube-apiserver does.
final class IssuerCheck {
  private static final String MATCH_ANY = "MatchAny";

  private IssuerCheck() {}

  /// @param disallowedIssuers the issuers of this server's own tokens
  static void check(ValidatedField issuer, Collection<String> disallowedIssuers) {
    ValidatedField url = issuer.field("url");
    if (url.requireNonEmpty()) {
      checkUrl(url, disallowedIssuers);
    }
    ValidatedField discovery = issuer.field("discoveryURL");
    if (!discovery.isEmpty()) {
      if (!url.isEmpty() && withoutSlashes(url).equals(withoutSlashes(discovery))) {
        discovery.reportInvalid("discoveryURL must be different from URL");
      }
      checkUrl(discovery, Set.of());
    }
    checkAudiences(issuer.field("audiences"), issuer.field("audienceMatchPolicy"));
    ValidatedField ca = issuer.field("certificateAuthority");
    if (!ca.isEmpty()) {
      try {
        CertificatePool.parse(ca.text());
      } catch (CertificateException e) {
        ca.reportInvalid(String.valueOf(e.getMessage()), "\"<omitted>\"");
      }
    }
    checkEgress(issuer.field("egressSelectorType"));
  }

  private static String withoutSlashes(ValidatedField url) {
    return url.text().replaceAll("/+$", "");
  }

  private static void checkUrl(ValidatedField field, Collection<String> disallowed) {
    if (disallowed.contains(field.text())) {
      String issuers = String.join(" ", new TreeSet<>(disallowed));
      field.reportInvalid("URL must not overlap with disallowed issuers: [" + issuers + "]");
    }
    URI url;
    try {
      url = new URI(field.text());
    } catch (URISyntaxException e) {
      field.reportInvalid("parse \"" + field.text() + "\": " + e.getReason());
      return;
    }
    if (!"https".equalsIgnoreCase(url.getScheme())) {
      field.reportInvalid("URL scheme must be https");
    }
    if (url.getRawUserInfo() != null) {
      field.reportInvalid("URL must not contain a username or password");
    }
    if (url.getRawQuery() != null && !url.getRawQuery().isEmpty()) {
      field.reportInvalid("URL must not contain a query");
    }
    if (url.getRawFragment() != null && !url.getRawFragment().isEmpty()) {
      field.reportInvalid("URL must not contain a fragment");
    }
  }

  private static void checkAudiences(ValidatedField audiences, ValidatedField policy) {
    if (!audiences.requireNonEmpty("at least one " + audiences.path() + " is required")) {
      return;
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField audience : audiences.items()) {
      audience.requireNonEmpty();
      audience.requireUnique(seen);
    }
    if (audiences.size() > 1 && !policy.is(MATCH_ANY)) {
      policy.reportInvalidString("audienceMatchPolicy must be MatchAny for multiple audiences");
    }
    if (audiences.size() == 1 && !policy.isOneOf("", MATCH_ANY)) {
      policy.reportInvalid("audienceMatchPolicy must be empty or MatchAny for single audience");
    }
  }

  private static void checkEgress(ValidatedField type) {
    if (!type.isOneOf("", "controlplane", "cluster")) {
      type.reportInvalid("egress selector must be either controlplane or cluster");
    }
  }
}
