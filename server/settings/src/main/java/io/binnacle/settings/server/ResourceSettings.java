package io.binnacle.settings.server;

import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.options.ResourceOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/// Reads the options of single built-in resources from the configuration.
final class ResourceSettings {
  /// Far below the time at which the deadline of a store lease would overflow.
  private static final Duration MAX_EVENT_TTL = Duration.ofDays(3650);

  private ResourceSettings() {}

  static ResourceOptions of(Configuration configuration) throws ConfigurationException {
    String ports = configuration.text(Setting.SERVICE_NODE_PORT_RANGE);
    return new ResourceOptions(
        NodePortRange.parse(ports)
            .orElseThrow(
                () ->
                    new ConfigurationException(
                        configuration.sourceOf(Setting.SERVICE_NODE_PORT_RANGE),
                        "\"" + ports + "\" is not a range of ports such as 30000-32767")),
        eventTtl(configuration));
  }

  private static Duration eventTtl(Configuration configuration) throws ConfigurationException {
    Duration ttl = configuration.duration(Setting.EVENT_TTL);
    if (ttl.compareTo(MAX_EVENT_TTL) > 0) {
      throw new ConfigurationException(
          configuration.sourceOf(Setting.EVENT_TTL),
          "must be at most " + MAX_EVENT_TTL.toDays() + "d; use 0 to keep Events forever");
    }
    // kube-apiserver drops fractions of a second too.
    return ttl.truncatedTo(ChronoUnit.SECONDS);
  }
}
