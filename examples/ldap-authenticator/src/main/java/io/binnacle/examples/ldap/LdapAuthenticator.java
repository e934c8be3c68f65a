package io.binnacle.examples.ldap;

import io.binnacle.spi.Checkable;
import io.binnacle.spi.ExtensionContext;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.AuthenticationResult.Authenticated;
import io.binnacle.spi.authentication.AuthenticationResult.Rejected;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthorizationHeader;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Authenticates requests with a name and a password (HTTP Basic) by an LDAP directory.
/// Thread-safe.
final class LdapAuthenticator implements Authenticator, Lifecycle, Checkable {
  private final LdapConfig config;
  private final ExtensionContext context;
  private final LoginCache cache;
  private volatile @Nullable Supplier<Directory> directory;

  LdapAuthenticator(LdapConfig config, ExtensionContext context) {
    this.config = config;
    this.context = context;
    this.cache = new LoginCache(config.cacheTtl(), context.ticker(), context.random());
  }

  @Override
  public void check() throws SpiException {
    DirectoryAccess.read(config, context);
  }

  /// Connects to nothing: the server must be able to start while the directory is down.
  @Override
  public void start() throws SpiException {
    List<Path> files = new ArrayList<>(List.of(config.bindPasswordFile()));
    config.caFile().ifPresent(files::add);
    directory =
        context.watchFiles(
            files, () -> new Directory(config, DirectoryAccess.read(config, context)));
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) throws SpiException {
    Optional<AuthorizationHeader> basic =
        credentials.authorization().filter(header -> header.hasScheme("basic"));
    if (basic.isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    Optional<Login> login = Login.decode(basic.get().value());
    if (login.isEmpty()) {
      return new Rejected("ldap: the header Authorization is not NAME:PASSWORD in Base64");
    }
    Optional<UserInfo> remembered = cache.get(login.get());
    if (remembered.isPresent()) {
      return new Authenticated(remembered.get());
    }
    AuthenticationResult result = Objects.requireNonNull(directory).get().logIn(login.get());
    if (result instanceof Authenticated authenticated) {
      cache.put(login.get(), authenticated.user());
    }
    return result;
  }
}
