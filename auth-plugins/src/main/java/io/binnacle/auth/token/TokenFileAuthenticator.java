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
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates users by tokens from a file. Only hashes of the tokens are kept, so that a lookup
/// takes the same time for every wrong token, and a heap dump contains no token.
public final class TokenFileAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final Logger LOG = LoggerFactory.getLogger(TokenFileAuthenticator.class);

  /// @param file the credentials file. Each line is `token,user,uid,"group1,group2"`, with a
  ///   password in place of the token for basic authentication
  public record Configuration(Path file) {}

  private final UserFile file;

  /// The users by the hashes of their tokens.
  private volatile Supplier<Map<String, UserInfo>> users = Map::of;

  private final PluginContext context;

  public TokenFileAuthenticator(Path file, PluginContext context) {
    this.file = new UserFile(file, UserFile.Secret.TOKEN, warning -> LOG.atWarn().log(warning));
    this.context = context;
  }

  @Override
  public void check() throws SpiException {
    file.read();
  }

  @Override
  public void start() throws SpiException {
    users = context.watchFiles(List.of(file.file()), this::readUsers);
  }

  private Map<String, UserInfo> readUsers() throws SpiException {
    Map<String, UserInfo> usersByHash = new HashMap<>();
    file.read().forEach(entry -> usersByHash.put(Sha256.hex(entry.secret()), entry.user()));
    return HashTables.copyOf(usersByHash);
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) {
    if (credentials.bearerToken().isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    UserInfo user = users.get().get(Sha256.hex(credentials.bearerToken().get()));
    return user == null
        ? AuthenticationResult.noOpinion()
        : new AuthenticationResult.Authenticated(user);
  }
}
