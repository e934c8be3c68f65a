package io.binnacle.kinds.localprocess;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// A port on the server's own host that an administrator has mapped.
///
/// @param caPem a CA that the server trusts for this port, in addition to a `caBundle`
public record LocalPort(int port, String caPem) {
  public static final String HOST = "127.0.0.1";

  public LocalPort {
    requirePort(port);
  }

  public static boolean isPort(int number) {
    return number >= 1 && number <= 65_535;
  }

  static void requirePort(int port) {
    if (!isPort(port)) {
      throw new IllegalArgumentException("port: " + port + ": must be from 1 to 65535");
    }
  }

  /// Returns the host, unresolved, and the port.
  public InetSocketAddress address() {
    return InetSocketAddress.createUnresolved(HOST, port);
  }

  /// Returns a `caBundle`, in base64 like the given one, that also has this port's CA.
  public String addCaTo(String caBundle) {
    String pem =
        caPem
            + "\n"
            + new String(Base64.getMimeDecoder().decode(caBundle), StandardCharsets.ISO_8859_1);
    return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.ISO_8859_1));
  }
}
