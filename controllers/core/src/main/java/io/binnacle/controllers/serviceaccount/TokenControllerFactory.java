package io.binnacle.controllers.serviceaccount;

import io.binnacle.files.TextFile;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the [TokenController], and passes it the signing key and the CA whenever they change.
public final class TokenControllerFactory {
  /// The issuer of tokens in Secrets when the server issues no tokens itself.
  private static final String LEGACY_ISSUER = "kubernetes/serviceaccount";

  private TokenControllerFactory() {}

  public static Controller create(TokenSettings settings, PluginContext context)
      throws SpiException {
    String issuer = context.tokenTrust().issuers().stream().findFirst().orElse(LEGACY_ISSUER);
    Path serverKeys = context.serverKeys();
    Path key = settings.serviceAccountPrivateKeyFile().orElse(serverKeys.resolve("sa.key"));
    Optional<Path> caFile =
        settings.rootCaFile().or(() -> Optional.of(serverKeys.resolve("ca.crt")));
    TokenController controller = new TokenController(context);
    context.watchFiles(
        Stream.concat(Stream.of(key), caFile.stream()).toList(),
        () -> {
          TokenSecret content =
              new TokenSecret(
                  caFile.isPresent() ? Optional.of(read(caFile.get())) : Optional.empty(),
                  SecretTokenSigner.read(key, issuer, context.clock()));
          controller.setContent(content);
          return content;
        });
    return controller;
  }

  private static byte[] read(Path file) throws SpiException {
    try {
      return TextFile.decodeLeniently(Files.readAllBytes(file)).getBytes(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw SpiException.misconfigured("root-ca-file: cannot read " + file + ": " + e.getMessage());
    }
  }
}
