package io.binnacle.tls;

import java.security.Provider;
import java.security.Security;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Lets TLS use Bouncy Castle's P-256 signatures and X25519, which take a quarter to a half of the
/// JDK's CPU time. All other keys and algorithms stay with the JDK.
///
/// Bouncy Castle's own provider would take long to load, and replace every algorithm. A JDK that
/// requires signed providers for key agreements ignores that part.
public final class CurveProvider extends Provider {
  private static final long serialVersionUID = 1;

  CurveProvider() {
    super("Binnacle", "1", "P-256 signatures and X25519");
    add("Signature", "SHA256withECDSA", P256Signature::new, P256Signature::supports);
    add("KeyPairGenerator", "EC", P256KeyPairGenerator::new, _ -> true);
    add("KeyPairGenerator", "XDH", X25519Exchange.Keys::new, _ -> true);
    add("KeyAgreement", "XDH", X25519Exchange::new, X25519Exchange::supports);
  }

  /// Affects the whole JVM, so it must not be called in one that belongs to a user's program.
  public static void install() {
    Security.insertProviderAt(new CurveProvider(), 1);
  }

  private void add(
      String type, String algorithm, Supplier<Object> factory, Predicate<Object> supportsKey) {
    putService(
        new Service(this, type, algorithm, CurveProvider.class.getName(), null, null) {
          @Override
          public Object newInstance(Object unused) {
            return factory.get();
          }

          @Override
          public boolean supportsParameter(Object key) {
            return supportsKey.test(key);
          }
        });
  }
}
