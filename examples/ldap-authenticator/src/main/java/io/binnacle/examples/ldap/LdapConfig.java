package io.binnacle.examples.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import io.binnacle.spi.Default;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// The section `plugins.ldap-authenticator` of the configuration file.
///
/// @param url `ldaps://HOST:PORT`, or `ldap://HOST:PORT` for StartTLS
/// @param caFile the authorities of the directory's certificate, as PEM; Java's if it is not set
/// @param bindDn the account that searches for users and groups
/// @param bindPasswordFile has the password of that account
/// @param userBase below which the users are
/// @param userAttribute has the name by which a user logs in
/// @param groupBase below which the groups are
/// @param memberAttribute has the distinguished names of a group's members
/// @param prefix is put before the names of users and groups, so that whoever can name a group in
///   the directory cannot name it `system:masters`
/// @param timeout for connecting, and for each answer of the directory
/// @param cacheTtl how long a login is remembered
public record LdapConfig(
    String url,
    Optional<Path> caFile,
    String bindDn,
    Path bindPasswordFile,
    String userBase,
    @Default("uid") String userAttribute,
    String groupBase,
    @Default("member") String memberAttribute,
    @Default("ldap:") String prefix,
    @Default("3s") Duration timeout,
    @Default("1m") Duration cacheTtl) {

  public LdapConfig {
    parse(url);
    requireDn("bind-dn", bindDn);
    requireDn("user-base", userBase);
    requireDn("group-base", groupBase);
    if (!prefix.endsWith(":") || prefix.startsWith("system:")) {
      throw new IllegalArgumentException("prefix must end with : and not begin with system:");
    }
    // The library counts milliseconds, and waits for ever when there are none.
    if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofMinutes(1)) > 0) {
      throw new IllegalArgumentException("timeout must be between 1ms and 1m");
    }
  }

  LDAPURL address() {
    return parse(url);
  }

  private static LDAPURL parse(String url) {
    String expected = "url must be ldaps://HOST:PORT or ldap://HOST:PORT";
    try {
      LDAPURL parsed = new LDAPURL(url);
      if (!parsed.hostProvided() || parsed.baseDNProvided() || parsed.getScheme().equals("ldapi")) {
        throw new IllegalArgumentException(expected);
      }
      return parsed;
    } catch (LDAPException e) {
      throw new IllegalArgumentException(expected, e);
    }
  }

  private static void requireDn(String key, String value) {
    if (value.isBlank() || !DN.isValidDN(value)) {
      throw new IllegalArgumentException(
          key + " must be a distinguished name such as ou=people,dc=example,dc=com");
    }
  }
}
