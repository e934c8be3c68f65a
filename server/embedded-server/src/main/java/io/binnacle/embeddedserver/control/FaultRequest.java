package io.binnacle.embeddedserver.control;

import static io.binnacle.embeddedserver.control.RequestBodies.integer;
import static io.binnacle.embeddedserver.control.RequestBodies.required;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.embedded.Fault;
import io.binnacle.embedded.Fault.Effect;
import io.binnacle.embedded.RequestMatch;
import io.binnacle.json.Json;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The body of a request that injects a [Fault].
record FaultRequest(
    Optional<String> verb,
    Optional<String> resource,
    String namespace,
    String name,
    String user,
    Optional<Value> times,
    Optional<EffectFields> effect) {
  private static final Duration MAX_DELAY = Duration.ofDays(1);

  Fault toFault() {
    return new Fault(
        new RequestMatch(
            required("verb", verb), required("resource", resource), namespace, name, user),
        required("effect", effect).toEffect(),
        times.isPresent() ? integer("times", times, 1, Integer.MAX_VALUE) : Integer.MAX_VALUE);
  }

  /// Each type has one of the other fields.
  record EffectFields(
      Optional<String> type,
      Optional<Value> status,
      Optional<Value> seconds,
      Optional<Value> afterEvents) {
    Effect toEffect() {
      return switch (required("effect.type", type)) {
        case "Refuse" -> new Effect.Refuse(code());
        case "FailAfterCommit" -> new Effect.FailAfterCommit(code());
        case "Delay" -> new Effect.Delay(delay());
        case "DelayEvents" -> new Effect.DelayEvents(delay());
        case "DropWatch" -> new Effect.DropWatch(events());
        case "ExpireWatch" -> new Effect.ExpireWatch(events());
        default ->
            throw ControlErrors.badRequest(
                "effect.type: must be Refuse, FailAfterCommit, Delay, DelayEvents, DropWatch or"
                    + " ExpireWatch");
      };
    }

    private int code() {
      allowOnly("status");
      return integer("effect.status", status, 400, 599);
    }

    private Duration delay() {
      allowOnly("seconds");
      return RequestBodies.seconds("effect.seconds", seconds, MAX_DELAY);
    }

    private int events() {
      allowOnly("afterEvents");
      return integer("effect.afterEvents", afterEvents, 0, Integer.MAX_VALUE);
    }

    private void allowOnly(String field) {
      List<String> known = List.of("type", field);
      for (String given : Json.tree(this).names()) {
        if (!known.contains(given)) {
          throw ControlErrors.badRequest(
              "effect." + given + ": unknown field" + Suggestion.of(given, known));
        }
      }
    }
  }
}
