package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.x509.Csr;
import io.binnacle.x509.SubjectAltName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The signers whose certificates kube-controller-manager signs, with their rules.
enum Signer {
  KUBELET_SERVING("kubernetes.io/kubelet-serving"),
  KUBELET_CLIENT("kubernetes.io/kube-apiserver-client-kubelet"),
  API_SERVER_CLIENT("kubernetes.io/kube-apiserver-client"),
  /// For objects of older API versions, which named no signer.
  LEGACY_UNKNOWN("kubernetes.io/legacy-unknown");

  private static final List<String> NODES = List.of("system:nodes");
  private static final String SIGNATURE = "digital signature";
  private static final String ENCIPHERMENT = "key encipherment";
  private static final String CLIENT = "client auth";
  private static final String SERVER = "server auth";

  private final String signerName;

  Signer(String signerName) {
    this.signerName = signerName;
  }

  /// The `spec.signerName` of its requests.
  String signerName() {
    return signerName;
  }

  static Optional<Signer> of(String signerName) {
    return Stream.of(values()).filter(signer -> signer.signerName.equals(signerName)).findFirst();
  }

  /// Returns why the signer refuses a request, in upstream's words; empty if it accepts it.
  Optional<String> error(Csr request, Set<String> usages) {
    return switch (this) {
      case KUBELET_SERVING -> kubeletServingError(request, usages);
      case KUBELET_CLIENT -> kubeletClientError(request, usages);
      case API_SERVER_CLIENT -> clientUsageError(usages).or(() -> mastersError(request));
      case LEGACY_UNKNOWN -> mastersError(request);
    };
  }

  private static Optional<String> kubeletServingError(Csr request, Set<String> usages) {
    if (!request.subject().organizations().equals(NODES)) {
      return Optional.of("subject organization is not system:nodes");
    }
    Set<SubjectAltName.Kind> names = nameKinds(request);
    if (!names.contains(SubjectAltName.Kind.DNS) && !names.contains(SubjectAltName.Kind.IP)) {
      return Optional.of("DNS or IP subjectAltName is required");
    }
    return forbiddenName(names, SubjectAltName.Kind.EMAIL, SubjectAltName.Kind.URI)
        .or(() -> nodeUsageError(usages, SERVER))
        .or(() -> nodeNameError(request));
  }

  private static Optional<String> kubeletClientError(Csr request, Set<String> usages) {
    if (!request.subject().organizations().equals(NODES)) {
      return Optional.of("subject organization is not system:nodes");
    }
    return forbiddenName(
            nameKinds(request),
            SubjectAltName.Kind.DNS,
            SubjectAltName.Kind.EMAIL,
            SubjectAltName.Kind.IP,
            SubjectAltName.Kind.URI)
        .or(() -> nodeNameError(request))
        .or(() -> nodeUsageError(usages, CLIENT));
  }

  /// Upstream leaves this to the admission plugin CertificateSubjectRestriction. Such a certificate
  /// bypasses authorization and cannot be revoked, and admission never saw imported requests.
  private Optional<String> mastersError(Csr request) {
    return request.subject().organizations().contains(UserInfo.MASTERS)
        ? Optional.of(
            "use of " + signerName + " signer with " + UserInfo.MASTERS + " group is not allowed")
        : Optional.empty();
  }

  private static Set<SubjectAltName.Kind> nameKinds(Csr request) {
    return request.alternativeNames().stream()
        .map(SubjectAltName::kind)
        .collect(Collectors.toSet());
  }

  private static Optional<String> forbiddenName(
      Set<SubjectAltName.Kind> names, SubjectAltName.Kind... forbidden) {
    return Stream.of(forbidden)
        .filter(names::contains)
        .findFirst()
        .map(kind -> kind.text() + " subjectAltNames are not allowed");
  }

  private static Optional<String> nodeNameError(Csr request) {
    return request.subject().commonName().startsWith("system:node:")
        ? Optional.empty()
        : Optional.of("subject common name does not begin with system:node:");
  }

  /// Only RSA keys need `key encipherment`.
  private static Optional<String> nodeUsageError(Set<String> usages, String purpose) {
    List<String> all = Stream.of(SIGNATURE, ENCIPHERMENT, purpose).sorted().toList();
    return usages.equals(HashTables.setOf(all)) || usages.equals(Set.of(SIGNATURE, purpose))
        ? Optional.empty()
        : Optional.of("usages did not match [" + String.join(" ", all) + "]");
  }

  private static Optional<String> clientUsageError(Set<String> usages) {
    Set<String> allowed = Set.of(SIGNATURE, ENCIPHERMENT, CLIENT);
    Optional<String> invalid =
        usages.stream().filter(usage -> !allowed.contains(usage)).sorted().findFirst();
    if (invalid.isPresent()) {
      return Optional.of("invalid usage for client certificate: " + invalid.get());
    }
    return usages.contains(CLIENT)
        ? Optional.empty()
        : Optional.of("missing required usage for client certificate: " + CLIENT);
  }
}
