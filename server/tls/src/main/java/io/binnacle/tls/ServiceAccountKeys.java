package io.binnacle.tls;

import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.KeyDecoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The keys for service account tokens.
///
/// @param signing the key pair that signs new tokens
/// @param accepted the public keys by which tokens are verified; that of `signing` is among them
public record ServiceAccountKeys(KeyPair signing, List<PublicKey> accepted) {
  /// The curves for which JOSE has algorithms.
  private static final Set<Integer> CURVE_BITS = Set.of(256, 384, 521);

  public ServiceAccountKeys {
    accepted = List.copyOf(accepted);
  }

  /// Reads the keys, RSA or ECDSA.
  ///
  /// @param signingFile the private key that signs tokens
  /// @param keyFiles the public keys of tokens that are accepted besides those that `signingFile`
  ///   signed; private keys stand for their public ones
  /// @throws SpiException naming the file that cannot be used
  public static ServiceAccountKeys read(Path signingFile, List<Path> keyFiles) throws SpiException {
    PrivateKey signing = PemFile.read(signingFile).privateKey();
    Set<PublicKey> accepted = new LinkedHashSet<>(readPublicKeys(keyFiles));
    try {
      PublicKey own = KeyDecoder.publicKeyOf(signing);
      requireUsable(signingFile, own);
      accepted.add(own);
      return new ServiceAccountKeys(new KeyPair(own, signing), List.copyOf(accepted));
    } catch (GeneralSecurityException e) {
      throw SpiException.misconfigured(
          signingFile + ": the key cannot sign tokens: " + e.getMessage());
    }
  }

  /// @throws SpiException naming the file that cannot be used
  public static List<PublicKey> readPublicKeys(List<Path> files) throws SpiException {
    List<PublicKey> found = new ArrayList<>();
    for (Path file : files) {
      for (PublicKey key : PemFile.read(file).publicKeys()) {
        requireUsable(file, key);
        found.add(key);
      }
    }
    return found;
  }

  private static void requireUsable(Path file, PublicKey key) throws SpiException {
    boolean usable =
        key instanceof RSAPublicKey
            || (key instanceof ECPublicKey elliptic
                && CURVE_BITS.contains(elliptic.getParams().getCurve().getField().getFieldSize()));
    if (!usable) {
      throw SpiException.misconfigured(
          file + ": tokens need an RSA key, or an ECDSA key on P-256, P-384 or P-521");
    }
  }
}
