package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import java.util.List;
import java.util.Set;

/// Validates DNS settings and host aliases, as upstream's `validatePodDNSConfig` and
/// `ValidateHostAliases` do.
final class DnsRules {
  private static final int MAX_SERVERS = 3;
  private static final int MAX_SEARCHES = 32;
  private static final int MAX_SEARCH_CHARACTERS = 2048;

  private DnsRules() {}

  /// @param policyIsNone whether the DNS policy is `None`, which requires a name server here
  static void checkConfig(ValidatedField config, boolean policyIsNone) {
    ValidatedField servers = config.field("nameservers");
    if (policyIsNone && !config.isPresent()) {
      config.reportRequired("must provide `dnsConfig` when `dnsPolicy` is None");
      return;
    }
    if (policyIsNone && servers.size() == 0) {
      servers.reportRequired("must provide at least one DNS nameserver when `dnsPolicy` is None");
      return;
    }
    if (servers.size() > MAX_SERVERS) {
      servers.reportInvalid("must not have more than 3 nameservers");
    }
    for (ValidatedField server : servers.items()) {
      AddressRules.checkLegacyIp(server, Set.of());
    }
    checkSearches(config.field("searches"));
    for (ValidatedField option : config.field("options").items()) {
      if (option.field("name").isEmpty()) {
        option.reportRequired("must not be empty");
      }
    }
  }

  private static void checkSearches(ValidatedField searches) {
    if (searches.size() > MAX_SEARCHES) {
      searches.reportInvalid("must not have more than 32 search paths");
    }
    List<String> texts = searches.items().stream().map(ValidatedField::text).toList();
    if (String.join(" ", texts).length() > MAX_SEARCH_CHARACTERS) {
      searches.reportInvalid(
          "must not have more than 2048 characters (including spaces) in the search list");
    }
    for (ValidatedField search : searches.items()) {
      if (search.is(".")) {
        continue;
      }
      String domain = search.text().replaceFirst("\\.$", "");
      search.checkText(domain, Formats::underscoredSubdomain);
    }
  }

  static void checkHostAliases(ValidatedField aliases) {
    for (ValidatedField alias : aliases.items()) {
      AddressRules.checkLegacyIp(alias.field("ip"), Set.of());
      for (ValidatedField name : alias.field("hostnames").items()) {
        name.check(NameRules::dnsSubdomain);
      }
    }
  }
}
