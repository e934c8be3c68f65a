package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.DeviceSelector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Evaluates the CEL selectors of DeviceClasses and ResourceClaims. Not thread-safe.
final class DeviceSelectorEvaluator {
  private static final int MAX_COMPILED = 100;

  private final Compiler compiler;

  /// By their expressions; the one that was used longest ago comes first.
  private final SequencedMap<String, DeviceSelector> compiled = new LinkedHashMap<>();

  /// Compiles CEL expressions.
  @FunctionalInterface
  interface Compiler {
    DeviceSelector compile(String expression) throws SpiException;
  }

  DeviceSelectorEvaluator(Compiler compiler) {
    this.compiler = compiler;
  }

  /// Whether all `selectors` of an object select a device.
  ///
  /// @param owner names the object in errors, such as `class gpu`
  /// @throws SchedulingException if a selector cannot be compiled or evaluated
  boolean select(
      String owner, List<io.binnacle.views.resource.v1.DeviceSelector> selectors, Device device) {
    for (int i = 0; i < selectors.size(); i++) {
      String stage = "compile";
      try {
        DeviceSelector selector = compile(selectors.get(i).cel().expression());
        stage = "runtime";
        if (!selector.selects(device.pool().driver(), device.spec().json())) {
          return false;
        }
      } catch (SpiException e) {
        throw new SchedulingException(
            "%s: selector #%d: CEL %s error: %s".formatted(owner, i, stage, e.getMessage()), e);
      }
    }
    return true;
  }

  private DeviceSelector compile(String expression) throws SpiException {
    DeviceSelector known = compiled.get(expression);
    DeviceSelector selector = known == null ? compiler.compile(expression) : known;
    compiled.putLast(expression, selector);
    if (compiled.size() > MAX_COMPILED) {
      compiled.pollFirstEntry();
    }
    return selector;
  }
}
