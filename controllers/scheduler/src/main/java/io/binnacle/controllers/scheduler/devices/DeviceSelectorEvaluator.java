package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.DeviceSelector;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.Map;

/// Evaluates the CEL selectors of DeviceClasses and ResourceClaims. Not thread-safe.
final class DeviceSelectorEvaluator {
  private static final int MAX_COMPILED = 100;
  private static final String MISSING_KEY_HINT =
      ". consider using CEL optional chaining (.? followed by orValue()) or guarding the check with"
          + " has() for optional fields";

  private final Compiler compiler;
  private final KubernetesVersion version;

  /// By their expressions.
  private final Map<String, DeviceSelector> compiled = new LruMap<>(MAX_COMPILED);

  /// Compiles CEL expressions.
  @FunctionalInterface
  interface Compiler {
    DeviceSelector compile(String expression) throws SpiException;
  }

  DeviceSelectorEvaluator(Compiler compiler, KubernetesVersion version) {
    this.compiler = compiler;
    this.version = version;
  }

  /// Whether all `selectors` of an object select a device.
  ///
  /// @param owner names the object in errors, such as `class gpu`
  /// @throws SchedulingException if a selector cannot be compiled or evaluated
  boolean select(
      String owner, List<io.binnacle.views.resource.v1.DeviceSelector> selectors, Device device) {
    for (int i = 0; i < selectors.size(); i++) {
      if (!selects(owner + ": selector #" + i, selectors.get(i).cel().expression(), device)) {
        return false;
      }
    }
    return true;
  }

  /// @param name names the selector in errors
  private boolean selects(String name, String expression, Device device) {
    DeviceSelector selector;
    try {
      selector = compile(expression);
    } catch (SpiException e) {
      throw new SchedulingException(name + ": CEL compile error: " + e.getMessage(), e);
    }
    try {
      return selector.selects(device.pool().driver(), device.spec().json());
    } catch (SpiException e) {
      throw new SchedulingException(runtimeError(name, device, String.valueOf(e.getMessage())), e);
    }
  }

  private String runtimeError(String name, Device device, String cause) {
    return VersionChange.DRA_DEVICE_IN_CEL_ERRORS.isIn(version)
        ? "%s on device %s: CEL runtime error: %s%s"
            .formatted(
                name, device.id(), cause, cause.contains("no such key:") ? MISSING_KEY_HINT : "")
        : name + ": CEL runtime error: " + cause;
  }

  private DeviceSelector compile(String expression) throws SpiException {
    DeviceSelector selector = compiled.get(expression);
    if (selector == null) {
      selector = compiler.compile(expression);
      compiled.put(expression, selector);
    }
    return selector;
  }
}
