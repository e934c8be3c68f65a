package io.binnacle.controllers.certificate;

import io.binnacle.controllers.certificate.crypto.SigningCa;
import io.binnacle.spi.Default;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The settings, named as kube-controller-manager's flags. A signer without files of its own uses
/// `clusterSigningCertFile` and `clusterSigningKeyFile`, which default to the server's own
/// authority.
///
/// @param clusterSigningCertFile the CA certificate for signers without their own; defaults to the
///   cluster CA
/// @param clusterSigningKeyFile the private key of that CA
/// @param clusterSigningDuration the maximum lifetime of a signed certificate
/// @param clusterSigningKubeletServingCertFile the CA certificate for
///   `kubernetes.io/kubelet-serving`
/// @param clusterSigningKubeletServingKeyFile the CA key for `kubernetes.io/kubelet-serving`
/// @param clusterSigningKubeletClientCertFile the CA certificate for
///   `kubernetes.io/kube-apiserver-client-kubelet`
/// @param clusterSigningKubeletClientKeyFile the CA key for
///   `kubernetes.io/kube-apiserver-client-kubelet`
/// @param clusterSigningKubeApiserverClientCertFile the CA certificate for
///   `kubernetes.io/kube-apiserver-client`
/// @param clusterSigningKubeApiserverClientKeyFile the CA key for
///   `kubernetes.io/kube-apiserver-client`
/// @param clusterSigningLegacyUnknownCertFile the CA certificate for `kubernetes.io/legacy-unknown`
/// @param clusterSigningLegacyUnknownKeyFile the CA key for `kubernetes.io/legacy-unknown`
public record SigningSettings(
    Optional<Path> clusterSigningCertFile,
    Optional<Path> clusterSigningKeyFile,
    @Default("8760h") Duration clusterSigningDuration,
    Optional<Path> clusterSigningKubeletServingCertFile,
    Optional<Path> clusterSigningKubeletServingKeyFile,
    Optional<Path> clusterSigningKubeletClientCertFile,
    Optional<Path> clusterSigningKubeletClientKeyFile,
    Optional<Path> clusterSigningKubeApiserverClientCertFile,
    Optional<Path> clusterSigningKubeApiserverClientKeyFile,
    Optional<Path> clusterSigningLegacyUnknownCertFile,
    Optional<Path> clusterSigningLegacyUnknownKeyFile) {
  public SigningSettings {
    if (!clusterSigningDuration.isPositive()) {
      throw new IllegalArgumentException("cluster-signing-duration must be positive");
    }
  }

  private record CaFiles(Path certificate, Path key) {}

  /// Checks that the authorities of all signers can be used. Reads each one once.
  ///
  /// @param serverKeys the directory with the server's own authority
  void checkAuthorities(Path serverKeys) throws SpiException {
    Set<CaFiles> checked = new HashSet<>();
    for (Signer signer : Signer.values()) {
      Optional<CaFiles> files = filesOf(signer, serverKeys);
      if (files.isPresent() && checked.add(files.get())) {
        SigningCa.read(files.get().certificate(), files.get().key());
      }
    }
  }

  /// Reads the authority of a signer; empty if it has none, so that other programs must sign its
  /// requests.
  ///
  /// @param serverKeys the directory with the server's own authority
  Optional<SigningCa> authority(Signer signer, Path serverKeys) throws SpiException {
    Optional<CaFiles> files = filesOf(signer, serverKeys);
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(SigningCa.read(files.get().certificate(), files.get().key()));
  }

  private Optional<CaFiles> filesOf(Signer signer, Path serverKeys) throws SpiException {
    Optional<CaFiles> ownAuthority =
        switch (signer) {
          case KUBELET_SERVING ->
              pair(
                  signer,
                  clusterSigningKubeletServingCertFile,
                  clusterSigningKubeletServingKeyFile);
          case KUBELET_CLIENT ->
              pair(signer, clusterSigningKubeletClientCertFile, clusterSigningKubeletClientKeyFile);
          case API_SERVER_CLIENT ->
              pair(
                  signer,
                  clusterSigningKubeApiserverClientCertFile,
                  clusterSigningKubeApiserverClientKeyFile);
          case LEGACY_UNKNOWN ->
              pair(signer, clusterSigningLegacyUnknownCertFile, clusterSigningLegacyUnknownKeyFile);
        };
    return ownAuthority.isPresent()
        ? ownAuthority
        : pair(
            signer,
            clusterSigningCertFile.or(() -> Optional.of(serverKeys.resolve("ca.crt"))),
            clusterSigningKeyFile.or(() -> Optional.of(serverKeys.resolve("ca.key"))));
  }

  private static Optional<CaFiles> pair(
      Signer signer, Optional<Path> certificate, Optional<Path> key) throws SpiException {
    if (certificate.isEmpty() && key.isEmpty()) {
      return Optional.empty();
    }
    if (certificate.isEmpty() || key.isEmpty()) {
      throw SpiException.misconfigured(
          "the signer " + signer.signerName() + " needs both a certificate and a key file");
    }
    return Optional.of(new CaFiles(certificate.get(), key.get()));
  }
}
