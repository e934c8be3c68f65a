package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Chooses the strategy for updates through each subresource. Pure.
final class UpdateStrategies {
  private UpdateStrategies() {}

  /// The strategy for updates through a subresource; empty for one that cannot be updated.
  static Optional<UpdateStrategy> of(Strategy strategy, String subresource) {
    return switch (subresource) {
      case "", "scale" -> Optional.of(new Main(strategy));
      case "status" -> Optional.of(new Status(strategy));
      default -> strategy.updateThrough(subresource);
    };
  }

  /// Updates of the object itself or of its Scale.
  private record Main(Strategy strategy) implements UpdateStrategy {
    @Override
    public ObjectValue prepare(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.prepareForUpdate(object, old, context);
    }

    @Override
    public List<FieldError> validate(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.validateUpdate(object, old, context);
    }

    @Override
    public boolean usesMainStrategy() {
      return true;
    }
  }

  /// Updates of `/status`.
  private record Status(Strategy strategy) implements UpdateStrategy {
    @Override
    public ObjectValue prepare(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.prepareForStatus(object, old, context);
    }

    @Override
    public List<FieldError> validate(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.validateStatus(object, old, context);
    }
  }
}
