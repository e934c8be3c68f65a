package io.binnacle.cli.client;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The credentials and impersonation headers of requests. Thread-safe.
final class RequestCredentials {
  /// An HTTP header.
  record Header(String name, String value) {
    /// Without the value, since a token must not be logged.
    @Override
    public String toString() {
      return name;
    }
  }

  static final RequestCredentials NONE = new RequestCredentials(List.of(), () -> Optional.empty());

  private final List<Header> impersonation;
  private final Authorization authorization;

  /// Determines the value of the `Authorization` header, anew for each request.
  @FunctionalInterface
  private interface Authorization {
    Optional<String> value() throws SpiException;
  }

  private RequestCredentials(List<Header> impersonation, Authorization authorization) {
    this.impersonation = impersonation;
    this.authorization = authorization;
  }

  /// @param pluginToken the token from an exec plugin, if any
  static RequestCredentials of(KubeconfigEntry user, Optional<String> pluginToken)
      throws SpiException {
    return new RequestCredentials(impersonationHeaders(user), authorization(user, pluginToken));
  }

  /// Whether the kubeconfig itself contains a token, a token file, a user name or a password, so
  /// that the exec plugin is not run.
  static boolean hasTokenOrPassword(KubeconfigEntry user) throws SpiException {
    return user.text("token").isPresent()
        || user.text("tokenFile").isPresent()
        || user.text("username").isPresent()
        || user.text("password").isPresent();
  }

  private static Authorization authorization(KubeconfigEntry user, Optional<String> pluginToken)
      throws SpiException {
    Optional<String> token = user.text("token");
    Optional<Path> tokenFile = user.path("tokenFile");
    String name = user.text("username").orElse("");
    String password = user.text("password").orElse("");
    if (!name.isEmpty() || !password.isEmpty()) {
      if (token.isPresent() || tokenFile.isPresent()) {
        throw user.error("it has both a token and a username or password; only one is allowed");
      }
      String pair = name + ":" + password;
      return constant(
          "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
    }
    if (tokenFile.isPresent()) {
      readBearerToken(user, tokenFile.get(), token); // Fails at once if the file is unreadable.
      return () -> Optional.of(readBearerToken(user, tokenFile.get(), token));
    }
    Optional<String> bearerToken = token.or(() -> pluginToken);
    return bearerToken.isPresent()
        ? constant("Bearer " + bearerToken.get())
        : () -> Optional.empty();
  }

  private static Authorization constant(String value) {
    Optional<String> header = Optional.of(value);
    return () -> header;
  }

  /// Reads the token from the file. This is done again for each request, since the file is replaced
  /// before its token expires.
  private static String readBearerToken(
      KubeconfigEntry user, Path file, Optional<String> fallbackToken) throws SpiException {
    try {
      String token = user.read("tokenFile", file).strip();
      if (token.isEmpty()) {
        throw user.error("tokenFile: " + file + " is empty");
      }
      return "Bearer " + token;
    } catch (SpiException e) {
      if (fallbackToken.isPresent()) {
        return "Bearer " + fallbackToken.get();
      }
      throw e;
    }
  }

  private static List<Header> impersonationHeaders(KubeconfigEntry user) throws SpiException {
    List<Header> headers = new ArrayList<>();
    user.text("as").ifPresent(name -> headers.add(new Header("Impersonate-User", name)));
    boolean hasUser = !headers.isEmpty();
    user.text("as-uid").ifPresent(uid -> headers.add(new Header("Impersonate-Uid", uid)));
    for (Value group : user.content().items("as-groups")) {
      headers.add(new Header("Impersonate-Group", requireText(user, "as-groups", group)));
    }
    ObjectValue extra = user.content().object("as-user-extra").orElse(ObjectValue.empty());
    for (String key : extra.names()) {
      String name =
          "Impersonate-Extra-" + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
      for (Value value : extra.items(key)) {
        headers.add(new Header(name, requireText(user, "as-user-extra", value)));
      }
    }
    if (!headers.isEmpty() && !hasUser) {
      throw user.error("as-uid, as-groups or as-user-extra is set without the field \"as\"");
    }
    return List.copyOf(headers);
  }

  static String requireText(KubeconfigEntry user, String field, Value value) throws SpiException {
    if (value instanceof TextValue text) {
      return text.text();
    }
    throw user.error(field + " contains a value that is not a string; put it in quotes");
  }

  /// The headers for the next request.
  List<Header> headers() throws SpiException {
    Optional<String> value = authorization.value();
    if (value.isEmpty()) {
      return impersonation;
    }
    List<Header> all = new ArrayList<>(impersonation);
    all.add(new Header("Authorization", value.get()));
    return all;
  }
}
