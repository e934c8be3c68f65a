package io.binnacle.admission.imagepolicy;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The webhook's answers to the latest questions. Thread-safe.
final class ReviewCache {
  private static final int SIZE = 1024;

  private final Clock clock;

  /// The answers by the questions.
  private final Map<ObjectValue, Answer> answers = new LruMap<>(SIZE);

  private record Answer(ObjectValue status, Instant end) {}

  ReviewCache(Clock clock) {
    this.clock = clock;
  }

  /// @param spec the `spec` of an ImageReview
  /// @return its `status`
  synchronized Optional<ObjectValue> find(ObjectValue spec) {
    return Optional.ofNullable(answers.get(spec))
        .filter(answer -> clock.instant().isBefore(answer.end()))
        .map(Answer::status);
  }

  synchronized void put(ObjectValue spec, ObjectValue status, Duration ttl) {
    answers.put(spec, new Answer(status, clock.instant().plus(ttl)));
  }
}
