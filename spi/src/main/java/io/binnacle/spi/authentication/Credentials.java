package io.binnacle.spi.authentication;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The credentials of a request, from which authenticators determine its user.
///
/// @param bearerToken the token of `Authorization: Bearer`, or of the WebSocket subprotocol
/// @param verifiedChain the client certificate and the intermediate authorities that it needs,
///   verified for this request against the server's client CA; empty when the client presented
///   none, or an invalid one, such as one that is expired or from another authority
/// @param headers the other request headers, names in lower case, without `authorization`
/// @param peer the address of the other end of the connection
/// @param audiences a token must be valid for at least one of these; empty stands for the API
///   server's own audiences
/// @param authorization the header `Authorization`, for schemes such as Basic and Negotiate; empty
///   when there is none (since SPI 1.2)
/// @param presentedChain the certificates that the client presented, its own first, from any
///   issuer. It is only verified that the client has the key of the first (since SPI 1.2)
/// @param path the decoded path of the request; empty when only a token is reviewed (since SPI 1.2)
public record Credentials(
    Optional<String> bearerToken,
    List<X509Certificate> verifiedChain,
    Map<String, List<String>> headers,
    InetAddress peer,
    Set<String> audiences,
    Optional<AuthorizationHeader> authorization,
    List<X509Certificate> presentedChain,
    String path) {
  public Credentials {
    verifiedChain = List.copyOf(verifiedChain);
    // Clients choose these, and Set.copyOf takes quadratic time for similar hash codes.
    audiences =
        audiences.size() < 2
            ? Set.copyOf(audiences)
            : Collections.unmodifiableSet(new HashSet<>(audiences));
    presentedChain = List.copyOf(presentedChain);
  }

  /// Credentials with a bearer token, a verified certificate or neither.
  public Credentials(
      Optional<String> bearerToken,
      List<X509Certificate> verifiedChain,
      Map<String, List<String>> headers,
      InetAddress peer,
      Set<String> audiences) {
    this(bearerToken, verifiedChain, headers, peer, audiences, Optional.empty(), verifiedChain, "");
  }

  /// Omits the token, so that credentials do not reach a log.
  @Override
  public String toString() {
    return "Credentials[token="
        + (bearerToken.isPresent() ? "present" : "none")
        + ", certificates="
        + verifiedChain.size()
        + ", peer="
        + peer
        + "]";
  }
}
