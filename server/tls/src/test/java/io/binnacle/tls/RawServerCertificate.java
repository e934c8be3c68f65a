package io.binnacle.tls;

import io.binnacle.x509.ParsedCertificate;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.jce.provider.X509CertificateObject;
import org.jspecify.annotations.Nullable;

/// Lets the JDK's TLS server present certificates that the JDK cannot parse. The server needs only
/// their bytes and the public key, so another certificate stands in for the rest.
// The only implementation of X509Certificate that can be extended is deprecated and has raw types.
@SuppressWarnings({"deprecation", "unchecked"})
public final class RawServerCertificate extends X509ExtendedKeyManager {
  private static final Certificate STAND_IN = standIn();

  private final X509Certificate[] chain;
  private final PrivateKey key;

  private static final class Raw extends X509CertificateObject {
    private static final long serialVersionUID = 1;

    private final byte[] der;
    private final PublicKey key;

    Raw(byte[] der, PublicKey key) throws CertificateParsingException {
      super(STAND_IN);
      this.der = der;
      this.key = key;
    }

    @Override
    public byte[] getEncoded() {
      return der.clone();
    }

    @Override
    public PublicKey getPublicKey() {
      return key;
    }
  }

  private RawServerCertificate(X509Certificate[] chain, PrivateKey key) {
    this.chain = chain;
    this.key = key;
  }

  private static Certificate standIn() {
    try {
      return Certificate.getInstance(
          CertificateAuthority.create("stand-in", Clock.systemUTC())
              .identity()
              .certificate()
              .getEncoded());
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the context of a server that accepts any client certificate.
  ///
  /// @param withKey any certificate for the same key as the first of the chain
  public static SSLContext context(List<byte[]> chain, byte[] withKey, PrivateKey key)
      throws GeneralSecurityException {
    PublicKey publicKey = ParsedCertificate.parse(withKey).publicKey().orElseThrow();
    List<X509Certificate> raw = new ArrayList<>();
    for (byte[] der : chain) {
      raw.add(new Raw(der, publicKey));
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {new RawServerCertificate(raw.toArray(X509Certificate[]::new), key)},
        new TrustManager[] {new EveryoneTrusted()},
        null);
    return context;
  }

  @Override
  public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return type.equals(key.getAlgorithm()) ? "own" : null;
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chain.clone();
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return key;
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return new String[] {"own"};
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return new String[0];
  }

  @Override
  public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return null;
  }
}
