package io.binnacle.cel.plugin;

import io.binnacle.cel.DeviceVariables;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.DeviceSelector;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// A selector of devices that a scheduler evaluates. Immutable and thread-safe.
public final class CompiledDeviceSelector implements DeviceSelector {
  private final Evaluator evaluator;

  /// @throws SpiException if the expression has errors
  public CompiledDeviceSelector(KubernetesVersion version, String expression) throws SpiException {
    evaluator =
        PluginExpressionCompiler.compile(DeviceVariables.environment(version), expression)
            .evaluator();
  }

  @Override
  public boolean selects(String driver, ObjectValue device) throws SpiException {
    Optional<CelValue> variable = Optional.of(DeviceValue.of(driver, device));
    CelValue result =
        evaluator
            .evaluate(_ -> variable, PluginExpression.LIMIT, Thread.currentThread()::isInterrupted)
            .value();
    return switch (result) {
      case CelBool flag -> flag == CelBool.TRUE;
      case CelError(String error) -> throw PluginExpressionCompiler.failure(error);
      default ->
          throw PluginExpressionCompiler.failure(
              "CEL result of type " + result.typeName() + " could not be converted to bool");
    };
  }
}
