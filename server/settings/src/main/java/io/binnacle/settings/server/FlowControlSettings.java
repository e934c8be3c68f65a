package io.binnacle.settings.server;

import io.binnacle.options.FlowControlOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;

/// Reads the limits on requests from the configuration.
final class FlowControlSettings {
  private FlowControlSettings() {}

  /// @throws SpiException when there would be no seats to divide
  static FlowControlOptions of(Configuration configuration) throws SpiException {
    FlowControlOptions options =
        new FlowControlOptions(
            configuration.isTrue(Setting.ENABLE_PRIORITY_AND_FAIRNESS),
            configuration.number(Setting.MAX_REQUESTS_INFLIGHT),
            configuration.number(Setting.MAX_MUTATING_REQUESTS_INFLIGHT));
    if (options.isFair() && options.reading() == 0 && options.writing() == 0) {
      throw SpiException.misconfigured(
          Setting.MAX_REQUESTS_INFLIGHT.flag()
              + " and "
              + Setting.MAX_MUTATING_REQUESTS_INFLIGHT.flag()
              + " must not both be 0 with "
              + Setting.ENABLE_PRIORITY_AND_FAIRNESS.flag());
    }
    return options;
  }
}
