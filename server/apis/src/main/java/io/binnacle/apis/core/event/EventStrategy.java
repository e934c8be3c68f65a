package io.binnacle.apis.core.event;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The strategy for Events: field selectors find the reporter and the involved object in the fields
/// of either API group.
record EventStrategy(KindTraits traits) implements Strategy {

  @Override
  public Optional<String> selectableField(ObjectValue object, String field) {
    return switch (field) {
      case "source" ->
          Optional.of(
              object
                  .text("source", "component")
                  .or(() -> object.text("deprecatedSource", "component"))
                  .filter(c -> !c.isEmpty())
                  .orElseGet(() -> reporter(object)));
      case "reportingComponent" -> Optional.of(reporter(object));
      default ->
          field.startsWith("involvedObject.")
              ? Optional.of(involvedObject(object, field.substring("involvedObject.".length())))
              : Optional.empty();
    };
  }

  private static String reporter(ObjectValue event) {
    return event.text("reportingComponent").or(() -> event.text("reportingController")).orElse("");
  }

  private static String involvedObject(ObjectValue event, String member) {
    return event
        .text("involvedObject", member)
        .or(() -> event.text("regarding", member))
        .orElse("");
  }
}
