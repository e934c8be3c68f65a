package io.binnacle.auth.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapTokenAuthenticatorTest {
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);
  private static final String TOKEN = "abcdef.0123456789abcdef";

  private static ObjectValue with(ObjectValue secret, String key, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return secret.withAt(Value.of(Base64.getEncoder().encodeToString(bytes)), "data", key);
  }

  private static ObjectValue secret() {
    ObjectValue secret = ObjectValue.of("type", Value.of("bootstrap.kubernetes.io/token"));
    secret = with(secret, "token-id", "abcdef");
    secret = with(secret, "token-secret", "0123456789abcdef");
    return with(secret, "usage-bootstrap-authentication", "true");
  }

  private static AuthenticationResult authenticate(ObjectValue secret, String token)
      throws Exception {
    ObjectReader objects =
        new ObjectReader() {
          @Override
          public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
            return key.equals(new ObjectKey("kube-system", "bootstrap-token-abcdef"))
                ? Optional.of(secret)
                : Optional.empty();
          }

          @Override
          public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
            throw new UnsupportedOperationException();
          }

          @Override
          public Following follow(GroupVersionResource resource, Observer observer) {
            throw new UnsupportedOperationException();
          }

          @Override
          public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
            return follow(resource, observer);
          }
        };
    return new BootstrapTokenAuthenticator(objects, CLOCK)
        .authenticate(
            new Credentials(
                Optional.of(token),
                List.of(),
                Map.of(),
                InetAddress.getLoopbackAddress(),
                Set.of()));
  }

  @Test
  void authenticatesWithTheGroupsOfTheSecret() throws Exception {
    ObjectValue secret = with(secret(), "expiration", "2026-01-01T00:00:01Z");
    secret = with(secret, "auth-extra-groups", "system:bootstrappers:west,system:bootstrappers:a");

    assertThat(authenticate(secret, TOKEN))
        .isEqualTo(
            new AuthenticationResult.Authenticated(
                new UserInfo(
                    "system:bootstrap:abcdef",
                    "",
                    List.of(
                        "system:bootstrappers",
                        "system:bootstrappers:a",
                        "system:bootstrappers:west"),
                    Map.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "token-secret, 0123456789abcdeX",
    "token-secret, ''",
    "token-id, ghijkl",
    "expiration, 2026-01-01T00:00:00Z",
    "expiration, tomorrow",
    "usage-bootstrap-authentication, false",
    "auth-extra-groups, system:masters",
    "auth-extra-groups, 'system:bootstrappers:a,system:masters'"
  })
  void rejectsTokensThatDoNotMatchTheirSecret(String key, String value) throws Exception {
    assertThat(authenticate(with(secret(), key, value), TOKEN))
        .isEqualTo(AuthenticationResult.noOpinion());
  }

  @Test
  void rejectsDeletedSecretsAndOtherTypes() throws Exception {
    for (ObjectValue other :
        List.of(
            secret().with("type", Value.of("Opaque")),
            secret().withAt(Value.of("2026-01-01T00:00:00Z"), "metadata", "deletionTimestamp"))) {
      assertThat(authenticate(other, TOKEN)).isEqualTo(AuthenticationResult.noOpinion());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "abcdef",
        "abcdef.0123456789abcde",
        "ABCDEF.0123456789abcdef",
        "zzzzzz.0123456789abcdef"
      })
  void hasNoOpinionOnOtherTokens(String token) throws Exception {
    assertThat(authenticate(secret(), token)).isEqualTo(AuthenticationResult.noOpinion());
  }
}
