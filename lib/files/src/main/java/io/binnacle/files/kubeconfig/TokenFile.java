package io.binnacle.files.kubeconfig;

import io.binnacle.files.TextFile;
import java.nio.file.Path;
import io.binnacle.spi.SpiException;
import java.util.Optional;

/// The bearer token in a user's `tokenFile`. Thread-safe.
final class TokenFile implements AuthorizationHeader {
  private final KubeconfigEntry user;
  private final Path file;
  private volatile Optional<String> lastToken;

  /// @param fallback the token to use until the file has been read
  TokenFile(KubeconfigEntry user, Path file, Optional<String> fallback) {
    this.user = user;
    this.file = file;
    this.lastToken = fallback;
  }

  @Override
  public Optional<String> value() throws SpiException {
    String token;
    try {
      token = read();
      lastToken = Optional.of(token);
    } catch (SpiException e) {
      token = lastToken.orElseThrow(() -> user.error("tokenFile: " + e.getMessage()));
    }
    return Optional.of("Bearer " + token);
  }

  private String read() throws SpiException {
    String token = TextFile.read(file).strip();
    if (token.isEmpty()) {
      throw SpiException.misconfigured(file + " is empty");
    }
    if (token.chars().anyMatch(Character::isISOControl)) {
      throw SpiException.misconfigured(file + " must contain only the token, on one line");
    }
    return token;
  }
}
