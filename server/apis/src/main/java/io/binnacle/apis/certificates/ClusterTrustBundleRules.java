package io.binnacle.apis.certificates;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SignerNameRules;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.ParsedCertificate;
import io.binnacle.x509.PemBlock;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Validates ClusterTrustBundles: the name fits the signer, and the bundle consists of distinct CA
/// certificates.
final class ClusterTrustBundleRules implements KindRules {
  private static final int MAX_BUNDLE_BYTES = 1024 * 1024;
  private static final String OMITTED = "\"<value omitted>\"";

  @Override
  public void validateCreate(ValidatedField object) {
    checkNames(object);
    checkBundle(object.field("spec", "trustBundle"));
  }

  /// An unchanged bundle is not parsed again, so that a stricter parser cannot block updates.
  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField stored = object.other(old).field("spec");
    checkNames(object);
    ValidatedField bundle = object.field("spec", "trustBundle");
    if (!bundle.is(stored.field("trustBundle").text())) {
      checkBundle(bundle);
    }
    object.field("spec", "signerName").requireUnchangedString(stored.field("signerName"));
  }

  private static void checkNames(ValidatedField object) {
    ValidatedField signer = object.field("spec", "signerName");
    ObjectNameRule rest = ObjectNameRule.DNS_SUBDOMAIN;
    object
        .field("metadata", "generateName")
        .checkIfNotEmpty(
            prefix -> SignerNameRules.bundleNameErrors(prefix, signer.text(), rest::prefixErrors));
    object
        .field("metadata", "name")
        .checkIfNotEmpty(
            name -> SignerNameRules.bundleNameErrors(name, signer.text(), rest::errors));
    if (!signer.isEmpty()) {
      SignerNameRules.check(signer);
    }
  }

  private static void checkBundle(ValidatedField bundle) {
    if (NameRules.bytes(bundle.text()) > MAX_BUNDLE_BYTES) {
      bundle.reportTooLong(MAX_BUNDLE_BYTES);
    } else {
      errors(PemBlock.read(bundle.text())).forEach(error -> bundle.reportInvalid(error, OMITTED));
    }
  }

  private static List<String> errors(List<PemBlock> blocks) {
    if (blocks.isEmpty()) {
      return List.of("at least one trust anchor must be provided");
    }
    List<String> errors = new ArrayList<>();
    Map<Bytes, List<String>> positions = new LinkedHashMap<>();
    for (int i = 0; i < blocks.size(); i++) {
      String position = Integer.toString(i);
      defect(blocks.get(i)).ifPresent(defect -> errors.add("entry " + position + " " + defect));
      positions.computeIfAbsent(blocks.get(i).content(), _ -> new ArrayList<>()).add(position);
    }
    if (!errors.isEmpty()) {
      return errors;
    }
    return positions.values().stream()
        .filter(same -> same.size() > 1)
        .map(same -> "duplicate trust anchor (indices [" + String.join(" ", same) + "])")
        .toList();
  }

  private static Optional<String> defect(PemBlock block) {
    if (!block.type().equals(PemBlock.CERTIFICATE)) {
      return Optional.of("has bad block type: " + block.type());
    }
    if (block.hasHeaders()) {
      return Optional.of("has PEM block headers");
    }
    try {
      return ParsedCertificate.parse(block.content().unsafeArray()).isCa()
          ? Optional.empty()
          : Optional.of("does not have the CA bit set");
    } catch (CertificateParsingException malformed) {
      return Optional.of("does not parse as X.509");
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      DeclarativeValidation.checkImmutable(object, old, "spec", "signerName");
    }
  }
}
