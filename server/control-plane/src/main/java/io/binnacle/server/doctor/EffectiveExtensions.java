package io.binnacle.server.doctor;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.options.authorization.AuthorizationConfiguration;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Optional;

/// The extensions that a server runs, whether a flag, a file or a default selects them.
record EffectiveExtensions(ServerOptions options, List<ExtensionChoice> controllers) {
  /// Returns the names in their order; empty while the file that has them is invalid.
  Optional<List<String>> authorizers() {
    if (options.authorizationFile().isEmpty()) {
      return Optional.of(names(options.authorizers()));
    }
    try {
      return Optional.of(
          AuthorizationConfiguration.of(ObjectFile.read(options.authorizationFile().get()))
              .authorizers()
              .stream()
              .map(AuthorizationConfiguration.Entry::plugin)
              .toList());
    } catch (SpiException reportedWhenReloaded) {
      return Optional.empty();
    }
  }

  static List<String> names(List<ExtensionChoice> choices) {
    return choices.stream().map(ExtensionChoice::name).toList();
  }
}
