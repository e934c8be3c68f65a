package io.binnacle.controllers.endpointslice;

import io.binnacle.spi.Default;
import io.binnacle.spi.SpiException;
import java.time.Duration;

/// The settings of the controller, named like the flags of kube-controller-manager.
///
/// @param maxEndpointsPerSlice the maximum number of endpoints in an EndpointSlice
/// @param endpointsliceUpdatesBatchPeriod how long to delay Pod changes in order to batch them
public record EndpointSliceSettings(
    @Default("100") int maxEndpointsPerSlice,
    @Default("0s") Duration endpointsliceUpdatesBatchPeriod) {
  /// The maximum that the API server accepts.
  private static final int MAX_CAPACITY = 1000;

  /// @throws SpiException when the controller cannot work with these settings
  void check() throws SpiException {
    if (maxEndpointsPerSlice < 1 || maxEndpointsPerSlice > MAX_CAPACITY) {
      throw SpiException.misconfigured(
          "max-endpoints-per-slice must be between 1 and "
              + MAX_CAPACITY
              + ", not "
              + maxEndpointsPerSlice);
    }
  }
}
