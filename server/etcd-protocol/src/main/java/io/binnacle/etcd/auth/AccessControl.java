package io.binnacle.etcd.auth;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.crypto.Passwords;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.NewerFields;
import io.etcd.jetcd.api.User;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Tells who a client is and what it may do, by one state of the users and roles. Thread-safe.
public final class AccessControl {
  private final AuthState state;
  private final Clock clock;
  private final Map<String, Permissions> permissionsByUser = new ConcurrentHashMap<>();

  public AccessControl(AuthState state, Clock clock) {
    this.state = state;
    this.clock = clock;
  }

  public AuthState state() {
    return state;
  }

  /// Returns a token for a user with this password.
  public String authenticate(String name, ByteString password) throws EtcdException {
    if (!state.enabled()) {
      throw EtcdError.AUTH_NOT_ENABLED.exception();
    }
    User user = state.users().get(name);
    if (user != null && NewerFields.noPassword(user)) {
      throw EtcdException.unknown(
          "auth: authentication failed, password was given for no password user");
    }
    if (user == null || !Passwords.matches(user.getPassword(), password)) {
      throw EtcdError.AUTH_FAILED.exception();
    }
    return Tokens.issue(state, user, clock.instant());
  }

  /// Returns the permissions of the token's user; without a token, of the user whom the client's
  /// certificate names.
  ///
  /// @param token empty for none
  /// @param tokenAge how long ago the token came. It does not expire while its call lasts, since a
  ///   client cannot give a stream a new one
  public Permissions permissions(String token, Duration tokenAge, String commonName)
      throws EtcdException {
    if (!state.enabled()) {
      return Permissions.ALL;
    }
    String name =
        token.isEmpty()
            ? commonName
            : Tokens.verify(state, token, clock.instant().minus(tokenAge))
                .orElseThrow(EtcdError.INVALID_AUTH_TOKEN::exception);
    if (name.isEmpty()) {
      throw EtcdError.USER_EMPTY.exception();
    }
    User user = state.users().get(name);
    return user == null
        ? new Permissions(name, /* isAdmin= */ false, List.of(), List.of())
        : permissionsByUser.computeIfAbsent(name, _ -> Permissions.of(user, state.roles()));
  }
}
