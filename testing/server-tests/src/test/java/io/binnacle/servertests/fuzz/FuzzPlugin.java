package io.binnacle.servertests.fuzz;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.AuthorizerFactory;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.testing.ServiceProviders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Offers the recording store and the recording authorizer, and takes everybody for an
/// administrator.
public final class FuzzPlugin implements Plugin {
  static final String NAME = "fuzz";

  private static final Map<Path, RecordingStore> STORES = new ConcurrentHashMap<>();

  /// Nothing to configure.
  public record Config() {}

  /// The store whose data would lie in a directory.
  static RecordingStore storeOf(Path directory) {
    return STORES.computeIfAbsent(directory, _ -> new RecordingStore());
  }

  /// Sees this plugin beside those that the jar brings.
  static ClassLoader loader(Path scratch) throws IOException {
    return ServiceProviders.adding(Plugin.class, List.of(FuzzPlugin.class), scratch);
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(new Stores());
  }

  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Everybody());
  }

  @Override
  public List<AuthorizerFactory<?>> authorizers() {
    return List.of(new Questions());
  }

  private static final class Stores implements StorageFactory<Config> {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public StorageBackend create(Config config, StoreContext context) {
      return storeOf(context.dataDirectory()).backend();
    }
  }

  private static final class Everybody implements AuthenticatorFactory<Config> {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public Authenticator create(Config config, PluginContext context) {
      return _ -> new AuthenticationResult.Authenticated(UserInfo.of("fuzzer", UserInfo.MASTERS));
    }
  }

  private static final class Questions implements AuthorizerFactory<Config> {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public Authorizer create(Config config, PluginContext context) {
      return new RecordingAuthorizer();
    }
  }
}
