package io.binnacle.benchmarks.load;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures the time from the event of a new ReplicaSet to that of its first pod, as a client with
/// two watches sees both.
final class ReactionTimes {
  private static final Pattern NAME = Pattern.compile("\"name\":\"(reaction-\\d+)\"");

  private final Map<String, Long> replicaSetTimes = new ConcurrentHashMap<>();
  private final Map<String, Long> podTimes = new ConcurrentHashMap<>();

  /// Begins both watches.
  ReactionTimes(ApiClient client, String replicaSets, String pods) {
    var _ = client.watch(replicaSets + "?watch=true", () -> {}, new EventTimes(replicaSetTimes));
    var _ = client.watch(pods + "?watch=true", () -> {}, new EventTimes(podTimes));
  }

  /// Returns how many ReplicaSets have a pod.
  int count() {
    return podTimes.size();
  }

  /// Returns the times in milliseconds, ascending.
  List<Double> millis() {
    return podTimes.entrySet().stream()
        .flatMap(
            entry ->
                Optional.ofNullable(replicaSetTimes.get(entry.getKey())).stream()
                    .map(before -> (entry.getValue() - before) / 1e6))
        .sorted()
        .toList();
  }

  /// Records when the first event with each name arrives. The name is that of the ReplicaSet
  /// itself, or of the owner of a pod.
  private static final class EventTimes implements Consumer<ByteBuffer> {
    private final Map<String, Long> times;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    EventTimes(Map<String, Long> times) {
      this.times = times;
    }

    @Override
    public void accept(ByteBuffer buffer) {
      long now = System.nanoTime();
      while (buffer.hasRemaining()) {
        byte next = buffer.get();
        if (next != '\n') {
          line.write(next);
          continue;
        }
        Matcher name = NAME.matcher(line.toString(StandardCharsets.UTF_8));
        if (name.find()) {
          times.putIfAbsent(name.group(1), now);
        }
        line.reset();
      }
    }
  }
}
