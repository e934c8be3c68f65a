package io.binnacle.auth.anonymous;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Authenticates requests without credentials as the user `system:anonymous`, on all paths or only
/// on configured ones. As in kube-apiserver, the configuration file is read only at the start.
/// Thread-safe.
public final class AnonymousAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final AuthenticationResult ANONYMOUS =
      new AuthenticationResult.Authenticated(
          UserInfo.of(UserInfo.ANONYMOUS, UserInfo.ALL_UNAUTHENTICATED));

  /// @param configFile an AuthenticationConfiguration file, whose `anonymous` section can limit
  ///   anonymous requests to certain paths
  /// @param enabled whether to accept anonymous requests (`--anonymous-auth`); must be unset if the
  ///   file has an `anonymous` section
  public record Configuration(Optional<Path> configFile, Optional<Boolean> enabled) {}

  private final Configuration configuration;
  private final PluginContext context;
  private volatile Rule rule;

  /// @param paths the only paths for anonymous requests; empty for all
  private record Rule(boolean enabled, Set<String> paths) {
    boolean allows(String path) {
      return enabled && (paths.isEmpty() || paths.contains(path));
    }
  }

  public AnonymousAuthenticator(Configuration configuration, PluginContext context) {
    this.configuration = configuration;
    this.context = context;
    this.rule = new Rule(configuration.enabled().orElse(true), Set.of());
  }

  @Override
  public void check() throws SpiException {
    readRule();
  }

  @Override
  public void start() throws SpiException {
    rule = readRule();
  }

  private Rule readRule() throws SpiException {
    if (configuration.configFile().isEmpty()) {
      return rule;
    }
    Path file = configuration.configFile().get();
    Optional<ObjectValue> section = context.readFile(file).object("anonymous");
    if (section.isEmpty()) {
      return rule;
    }
    if (configuration.enabled().isPresent()) {
      throw SpiException.misconfigured(
          file
              + ": anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field"
              + " is configured in authentication configuration file");
    }
    Set<String> paths = new HashSet<>();
    for (ObjectValue found : section.get().objects("conditions")) {
      paths.add(found.text("path").orElse(""));
    }
    return new Rule(section.get().flag("enabled"), HashTables.setOf(paths));
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) {
    // A wrong token leads to a 401, not to an anonymous request.
    return credentials.bearerToken().isEmpty() && rule.allows(credentials.path())
        ? ANONYMOUS
        : AuthenticationResult.noOpinion();
  }
}
