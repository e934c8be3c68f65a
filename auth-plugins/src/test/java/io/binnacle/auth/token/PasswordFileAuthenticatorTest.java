package io.binnacle.auth.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.AuthorizationHeader;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordFileAuthenticatorTest {
  @TempDir private Path directory;

  private PasswordFileAuthenticator reading(String content) throws Exception {
    Path file = directory.resolve("passwords.csv");
    Files.writeString(file, content);
    PasswordFileAuthenticator authenticator =
        new PasswordFileAuthenticator(file, new FakePluginContext() {});
    authenticator.start();
    return authenticator;
  }

  private static AuthenticationResult authenticate(
      PasswordFileAuthenticator authenticator, Optional<AuthorizationHeader> header) {
    return authenticator.authenticate(
        new Credentials(
            Optional.empty(),
            List.of(),
            Map.of(),
            InetAddress.getLoopbackAddress(),
            Set.of(),
            header,
            List.of(),
            "/"));
  }

  private static Optional<AuthorizationHeader> basic(String pair) {
    byte[] bytes = pair.getBytes(StandardCharsets.UTF_8);
    return Optional.of(new AuthorizationHeader("BASIC", Base64.getEncoder().encodeToString(bytes)));
  }

  @Test
  void acceptsTheRightPasswordOfEachUser() throws Exception {
    PasswordFileAuthenticator authenticator =
        reading("\uFEFF# people\r\ns:3,alice,1,\"devs,ops\"\r\n\r\n\"p,w\",j\u00FCrgen,2\r\n");

    assertThat(authenticate(authenticator, basic("alice:s:3")))
        .isEqualTo(
            new AuthenticationResult.Authenticated(
                new UserInfo("alice", "1", List.of("devs", "ops"), Map.of())));
    assertThat(authenticate(authenticator, basic("j\u00FCrgen:p,w")))
        .isInstanceOf(AuthenticationResult.Authenticated.class);
    for (String wrong : List.of("alice:", "alice:s", "alice:p,w", "bob:s:3", ":", "Alice:s:3")) {
      assertThat(authenticate(authenticator, basic(wrong)))
          .isEqualTo(new AuthenticationResult.Rejected("invalid username/password combination"));
    }
  }

  @Test
  void hasNoOpinionOnOtherCredentials() throws Exception {
    PasswordFileAuthenticator authenticator = reading("secret,alice,1");

    for (Optional<AuthorizationHeader> other :
        List.of(
            Optional.<AuthorizationHeader>empty(),
            Optional.of(new AuthorizationHeader("Negotiate", "YWxpY2U6c2VjcmV0")),
            Optional.of(new AuthorizationHeader("Basic", "!")),
            basic("alice"))) {
      assertThat(authenticate(authenticator, other)).isEqualTo(AuthenticationResult.noOpinion());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x,alice,2|duplicate user",
        "x,,2|the user is empty",
        ",bob,2|the password is empty",
        "x,bob|a line needs at least password, user and uid",
      })
  void reportsInvalidLine(String line, String reason) {
    assertThatThrownBy(() -> reading("secret,alice,1\n" + line))
        .isInstanceOf(SpiException.class)
        .hasMessage(directory.resolve("passwords.csv") + ":2: " + reason);
  }
}
