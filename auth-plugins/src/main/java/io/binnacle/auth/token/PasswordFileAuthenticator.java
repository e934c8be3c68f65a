package io.binnacle.auth.token;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates users by name and password (HTTP Basic) from a file. Only hashes of the passwords
/// are kept, so that neither heap dumps nor the time of comparisons reveal them. Thread-safe.
public final class PasswordFileAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordFileAuthenticator.class);

  /// Stands for unknown names, so that the response time does not reveal which names exist. No
  /// password has its hash.
  private static final Account UNKNOWN_ACCOUNT = new Account("-".repeat(64), UserInfo.of(""));

  private final UserFile file;
  private final PluginContext context;
  private volatile Supplier<Map<String, Account>> accounts = Map::of;

  private record Account(String passwordHash, UserInfo user) {}

  public PasswordFileAuthenticator(Path file, PluginContext context) {
    this.file = new UserFile(file, UserFile.Secret.PASSWORD, warning -> LOG.atWarn().log(warning));
    this.context = context;
  }

  @Override
  public void check() throws SpiException {
    file.read();
  }

  @Override
  public void start() throws SpiException {
    accounts = context.watchFiles(List.of(file.file()), this::readAccounts);
    LOG.atWarn()
        .addKeyValue("file", file.file())
        .log(
            "password authentication is enabled, but passwords are sent with every request and"
                + " never expire; use certificates or tokens instead");
  }

  private Map<String, Account> readAccounts() throws SpiException {
    Map<String, Account> byName = new HashMap<>();
    for (UserFile.Entry entry : file.read()) {
      byName.put(entry.user().name(), new Account(Sha256.hex(entry.secret()), entry.user()));
    }
    return HashTables.copyOf(byName);
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) {
    Optional<String> pair =
        credentials
            .authorization()
            .filter(header -> header.hasScheme("basic"))
            .flatMap(header -> decode(header.value()))
            .filter(text -> text.indexOf(':') >= 0);
    if (pair.isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    int end = pair.get().indexOf(':');
    Account account = accounts.get().getOrDefault(pair.get().substring(0, end), UNKNOWN_ACCOUNT);
    String hash = Sha256.hex(pair.get().substring(end + 1));
    boolean matches =
        MessageDigest.isEqual(
            hash.getBytes(StandardCharsets.US_ASCII),
            account.passwordHash().getBytes(StandardCharsets.US_ASCII));
    return matches
        ? new AuthenticationResult.Authenticated(account.user())
        : new AuthenticationResult.Rejected("invalid username/password combination");
  }

  private static Optional<String> decode(String base64) {
    try {
      return Optional.of(new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
