package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/// Generates sequences while it plays them on kube-apiserver. Thread-safe.
record SequenceRecorder(ObservedServer reference) {
  private static final int STEPS = 12;

  /// CRD changes count as steps, and matter only if requests follow them.
  private static final int CUSTOM_RESOURCE_STEPS = 24;

  /// @param versions the kind, followed by the other versions that serve the same objects
  Sequence builtIn(List<Kind> versions, long seed) {
    Kind kind = versions.getFirst();
    Dice dice = new Dice(seed * 31 + kind.name().hashCode());
    return record(
        kind.name() + " " + seed,
        kind,
        STEPS,
        session -> {
          StepGenerator generator = new StepGenerator(dice, session);
          return _ -> generator.next(dice.percent(50) ? kind : dice.oneOf(versions));
        });
  }

  Sequence customResource(long seed) {
    Dice dice = new Dice(seed);
    RandomCrd crd = new RandomCrd(dice);
    return record(
        RandomCrd.NAME + " " + seed,
        crd.kinds().getFirst(),
        CUSTOM_RESOURCE_STEPS,
        session -> {
          StepGenerator generator = new StepGenerator(dice, session);
          return number -> {
            if (number == 0) {
              return crd.definition();
            }
            if (session.exists() && dice.percent(25)) {
              crd.change();
              return crd.definition();
            }
            return generator.next(dice.oneOf(crd.kinds()));
          };
        });
  }

  private Sequence record(
      String name, Kind kind, int length, Function<Session, IntFunction<Step>> generator) {
    Sequence.Target target =
        new Sequence.Target(kind.collection(), kind.stored() ? kind.objectName() : "");
    return reference.withSession(
        target,
        session -> {
          IntFunction<Step> next = generator.apply(session);
          List<Step> steps = new ArrayList<>();
          List<JsonElement> observed = new ArrayList<>();
          while (steps.size() < length) {
            Step step = next.apply(steps.size());
            JsonElement result = play(session, step);
            if (Json.at(result, "code").getAsInt() == ApiClient.NO_RESPONSE) {
              // Some requests make kube-apiserver panic, which leaves nothing to compare with.
              break;
            }
            steps.add(step);
            observed.add(result);
          }
          return new Sequence(name, target, steps, observed);
        });
  }

  /// Returns a new recording of other steps on the same kind of object.
  Sequence again(Sequence sequence, List<Step> steps) {
    List<JsonElement> observed =
        reference.withSession(
            sequence.target(), session -> steps.stream().map(step -> play(session, step)).toList());
    return new Sequence(sequence.name(), sequence.target(), steps, observed);
  }

  /// kube-apiserver starts a write from its watch cache, and repeats admission if the store has
  /// something else. Binnacle has no reason to send the same review twice.
  private static JsonElement play(Session session, Step step) {
    JsonObject observed = session.play(step);
    if (observed.has("reviews")) {
      observed.add(
          "reviews", Json.of(Json.items(observed, "reviews").stream().distinct().toList()));
    }
    return observed;
  }
}
