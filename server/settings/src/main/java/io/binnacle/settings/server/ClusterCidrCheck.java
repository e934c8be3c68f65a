package io.binnacle.settings.server;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Checks that the pod ranges fit the Service ranges.
final class ClusterCidrCheck {
  private ClusterCidrCheck() {}

  static void run(Configuration configuration) throws ConfigurationException {
    String source = configuration.sourceOf(Setting.CLUSTER_CIDR);
    String serviceSource = configuration.sourceOf(Setting.SERVICE_CLUSTER_IP_RANGE);
    List<Cidr> pods = ranges(configuration, Setting.CLUSTER_CIDR);
    List<Cidr> services = ranges(configuration, Setting.SERVICE_CLUSTER_IP_RANGE);
    if (!families(pods).equals(families(services))) {
      throw new ConfigurationException(
          source,
          "has the IP families %s, but %s has %s; specify the same families in the same order"
              .formatted(families(pods), serviceSource, families(services)));
    }
    for (int i = 0; i < pods.size(); i++) {
      if (pods.get(i).contains(services.get(i)) || services.get(i).contains(pods.get(i))) {
        throw new ConfigurationException(
            source,
            "%s overlaps the Service range %s; change it or %s"
                .formatted(pods.get(i), services.get(i), serviceSource));
      }
    }
  }

  private static List<Cidr> ranges(Configuration configuration, Setting<?> setting)
      throws ConfigurationException {
    List<Cidr> ranges = new ArrayList<>();
    for (String text : configuration.text(setting).split(",", -1)) {
      Optional<Cidr> range = Cidr.parse(text).filter(ClusterCidrCheck::isNetwork);
      if (range.isEmpty()) {
        throw configuration.error(
            setting, "\"" + text + "\" is not a network in CIDR notation, such as 10.244.0.0/16");
      }
      ranges.add(range.get());
    }
    return ranges;
  }

  private static boolean isNetwork(Cidr range) {
    return !range.hasHostBits()
        && !range.hasLeadingZeros()
        && range.address().form() == IpAddress.Form.PLAIN;
  }

  private static String families(List<Cidr> ranges) {
    return ranges.stream()
        .map(range -> range.address().isIpv4() ? "IPv4" : "IPv6")
        .collect(Collectors.joining(","));
  }
}
