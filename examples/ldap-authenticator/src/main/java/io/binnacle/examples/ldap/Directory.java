package io.binnacle.examples.ldap;

import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.AuthenticationResult.Authenticated;
import io.binnacle.spi.authentication.AuthenticationResult.Rejected;
import io.binnacle.spi.model.UserInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/// Checks names and passwords in the directory, each over a connection of its own. Blocks.
///
/// Filters are built as values and never parsed from text, so `*`, `(` and `\` in a name are
/// characters like any other.
final class Directory {
  private static final String GROUP_NAME = "cn";

  private final LdapConfig config;
  private final DirectoryAccess access;

  Directory(LdapConfig config, DirectoryAccess access) {
    this.config = config;
    this.access = access;
  }

  /// Finds the user's entry, binds as it, and finds its groups.
  ///
  /// @throws SpiException when the directory cannot tell
  AuthenticationResult logIn(Login login) throws SpiException {
    // To a directory, a bind without a password is an anonymous one, which succeeds (RFC 4513).
    if (login.name().isEmpty() || login.password().isEmpty()) {
      return new Rejected("ldap: the name or the password is empty");
    }
    try (LDAPConnection connection = connect()) {
      bindForSearches(connection);
      List<SearchResultEntry> entries =
          search(
              connection,
              config.userBase(),
              Filter.createEqualityFilter(config.userAttribute(), login.name()),
              config.userAttribute());
      if (entries.size() > 1) {
        return new Rejected("ldap: several entries have the name, such as " + dn(entries));
      }
      // The name that was typed is not for the log: it may be a password in the wrong field.
      Optional<String> name = entries.stream().flatMap(entry -> spellings(entry, login)).findAny();
      if (name.isEmpty()) {
        return new Rejected("ldap: no such user");
      }
      if (!bind(connection, dn(entries), login.password())) {
        return new Rejected("ldap: wrong password for " + dn(entries));
      }
      bindForSearches(connection);
      return new Authenticated(
          new UserInfo(
              config.prefix() + name.get(), "", groups(connection, dn(entries)), Map.of()));
    } catch (LDAPException e) {
      throw failure(e.getResultCode().getName() + ": " + e.getMessage());
    }
  }

  private LDAPConnection connect() throws LDAPException {
    int timeoutMillis = (int) config.timeout().toMillis();
    LDAPConnectionOptions options = new LDAPConnectionOptions();
    options.setConnectTimeoutMillis(timeoutMillis);
    options.setResponseTimeoutMillis(timeoutMillis);
    // Otherwise any certificate of the authority would do, whatever host it names.
    options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(/* allowWildcards= */ true));
    LDAPURL address = config.address();
    return address.getScheme().equals("ldaps")
        ? connectByTls(address, options)
        : connectByStartTls(address, options);
  }

  private LDAPConnection connectByTls(LDAPURL address, LDAPConnectionOptions options)
      throws LDAPException {
    int timeoutMillis = options.getConnectTimeoutMillis();
    SocketFactory sockets = new TimeoutSocketFactory(access.tls(), timeoutMillis);
    long start = System.nanoTime();
    try {
      return new LDAPConnection(sockets, options, address.getHost(), address.getPort());
    } catch (LDAPException e) {
      // The library reports a handshake that timed out as a peer without a certificate.
      if (Duration.ofNanos(System.nanoTime() - start).toMillis() >= timeoutMillis) {
        throw new LDAPException(ResultCode.TIMEOUT, "no TLS within " + timeoutMillis + " ms", e);
      }
      throw e;
    }
  }

  private LDAPConnection connectByStartTls(LDAPURL address, LDAPConnectionOptions options)
      throws LDAPException {
    LDAPConnection connection = new LDAPConnection(options, address.getHost(), address.getPort());
    try {
      ResultCode result =
          connection
              .processExtendedOperation(new StartTLSExtendedRequest(access.tls()))
              .getResultCode();
      if (!result.equals(ResultCode.SUCCESS)) {
        throw new LDAPException(result, "StartTLS was refused");
      }
      return connection;
    } catch (LDAPException e) {
      connection.close();
      throw e;
    }
  }

  private void bindForSearches(LDAPConnection connection) throws LDAPException, SpiException {
    if (!bind(connection, config.bindDn(), access.bindPassword())) {
      throw failure("refuses bind-dn with the password in " + config.bindPasswordFile());
    }
  }

  private static boolean bind(LDAPConnection connection, String dn, String password)
      throws LDAPException {
    try {
      connection.bind(dn, password);
      return true;
    } catch (LDAPException e) {
      if (e.getResultCode().equals(ResultCode.INVALID_CREDENTIALS)) {
        return false;
      }
      throw e;
    }
  }

  /// Returns the name as the directory spells it: `ANN` finds `ann`, and RBAC must see one user.
  /// Further names of the entry are left out, as they may be somebody else's too.
  private Stream<String> spellings(SearchResultEntry entry, Login login) {
    return Stream.ofNullable(entry.getAttributeValues(config.userAttribute()))
        .flatMap(Arrays::stream)
        .filter(login.name()::equalsIgnoreCase);
  }

  private List<String> groups(LDAPConnection connection, String member) throws LDAPException {
    Filter filter = Filter.createEqualityFilter(config.memberAttribute(), member);
    return search(connection, config.groupBase(), filter, GROUP_NAME).stream()
        .map(group -> group.getAttributeValue(GROUP_NAME))
        .filter(Objects::nonNull)
        .map(name -> config.prefix() + name)
        .sorted()
        .toList();
  }

  private static List<SearchResultEntry> search(
      LDAPConnection connection, String base, Filter filter, String attribute)
      throws LDAPException {
    return connection.search(base, SearchScope.SUB, filter, attribute).getSearchEntries();
  }

  private static String dn(List<SearchResultEntry> entries) {
    return entries.getFirst().getDN();
  }

  private SpiException failure(String what) {
    return new SpiException(ErrorKind.UNAVAILABLE, "LDAP", config.url() + ": " + what);
  }
}
