package io.binnacle.cli.client;

import io.binnacle.files.kubeconfig.AuthorizationHeader;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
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

  static final RequestCredentials NONE =
      new RequestCredentials(List.of(), AuthorizationHeader.NONE);

  private final List<Header> impersonation;
  private final AuthorizationHeader authorization;

  private RequestCredentials(List<Header> impersonation, AuthorizationHeader authorization) {
    this.impersonation = impersonation;
    this.authorization = authorization;
  }

  static RequestCredentials of(KubeconfigEntry user, AuthorizationHeader authorization)
      throws SpiException {
    authorization.value(); // Fails at once if a token file is unreadable.
    return new RequestCredentials(impersonationHeaders(user), authorization);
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
      String name = "Impersonate-Extra-" + ApiClient.escaped(key);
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
