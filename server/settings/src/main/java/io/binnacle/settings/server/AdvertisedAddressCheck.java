package io.binnacle.settings.server;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.server.options.AdvertisedAddress;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.Optional;
import java.util.function.Function;

/// Checks that pods can reach the Service `kubernetes` at the address that the server advertises.
///
/// kube-apiserver fails at startup if they cannot. Many Binnacle servers have no real pods, so
/// without `--real-nodes` most problems are only warnings.
final class AdvertisedAddressCheck {
  private static final String UNREACHABLE = ", so pods cannot reach the Service \"kubernetes\"; ";

  private final Configuration configuration;
  private final Function<String, Optional<IpAddress>> resolver;

  /// @param resolver returns the IP address of a name or an address
  AdvertisedAddressCheck(
      Configuration configuration, Function<String, Optional<IpAddress>> resolver) {
    this.configuration = configuration;
    this.resolver = resolver;
  }

  /// @return a warning, if the server can start despite a problem
  static Optional<String> run(Configuration configuration) throws ConfigurationException {
    if (configuration.isTrue(Setting.STORE_ONLY)) {
      return Optional.empty();
    }
    AdvertisedAddress advertised = ServerSettings.advertisedAddress(configuration);
    return new AdvertisedAddressCheck(
            configuration,
            host ->
                (host.equals(advertised.host()) ? advertised : new AdvertisedAddress(host))
                    .resolve())
        .check(advertised.host());
  }

  Optional<String> check(String host) throws ConfigurationException {
    Optional<IpAddress> resolved = resolver.apply(host);
    if (resolved.isEmpty()) {
      return problem(
          "cannot resolve \"" + host + "\"" + UNREACHABLE + "specify an IP address of this machine",
          hasRealNodes());
    }
    IpAddress address = resolved.get();
    if (address.isLoopback()) {
      return checkLoopback(host, address);
    }
    IpFamily primary = ServerSettings.primaryFamily(configuration);
    if (IpFamily.of(address) == primary) {
      return Optional.empty();
    }
    // API clients can use either family. So the mismatch is an error only if the configuration has
    // no other sign of such a network.
    boolean isDualStack = configuration.list(Setting.SERVICE_CLUSTER_IP_RANGE).size() > 1;
    return problem(
        ("%s is an %s address, but the first range of --service-cluster-ip-range is %s%s"
                + "advertise an %3$s address, or put an %2$s range first in a new cluster")
            .formatted(address, IpFamily.of(address), primary, UNREACHABLE),
        hasRealNodes() || (!isDualStack && configuration.isSet(Setting.ADVERTISE_ADDRESS)));
  }

  private Optional<String> checkLoopback(String host, IpAddress address)
      throws ConfigurationException {
    String bindAddress = configuration.text(Setting.BIND_ADDRESS);
    if (resolver.apply(bindAddress).filter(IpAddress::isLoopback).isPresent()) {
      return hasRealNodes()
          ? Optional.of(
              configuration.sourceOf(Setting.BIND_ADDRESS)
                  + ": the server listens only on loopback, so other machines cannot join")
          : Optional.empty();
    }
    if (!configuration.isSet(Setting.ADVERTISE_ADDRESS)) {
      return problem(
          "this machine has no "
              + ServerSettings.primaryFamily(configuration)
              + " address other than loopback"
              + UNREACHABLE
              + "connect the machine to a network, or set --advertise-address",
          hasRealNodes());
    }
    String subject = host.equals(address.toString()) ? host : host + " (" + address + ")";
    return problem(
        subject + " is a loopback address" + UNREACHABLE + "specify an address that they can reach",
        hasRealNodes());
  }

  private boolean hasRealNodes() {
    return configuration.isTrue(Setting.REAL_NODES);
  }

  private Optional<String> problem(String why, boolean isError) throws ConfigurationException {
    String source =
        configuration.sourceOf(
            configuration.isSet(Setting.ADVERTISE_ADDRESS)
                ? Setting.ADVERTISE_ADDRESS
                : Setting.BIND_ADDRESS);
    if (isError) {
      throw new ConfigurationException(source, why);
    }
    return Optional.of(source + ": " + why);
  }
}
