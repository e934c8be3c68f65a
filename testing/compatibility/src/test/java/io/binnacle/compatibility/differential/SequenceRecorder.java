package io.binnacle.compatibility.differential;

import static java.net.HttpURLConnection.HTTP_OK;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// Generates sequences while it plays them on kube-apiserver. Thread-safe.
record SequenceRecorder(ObservedServer reference, ExclusionBudget exclusions) {
  private static final int STEPS = 12;

  /// CRD changes count as steps, and matter only if requests follow them.
  private static final int CUSTOM_RESOURCE_STEPS = 24;

  /// @param versions the kind, followed by the other versions that serve the same objects
  Sequence builtIn(List<Kind> versions, long seed) {
    Kind kind = versions.getFirst();
    Dice dice = new Dice(seed * 31 + kind.name().hashCode());
    return record(
        kind.name(),
        seed,
        kind,
        STEPS,
        dice,
        (generator, _) -> generator.next(dice.percent(50) ? kind : dice.oneOf(versions)));
  }

  Sequence customResource(long seed) {
    Dice dice = new Dice(seed);
    RandomCrd crd = new RandomCrd(dice);
    return record(
        RandomCrd.NAME,
        seed,
        crd.kinds().getFirst(),
        CUSTOM_RESOURCE_STEPS,
        dice,
        (generator, session) -> {
          if (!crd.isDefined()) {
            return crd.definition();
          }
          if (session.exists() && dice.percent(25)) {
            crd.change();
            return crd.definition();
          }
          return generator.next(dice.oneOf(crd.kinds()));
        });
  }

  /// @param length the number of steps, without the repetition that follows each accepted write
  private Sequence record(
      String name,
      long seed,
      Kind kind,
      int length,
      Dice dice,
      BiFunction<StepGenerator, Session, Step> next) {
    Sequence.Target target =
        new Sequence.Target(kind.collection(), kind.stored() ? kind.objectName() : "");
    Sequence sequence =
        new Sequence(name + " " + seed, target, new ArrayList<>(), new ArrayList<>());
    return reference.withSession(
        target,
        session -> {
          StepGenerator generator =
              new StepGenerator(
                  dice, session, step -> exclusions.allows(name, step, session.stored()));
          int code = HTTP_OK;
          for (int i = 0; i < length && code != ApiClient.NO_RESPONSE; i++) {
            Step step = next.apply(generator, session);
            code = append(sequence, session, step);
            if (step.isWrite() && code / 100 == 2 && kind.stored()) {
              code =
                  generator
                      .repetition(step)
                      .map(again -> append(sequence, session, again))
                      .orElse(code);
            }
          }
          return sequence;
        });
  }

  /// Plays a step, adds it to a sequence, and returns its status code.
  private static int append(Sequence sequence, Session session, Step step) {
    JsonElement result = play(session, step);
    int code = Json.at(result, "code").getAsInt();
    // Some requests make kube-apiserver panic, which leaves nothing to compare with.
    if (code != ApiClient.NO_RESPONSE) {
      sequence.steps().add(step);
      sequence.expected().add(result);
    }
    return code;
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
      observed.add("reviews", Json.of(withoutRepeatedAttempts(Json.items(observed, "reviews"))));
    }
    return observed;
  }

  /// A reinvocation is no repetition, even if placeholders make it look like the first call.
  private static List<JsonElement> withoutRepeatedAttempts(List<JsonElement> reviews) {
    record Call(JsonElement review, boolean startsAttempt) {}
    return IntStream.range(0, reviews.size())
        .mapToObj(
            i ->
                new Call(
                    reviews.get(i),
                    i + 1 < reviews.size()
                        && Json.text(reviews.get(i + 1), "webhook").equals("mutating")))
        .distinct()
        .map(Call::review)
        .toList();
  }
}
