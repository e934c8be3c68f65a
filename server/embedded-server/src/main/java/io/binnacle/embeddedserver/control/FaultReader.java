package io.binnacle.embeddedserver.control;

import io.binnacle.embedded.Fault;
import io.binnacle.embedded.Fault.Effect;
import io.binnacle.embedded.RequestMatch;
import java.time.Duration;

/// Reads a [Fault] from the body of a request.
final class FaultReader {
  private static final Duration MAX_DELAY = Duration.ofDays(1);

  private FaultReader() {}

  static Fault read(ControlRequest request) {
    JsonFields fields =
        request.fields("verb", "resource", "namespace", "name", "user", "times", "effect");
    return new Fault(
        new RequestMatch(
            fields.text("verb"),
            fields.text("resource"),
            fields.text("namespace", ""),
            fields.text("name", ""),
            fields.text("user", "")),
        effect(fields.object("effect", "type", "status", "seconds", "afterEvents")),
        fields.has("times") ? fields.integer("times", 1, Integer.MAX_VALUE) : Integer.MAX_VALUE);
  }

  private static Effect effect(JsonFields effect) {
    return switch (effect.text("type")) {
      case "Refuse" -> new Effect.Refuse(status(effect));
      case "FailAfterCommit" -> new Effect.FailAfterCommit(status(effect));
      case "Delay" -> new Effect.Delay(delay(effect));
      case "DelayEvents" -> new Effect.DelayEvents(delay(effect));
      case "DropWatch" -> new Effect.DropWatch(events(effect));
      case "ExpireWatch" -> new Effect.ExpireWatch(events(effect));
      default ->
          throw effect.invalid(
              "type",
              "must be Refuse, FailAfterCommit, Delay, DelayEvents, DropWatch or ExpireWatch");
    };
  }

  private static int status(JsonFields effect) {
    return effect.only("type", "status").integer("status", 400, 599);
  }

  private static Duration delay(JsonFields effect) {
    return effect.only("type", "seconds").seconds("seconds", MAX_DELAY);
  }

  private static int events(JsonFields effect) {
    return effect.only("type", "afterEvents").integer("afterEvents", 0, Integer.MAX_VALUE);
  }
}
