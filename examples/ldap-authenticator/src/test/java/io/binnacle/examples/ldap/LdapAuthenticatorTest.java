package io.binnacle.examples.ldap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.AuthenticationResult.Authenticated;
import io.binnacle.spi.authentication.AuthenticationResult.Rejected;
import io.binnacle.spi.authentication.AuthorizationHeader;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The authenticator against a real OpenLDAP, which refuses all that does not come by TLS.
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LdapAuthenticatorTest {
  private static final Duration CACHE_TTL = Duration.ofMinutes(1);
  private static final AuthenticationResult ANN =
      user("ldap:ann", "ldap:developers", "ldap:operators");

  @TempDir static Path folder;
  private static Slapd slapd;

  private String url = url("ldaps", "127.0.0.1");
  private Optional<Path> caFile = Optional.of(folder.resolve("ca.crt"));
  private Path passwordFile = folder.resolve("bind-password");
  private String prefix = "ldap:";
  private Duration timeout = Duration.ofSeconds(20);
  private long now;

  @BeforeAll
  static void startDirectory() throws IOException {
    slapd = Slapd.start(folder);
  }

  @AfterAll
  static void stopDirectory() {
    if (slapd != null) {
      slapd.close();
    }
  }

  private static String url(String scheme, String host) {
    int port = scheme.equals("ldaps") ? slapd.ldapsPort() : slapd.startTlsPort();
    return scheme + "://" + host + ":" + port;
  }

  private LdapAuthenticator create() {
    LdapConfig config =
        new LdapConfig(
            url,
            caFile,
            "cn=binnacle,dc=example,dc=com",
            passwordFile,
            "ou=people,dc=example,dc=com",
            "uid",
            "ou=groups,dc=example,dc=com",
            "member",
            prefix,
            timeout,
            CACHE_TTL);
    return new LdapAuthenticator(config, FakeContext.with(() -> now));
  }

  private LdapAuthenticator start() throws SpiException {
    LdapAuthenticator authenticator = create();
    authenticator.start();
    return authenticator;
  }

  private AuthenticationResult logIn(String name, String password) throws SpiException {
    return start().authenticate(basic(name, password));
  }

  private static Credentials basic(String name, String password) {
    byte[] pair = (name + ":" + password).getBytes(UTF_8);
    return header("Basic", Base64.getEncoder().encodeToString(pair));
  }

  private static Credentials header(String scheme, String value) {
    return new Credentials(
        Optional.empty(),
        List.of(),
        Map.of(),
        InetAddress.getLoopbackAddress(),
        Set.of(),
        Optional.of(new AuthorizationHeader(scheme, value)),
        List.of(),
        "/api");
  }

  private static AuthenticationResult user(String name, String... groups) {
    return new Authenticated(UserInfo.of(name, groups));
  }

  private static void assertFails(String expected, Executable call) {
    String message = assertThrows(SpiException.class, call).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ldaps", "ldap"})
  void aUserGetsTheGroupsOfTheDirectory(String scheme) throws Exception {
    url = url(scheme, "127.0.0.1");
    assertEquals(ANN, logIn("ann", "ann-secret"));
  }

  @Test
  void theNameIsSpelledAsInTheDirectory() throws Exception {
    assertEquals(ANN, logIn("ANN", "ann-secret"));
  }

  @Test
  void aWrongPasswordIsRejected() throws Exception {
    assertEquals(
        new Rejected("ldap: wrong password for cn=Ann,ou=people,dc=example,dc=com"),
        logIn("ann", "guess"));
  }

  @Test
  void anEmptyPasswordIsRejectedThoughTheDirectoryWouldTakeIt() throws Exception {
    assertEquals(new Rejected("ldap: the name or the password is empty"), logIn("ann", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nobody", "*", "an*", "ann)(uid=*", "\\61nn", "ann\0", " ann"})
  void aNameIsNoPattern(String name) throws Exception {
    assertEquals(new Rejected("ldap: no such user"), logIn(name, "ann-secret"));
  }

  @Test
  void namesMayHaveTheCharactersOfFilters() throws Exception {
    assertEquals(user("ldap:bob*(sales)", "ldap:developers"), logIn("bob*(sales)", "bob:secret"));
  }

  @Test
  void aNameOfTwoEntriesIsRejected() throws Exception {
    Rejected rejected = assertInstanceOf(Rejected.class, logIn("shared", "cy-secret"));
    assertTrue(rejected.reason().startsWith("ldap: several entries"), rejected.reason());
  }

  @Test
  void theDirectoryCannotMakeAnybodyAMaster() throws Exception {
    assertEquals(user("ldap:cy", "ldap:system:masters"), logIn("cy", "cy-secret"));
  }

  @Test
  void otherSchemesAreLeftToOtherAuthenticators() throws Exception {
    assertEquals(AuthenticationResult.noOpinion(), start().authenticate(header("Bearer", "t")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "not base64", "bm8tY29sb24="})
  void aMalformedHeaderIsRejected(String value) throws Exception {
    assertInstanceOf(Rejected.class, start().authenticate(header("Basic", value)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ldaps", "ldap"})
  void aCertificateOfAnotherAuthorityIsRefused(String scheme) {
    url = url(scheme, "127.0.0.1");
    caFile = Optional.empty();
    assertFails("PKIX path", () -> logIn("ann", "ann-secret"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ldaps", "ldap"})
  void aCertificateOfAnotherHostIsRefused(String scheme) {
    url = url(scheme, "localhost");
    assertFails("Hostname verification failed", () -> logIn("ann", "ann-secret"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ldaps", "ldap"})
  void aSilentDirectoryTimesOut(String scheme) throws Exception {
    try (ServerSocket silent = Slapd.listen()) {
      url = scheme + "://127.0.0.1:" + silent.getLocalPort();
      timeout = Duration.ofMillis(500);
      assertFails("timeout", () -> logIn("ann", "ann-secret"));
    }
  }

  /// The server answers StartTLS with a result code, and then says nothing more.
  @ParameterizedTest
  @CsvSource({"00, timed out", "02, protocol error"})
  void withoutTlsNoPasswordIsSent(String resultCode, String expected) throws Exception {
    try (ServerSocket server = Slapd.listen()) {
      FutureTask<String> received =
          new FutureTask<>(
              () -> {
                try (Socket client = server.accept()) {
                  client.getInputStream().read();
                  String response = "300c02010178070a01" + resultCode + "04000400";
                  client.getOutputStream().write(HexFormat.of().parseHex(response));
                  return new String(client.getInputStream().readAllBytes(), UTF_8);
                }
              });
      Thread.startVirtualThread(received);
      url = "ldap://127.0.0.1:" + server.getLocalPort();
      timeout = Duration.ofSeconds(2);
      assertFails(expected, () -> logIn("ann", "ann-secret"));
      assertEquals(-1, received.get().indexOf("secret"));
    }
  }

  @Test
  void aLoginIsRememberedForItsTimeAndWithItsPassword(@TempDir Path other) throws Exception {
    LdapAuthenticator authenticator;
    try (Slapd stopped = Slapd.start(other)) {
      url = "ldaps://127.0.0.1:" + stopped.ldapsPort();
      caFile = Optional.of(other.resolve("ca.crt"));
      authenticator = start();
      assertEquals(ANN, authenticator.authenticate(basic("ann", "ann-secret")));
    }
    now += CACHE_TTL.toNanos() - 1;
    assertEquals(ANN, authenticator.authenticate(basic("ann", "ann-secret")));
    assertFails("connect error", () -> authenticator.authenticate(basic("ann", "guess")));
    now += 1;
    assertFails("connect error", () -> authenticator.authenticate(basic("ann", "ann-secret")));
  }

  @Test
  void aWrongPasswordOfTheServerIsNotBlamedOnTheUser(@TempDir Path other) throws Exception {
    passwordFile = Files.writeString(other.resolve("password"), "old\n");
    assertFails("refuses bind-dn", () -> logIn("ann", "ann-secret"));
  }

  @Test
  void theCheckNamesAFileThatCannotBeUsed(@TempDir Path other) throws Exception {
    Path empty = Files.createFile(other.resolve("empty"));
    passwordFile = other.resolve("missing");
    assertFails(passwordFile + ": cannot be read", create()::check);
    passwordFile = empty;
    assertFails("has no password", create()::check);
    caFile = Optional.of(empty);
    assertFails("has no certificate", create()::check);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "sys", "system:", "system:node:"})
  void aPrefixThatAllowsNamesOfTheSystemIsRefused(String bad) {
    prefix = bad;
    assertThrows(IllegalArgumentException.class, this::create);
  }

  @ParameterizedTest
  @ValueSource(strings = {"directory", "https://directory", "ldap://", "ldaps://directory/dc=com"})
  void aBadUrlIsRefused(String bad) {
    url = bad;
    assertThrows(IllegalArgumentException.class, this::create);
  }
}
