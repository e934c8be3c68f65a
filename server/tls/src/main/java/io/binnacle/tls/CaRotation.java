package io.binnacle.tls;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.json.Json;
import io.binnacle.spi.SpiException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A rotation of the cluster's CAs in one of its phases, as `DATA/pki/rotation.json` has it while
/// the rotation lasts. That one file decides; [PkiRotation] makes all others agree with it.
/// Immutable.
public final class CaRotation {
  public static final String FILE = "rotation.json";

  private final String id;
  private final RotationPhase phase;
  private final List<CaReplacement> replacements;
  private final X509Certificate crossCertificate;

  /// The content of the file.
  private record Stored(
      String id,
      String phase,
      CaReplacement.Stored ca,
      @JsonProperty(PeerTls.CA) Optional<CaReplacement.Stored> peerCa,
      String crossCertificate) {}

  /// @param replacements that of `ca`, then that of `peer-ca` where there is one
  /// @param crossCertificate the new `ca`, signed by the old one
  CaRotation(
      String id,
      RotationPhase phase,
      List<CaReplacement> replacements,
      X509Certificate crossCertificate) {
    this.id = id;
    this.phase = phase;
    this.replacements = List.copyOf(replacements);
    this.crossCertificate = crossCertificate;
  }

  /// Returns the file, which exists only during a rotation.
  ///
  /// @param directory `DATA/pki`
  public static Path file(Path directory) {
    return directory.resolve(FILE);
  }

  /// Returns the rotation that a server is in.
  ///
  /// @param directory `DATA/pki`
  /// @throws SpiException naming the file, if it is damaged
  public static Optional<CaRotation> read(Path directory) throws SpiException {
    Path file = file(directory);
    Optional<String> text = Pem.readIfExists(file);
    return text.isPresent() ? Optional.of(parse(file.toString(), text.get())) : Optional.empty();
  }

  /// @param file the name of the file, for the message
  /// @throws SpiException if the text is damaged
  public static CaRotation parse(String file, String text) throws SpiException {
    try {
      return parse(text);
    } catch (GeneralSecurityException | MalformedException e) {
      throw SpiException.misconfigured(
          file + ": is damaged (" + e.getMessage() + "); copy it from another server");
    }
  }

  static CaRotation parse(String text) throws GeneralSecurityException, MalformedException {
    Stored stored = Json.read(text.getBytes(StandardCharsets.UTF_8), Stored.class);
    RotationPhase phase =
        RotationPhase.parse(stored.phase())
            .orElseThrow(() -> new GeneralSecurityException("it has no valid phase"));
    List<CaReplacement> replacements = new ArrayList<>();
    replacements.add(CaReplacement.of(Pki.CA, stored.ca()));
    if (stored.peerCa().isPresent()) {
      replacements.add(CaReplacement.of(PeerTls.CA, stored.peerCa().get()));
    }
    return new CaRotation(
        stored.id(), phase, replacements, Pem.parseCertificate(stored.crossCertificate()));
  }

  /// Returns the content of the file, which has the new keys.
  String text() throws SpiException {
    Optional<CaReplacement.Stored> peerCa =
        replacements.size() > 1 ? Optional.of(replacements.get(1).toStored()) : Optional.empty();
    return Json.text(
        new Stored(
            id,
            phase.text(),
            replacements.getFirst().toStored(),
            peerCa,
            KeyPairFiles.pem(crossCertificate)));
  }

  /// Returns the CAs that a server trusts, the one that signs first. Outside a rotation that is the
  /// first certificate of the CA's file alone: others there may be its issuers.
  ///
  /// @param name the name of the CA's files
  static List<X509Certificate> trusted(Path directory, String name) throws SpiException {
    Optional<CaRotation> rotation = read(directory);
    if (rotation.isPresent()) {
      for (CaReplacement replacement : rotation.get().replacements) {
        if (replacement.name().equals(name)) {
          return replacement.trusted(rotation.get().phase);
        }
      }
    }
    return List.of(Pem.readCertificate(KeyPairFiles.of(directory, name).certificate()));
  }

  /// Returns the certificate by which those who trust only the old `ca` can verify a certificate of
  /// the new one; empty for any other certificate, and once the old one is dropped.
  Optional<X509Certificate> crossCertificateFor(X509Certificate leaf) {
    return !phase.hasEnded()
            && leaf.getIssuerX500Principal().equals(crossCertificate.getSubjectX500Principal())
        ? Optional.of(crossCertificate)
        : Optional.empty();
  }

  /// Tells rotations apart; the names of the new CAs end with it.
  public String id() {
    return id;
  }

  public RotationPhase phase() {
    return phase;
  }

  public CaRotation withPhase(RotationPhase newPhase) {
    return new CaRotation(id, newPhase, replacements, crossCertificate);
  }

  List<CaReplacement> replacements() {
    return replacements;
  }

  X509Certificate crossCertificate() {
    return crossCertificate;
  }

  /// Returns the old and the new certificate of a CA; none if the rotation does not replace it.
  ///
  /// @param name the name of the CA's files
  public List<X509Certificate> certificatesOf(String name) {
    return replacements.stream()
        .filter(replacement -> replacement.name().equals(name))
        .flatMap(replacement -> replacement.trusted(RotationPhase.STARTED).stream())
        .toList();
  }

  /// Returns the certificate of the old `ca`.
  public X509Certificate oldCa() {
    return replacements.getFirst().old();
  }

  /// Returns the certificate of the new `ca`.
  public X509Certificate newCa() {
    return replacements.getFirst().successor().certificate();
  }
}
