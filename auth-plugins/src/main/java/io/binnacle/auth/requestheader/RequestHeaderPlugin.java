package io.binnacle.auth.requestheader;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.nio.file.Path;
import java.util.List;

/// Offers the authenticator `request-header`.
public final class RequestHeaderPlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  /// @param clientCaFile the CA bundle for front proxy certificates
  /// @param allowedNames the common names allowed in front proxy certificates; empty allows any
  /// @param usernameHeaders the headers that contain the username; the first one present is used
  /// @param uidHeaders the headers that contain the user's UID; the first one present is used
  /// @param groupHeaders the headers that contain the user's groups; all are used
  /// @param extraHeadersPrefix the prefixes of headers that contain extra user attributes
  public record Configuration(
      Path clientCaFile,
      List<String> allowedNames,
      List<String> usernameHeaders,
      List<String> uidHeaders,
      List<String> groupHeaders,
      List<String> extraHeadersPrefix) {
    public Configuration {
      if (usernameHeaders.isEmpty()) {
        throw new IllegalArgumentException(
            "username-headers is required, for example X-Remote-User"
                + " (--requestheader-username-headers)");
      }
    }
  }

  private static final class Factory implements AuthenticatorFactory<Configuration> {
    @Override
    public String name() {
      return "request-header";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authenticator create(Configuration configuration, PluginContext context) {
      return new RequestHeaderAuthenticator(configuration, context);
    }
  }
}
