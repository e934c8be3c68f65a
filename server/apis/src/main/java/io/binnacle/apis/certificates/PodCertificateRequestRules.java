package io.binnacle.apis.certificates;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.PodCertificateRules;
import io.binnacle.apis.validation.SignerNameRules;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.Csr;
import io.binnacle.x509.ProofOfPossession;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates the specification of PodCertificateRequests. The admission plugin NodeRestriction
/// checks that it describes a pod of the requesting node.
final class PodCertificateRequestRules implements KindRules {
  private static final int MAX_UID_BYTES = 128;
  private static final int MAX_KEY_BYTES = 10 * 1024;
  private static final String UNKNOWN_KEY =
      "unknown public key type; supported types are Ed25519, ECDSA, and RSA";
  private static final Set<Integer> CURVE_BITS = Set.of(256, 384, 521);
  private static final Set<Integer> RSA_BITS = Set.of(3072, 4096);

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    SignerNameRules.check(spec.field("signerName"));
    PodCertificateRules.checkUserAnnotations(spec.field("unverifiedUserAnnotations"));
    for (String subject : List.of("pod", "serviceAccount", "node")) {
      spec.field(subject + "Name").check(NameRules::dnsSubdomain);
      checkUid(spec.field(subject + "UID"));
    }
    checkLifetime(spec.field("maxExpirationSeconds"), spec.field("signerName").text());
    ValidatedField csr = spec.field("stubPKCS10Request");
    ValidatedField key = spec.field("pkixPublicKey");
    ValidatedField proof = spec.field("proofOfPossession");
    if (!csr.isEmpty() && key.isEmpty() && proof.isEmpty()) {
      checkCsr(csr);
    } else if ((csr.isEmpty() && !key.isEmpty() && !proof.isEmpty())
        || !object.has(VersionChange.POD_CERTIFICATE_CSR)) {
      checkBareKey(key, proof, spec.field("podUID").text());
    } else {
      reportWithoutValue(
          spec,
          "exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set");
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField spec = object.field("spec");
    // A request that is being deleted needs no key, and must be able to lose its finalizers.
    boolean losesKey =
        hidesKey(object.object(), object.features()) && !Metadata.isBeingDeleted(old);
    if (losesKey || !spec.object().equals(object.other(old).field("spec").object())) {
      spec.reportInvalid("field is immutable", GoStruct.POD_CERTIFICATE_REQUEST_SPEC.toJson(spec));
    }
  }

  /// Whether this is how `v1` shows a request with a bare key. Storing it would remove the key.
  static boolean hidesKey(ObjectValue request, KubernetesFeatures features) {
    return VersionChange.POD_CERTIFICATE_V1.isIn(features)
        && request.text("spec", "stubPKCS10Request").orElse("").isEmpty()
        && request.text("spec", "pkixPublicKey").orElse("").isEmpty();
  }

  private static void checkUid(ValidatedField uid) {
    if (uid.isEmpty()) {
      uid.reportInvalidString("must not be empty");
    }
    uid.requireMaxBytes(MAX_UID_BYTES);
  }

  private static void checkLifetime(ValidatedField seconds, String signer) {
    long least = PodCertificateRules.MIN_LIFETIME.toSeconds();
    long most = PodCertificateRules.maxLifetime(signer).toSeconds();
    long requested = seconds.integer().orElse(0);
    if (requested < least || requested > most) {
      seconds.reportInvalid("must be in the range [" + least + ", " + most + "]");
    }
  }

  /// Only the key counts, and the signature that proves its possession. Signers judge the rest.
  private static void checkCsr(ValidatedField field) {
    byte[] der = bytes(field);
    if (der.length > MAX_KEY_BYTES) {
      field.reportTooLong(MAX_KEY_BYTES);
      return;
    }
    try {
      Csr csr = Csr.parseDer(der);
      Optional<PublicKey> key = csr.decodeKey();
      if (key.isEmpty()) {
        reportWithoutValue(field, UNKNOWN_KEY);
      } else if (checkSize(field, key.get(), "P256, P384, or P521")
          && !csr.isSignedWith(key.get())) {
        reportWithoutValue(field, "invalid signature");
      }
    } catch (CertificateParsingException malformed) {
      reportWithoutValue(field, "must be a valid PKCS#10 CSR");
    }
  }

  /// Checks the form that only `v1beta1` has: a key, and its signature of the pod's UID.
  private static void checkBareKey(ValidatedField field, ValidatedField proof, String podUid) {
    for (ValidatedField part : List.of(field, proof)) {
      if (bytes(part).length > MAX_KEY_BYTES) {
        part.reportTooLong(MAX_KEY_BYTES);
        return;
      }
    }
    try {
      Optional<PublicKey> key = ProofOfPossession.decodeKey(bytes(field));
      byte[] message = podUid.getBytes(StandardCharsets.UTF_8);
      if (key.isEmpty()) {
        field.reportInvalid(UNKNOWN_KEY);
      } else if (checkSize(field, key.get(), "P256 or P384")
          && !ProofOfPossession.isValid(key.get(), message, bytes(proof))) {
        reportWithoutValue(proof, "could not verify proof-of-possession signature");
      }
    } catch (CertificateParsingException malformed) {
      field.reportInvalid("must be a valid PKIX-serialized public key");
    }
  }

  /// Returns the key that a valid request has, in either form.
  static Optional<PublicKey> requestedKey(ValidatedField spec) throws CertificateParsingException {
    ValidatedField csr = spec.field("stubPKCS10Request");
    return csr.isEmpty()
        ? ProofOfPossession.decodeKey(bytes(spec.field("pkixPublicKey")))
        : Csr.parseDer(bytes(csr)).decodeKey();
  }

  private static byte[] bytes(ValidatedField field) {
    return Base64.getMimeDecoder().decode(field.text());
  }

  /// @return whether the key has a supported size
  private static boolean checkSize(ValidatedField field, PublicKey key, String shownCurves) {
    if (key instanceof ECPublicKey elliptic) {
      int bits = elliptic.getParams().getCurve().getField().getFieldSize();
      if (!CURVE_BITS.contains(bits)) {
        field.reportInvalid(
            "elliptic public keys must use curve " + shownCurves,
            FieldError.quote("curve P-" + bits));
        return false;
      }
    } else if (key instanceof RSAPublicKey rsa) {
      int bits = Math.ceilDiv(rsa.getModulus().bitLength(), Byte.SIZE) * Byte.SIZE;
      if (!RSA_BITS.contains(bits)) {
        field.reportInvalid(
            "RSA keys must have modulus size 3072 or 4096",
            FieldError.quote(bits + "-bit modulus"));
        return false;
      }
    }
    return true;
  }

  static void reportWithoutValue(ValidatedField field, String detail) {
    field.report(FieldError.withoutValue(FieldError.Type.INVALID, field.path(), detail));
  }
}
