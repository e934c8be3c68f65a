package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.PathRules;
import io.binnacle.apis.validation.PodCertificateRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.apis.validation.SignerNameRules;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Validates the sources `clusterTrustBundle` and `podCertificate` of a projected volume.
///
/// @param volume the projected volume, at which conflicts of paths are reported
/// @param paths the paths of the volume's earlier files; the paths of these sources are added
record CertificateProjectionRules(ValidatedField volume, Set<String> paths) {
  private static final List<String> KEY_TYPES =
      List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");

  void checkTrustBundle(ValidatedField bundle) {
    ValidatedField name = bundle.field("name");
    ValidatedField signer = bundle.field("signerName");
    ValidatedField selector = bundle.field("labelSelector");
    if (name.isPresent() && signer.isPresent()) {
      bundle.reportInvalid(
          "only one of name and signerName may be used",
          GoStruct.CLUSTER_TRUST_BUNDLE_PROJECTION.toJson(bundle));
    } else if (name.isPresent()) {
      checkBundleName(name);
      if (selector.isPresent()) {
        selector.reportInvalid(
            "labelSelector must be unset if name is specified", JsonWriter.text(selector.object()));
      }
    } else if (signer.isPresent()) {
      signer.requireNonEmpty("must be a valid signer name");
      SignerNameRules.check(signer);
      SelectorRules.check(selector);
    } else {
      bundle.reportRequired("either name or signerName must be specified");
    }
    bundle.field("path").requireNonEmpty();
    PathRules.checkOwner(bundle.field("user"));
    checkPath(bundle.field("path"));
  }

  private static void checkBundleName(ValidatedField name) {
    name.requireNonEmpty("must be a valid object name");
    String text = name.text();
    String signer = text.substring(0, Math.max(text.lastIndexOf(':'), 0)).replace(':', '/');
    for (String error : SignerNameRules.bundleNameErrors(text, signer, NameRules::dnsSubdomain)) {
      name.reportInvalid("not a valid clustertrustbundlename: " + error);
    }
  }

  void checkPodCertificate(ValidatedField certificate) {
    ValidatedField signer = certificate.field("signerName");
    SignerNameRules.check(signer);
    PodCertificateRules.checkUserAnnotations(certificate.field("userAnnotations"));
    PathRules.checkOwner(certificate.field("user"));
    certificate.field("keyType").requireOneOfStrings(KEY_TYPES);
    checkLifetime(certificate.field("maxExpirationSeconds"), signer.text());
    List<ValidatedField> files =
        Stream.of("credentialBundlePath", "keyPath", "certificateChainPath")
            .map(certificate::field)
            .filter(path -> !path.isEmpty())
            .toList();
    files.forEach(this::checkPath);
    if (files.isEmpty()) {
      certificate.reportRequired(
          "specify at least one of credentialBundlePath, keyPath, and certificateChainPath");
    }
  }

  private static void checkLifetime(ValidatedField seconds, String signer) {
    long least = PodCertificateRules.MIN_LIFETIME.toSeconds();
    long most = PodCertificateRules.maxLifetime(signer).toSeconds();
    seconds.requireAtLeast(least, "if provided, maxExpirationSeconds must be >= " + least);
    seconds.requireAtMost(most, "if provided, maxExpirationSeconds must be <= " + most);
  }

  private void checkPath(ValidatedField path) {
    PathRules.checkNotReserved(path);
    if (!paths.add(path.text())) {
      volume.reportInvalid("conflicting duplicate paths", FieldError.quote(path.text()));
    }
  }
}
