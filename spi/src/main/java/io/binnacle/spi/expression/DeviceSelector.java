package io.binnacle.spi.expression;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;

/// A compiled CEL selector of a DeviceClass or a ResourceClaim. Immutable and thread-safe.
///
/// ```java
/// DeviceSelector large =
///     context.deviceSelector(
///         "device.capacity['gpu.example.com'].memory.isGreaterThan(quantity('40Gi'))");
/// boolean fits = large.selects("gpu.example.com", device);
/// ```
@FunctionalInterface
public interface DeviceSelector {

  /// Evaluates the selector, within kube-scheduler's limit of cost (1,000,000).
  ///
  /// @param driver `spec.driver` of a ResourceSlice
  /// @param device an item of its `spec.devices`
  /// @throws SpiException with kind [io.binnacle.spi.ErrorKind#CALLER] when the evaluation fails;
  ///   the message is CEL's, such as `no such key: memory`
  boolean selects(String driver, ObjectValue device) throws SpiException;
}
