package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.request.RequestNotes;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientCertificateAuthenticationTest {
  private static final Authenticator ANONYMOUS =
      credentials ->
          new AuthenticationResult.Authenticated(
              UserInfo.of("system:anonymous", "system:unauthenticated"));

  private static RawRequest request(Map<String, List<String>> headers) {
    return request(headers, List.of());
  }

  private static RawRequest request(
      Map<String, List<String>> headers, List<X509Certificate> certificates) {
    return new RawRequest(
        "GET",
        "/",
        Query.none(),
        new Headers(headers),
        RequestBody.none(),
        InetAddress.getLoopbackAddress(),
        certificates);
  }

  /// A good token counts beside a bad certificate; without one the caller is refused, not
  /// anonymous.
  @Test
  void invalidCertificateIsIgnoredAndTokenStillWorks() throws Exception {
    TestClientCertificates clients = TestClientCertificates.create();
    List<Integer> seen = new ArrayList<>();
    Authenticator byCertificate =
        credentials -> {
          seen.add(credentials.verifiedChain().size());
          return credentials.verifiedChain().isEmpty()
              ? AuthenticationResult.noOpinion()
              : new AuthenticationResult.Authenticated(UserInfo.of("by-certificate"));
        };
    Authenticator byToken =
        credentials ->
            credentials.bearerToken().filter("good"::equals).isPresent()
                ? new AuthenticationResult.Authenticated(UserInfo.of("by-token"))
                : AuthenticationResult.noOpinion();
    AuthenticationChain chain =
        new AuthenticationChain(
            clients.certificates(), List.of(byCertificate, byToken, ANONYMOUS), List.of("api"));
    Map<String, List<String>> token = Map.of("Authorization", List.of("Bearer good"));
    Map<String, List<String>> badToken = Map.of("Authorization", List.of("Bearer bad"));

    assertThat(chain.authenticate(request(token, clients.good()), new RequestNotes()).name())
        .isEqualTo("by-certificate");
    assertThat(chain.authenticate(request(badToken, clients.good()), new RequestNotes()).name())
        .isEqualTo("by-certificate");
    assertThat(chain.authenticate(request(token, clients.foreign()), new RequestNotes()).name())
        .isEqualTo("by-token");
    for (Map<String, List<String>> headers : List.of(badToken, Map.<String, List<String>>of())) {
      RawRequest request = request(headers, clients.foreign());
      assertThat(
              catchThrowableOfType(
                      ApiException.class, () -> chain.authenticate(request, new RequestNotes()))
                  .status())
          .isEqualTo(Status.failure(401, "Unauthorized", "Unauthorized"));
    }
    assertThat(chain.authenticate(request(Map.of()), new RequestNotes()).name())
        .isEqualTo("system:anonymous");
    assertThat(seen).containsExactly(1, 1, 0, 0, 0, 0);
  }
}
