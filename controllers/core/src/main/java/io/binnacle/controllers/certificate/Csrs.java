package io.binnacle.controllers.certificate;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.x509.Csr;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads CertificateSigningRequests.
final class Csrs {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("certificates.k8s.io", "v1", "certificatesigningrequests");

  static final String APPROVED = "Approved";
  static final String DENIED = "Denied";
  static final String FAILED = "Failed";

  private Csrs() {}

  static boolean isSigned(ObjectValue request) {
    return !request.text("status", "certificate").orElse("").isEmpty();
  }

  static boolean hasCondition(ObjectValue request, String condition) {
    return Conditions.find(request, condition).isPresent();
  }

  static Optional<Signer> signer(ObjectValue request) {
    return Signer.of(request.text("spec", "signerName").orElse(""));
  }

  static Set<String> usages(ObjectValue request) {
    return Set.copyOf(request.texts("spec", "usages"));
  }

  /// Returns the certificate request; empty if it is malformed.
  static Optional<Csr> parse(ObjectValue request) {
    try {
      return Optional.of(Csr.of(request));
    } catch (CertificateParsingException malformed) {
      return Optional.empty();
    }
  }

  /// Returns the object with one more condition. The API server adds its times.
  static ObjectValue withCondition(
      ObjectValue request, String type, String reason, String message) {
    List<Value> conditions = new ArrayList<>(request.items("status", "conditions"));
    conditions.add(
        ObjectValue.builder()
            .put("type", type)
            .put("status", "True")
            .put("reason", reason)
            .put("message", message)
            .build());
    return request.withAt(new ListValue(conditions), "status", "conditions");
  }
}
