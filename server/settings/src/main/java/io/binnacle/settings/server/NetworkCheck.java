package io.binnacle.settings.server;

import io.binnacle.apimachinery.address.HostName;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.AdvertisedAddress;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds what a member needs of the network and may lack only because the machine is still booting.
public final class NetworkCheck {
  private NetworkCheck() {}

  /// Returns what the server must wait for.
  ///
  /// @param hasRun whether the server has data, so that its settings have worked before
  public static Optional<String> missing(Configuration configuration, boolean hasRun) {
    boolean isListed = configuration.isSet(Setting.SERVERS);
    if (isListed && !configuration.isSet(Setting.NAME)) {
      return Optional.of(
              "this machine to have the name or the address of an item of --servers; otherwise set --name")
          .filter(_ -> hasRun || isOffline());
    }
    if (hasRun) {
      try {
        BindAddressCheck.run(configuration);
      } catch (StartException e) {
        return Optional.of("its bind address (" + e.getMessage() + ")");
      }
    }
    boolean hasRealNodes = configuration.isTrue(Setting.REAL_NODES);
    if (!isListed && !hasRealNodes) {
      return Optional.empty();
    }
    AdvertisedAddress advertised = ServerSettings.advertisedAddress(configuration);
    Optional<IpAddress> address = advertised.resolve();
    if (address.isEmpty()) {
      return Optional.of("DNS to resolve its advertised name \"" + advertised.host() + "\"");
    }
    boolean isLiteral =
        configuration.isSet(Setting.ADVERTISE_ADDRESS) && HostName.isNumeric(advertised.host());
    IpFamily family = ServerSettings.primaryFamily(configuration);
    return Optional.of("this machine to have an " + family + " address other than loopback")
        .filter(_ -> hasRealNodes && advertised.allInterfaces().isPresent() && !isLiteral)
        .filter(
            _ -> address.get().isLoopback() && AdvertisedAddress.defaultAddress(family).isEmpty());
  }

  private static boolean isOffline() {
    return Stream.of(IpFamily.values())
        .allMatch(family -> AdvertisedAddress.defaultAddress(family).isEmpty());
  }
}
