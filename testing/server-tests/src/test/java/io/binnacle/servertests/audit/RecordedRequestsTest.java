package io.binnacle.servertests.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends recorded requests and compares the audit log with that of kube-apiserver. See the README
/// beside the recorded file.
@Tag(Suite.SOAK)
class RecordedRequestsTest {
  /// One of every sort is among the first.
  private static final int REQUESTS = TestRun.current().count(90, Integer.MAX_VALUE);

  private static final Duration LOGGED_WITHIN = Duration.ofSeconds(30);
  private static final String ID = "request-";

  /// The fields that differ from server to server, as `record.py` has them.
  private static final Set<String> HIDDEN =
      Set.of(
          "uid",
          "resourceVersion",
          "creationTimestamp",
          "requestReceivedTimestamp",
          "stageTimestamp",
          "managedFields",
          "clusterIP",
          "clusterIPs",
          "nodePort",
          "auditID",
          "continue",
          "deletionTimestamp");

  private static final Pattern VOLATILE =
      Pattern.compile(
          "[0-9a-f]{8}-[0-9a-f-]{27}|\\b(127\\.0\\.0\\.1|192\\.0\\.2\\.\\d+):\\d+"
              + "|(?<=\\bgenerated-)[a-z0-9]{5}\\b|^\\d+[smh]$|\\b10\\.96\\.\\d+\\.\\d+\\b");

  /// @param events the events of kube-apiserver
  private record Recorded(String method, String path, ObjectValue request, List<Value> events) {
    static Recorded of(String line) {
      ObjectValue request = JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8));
      String[] words = request.text("do").orElseThrow().split(" ", 2);
      return new Recorded(words[0], words[1], request, request.items("events"));
    }

    String[] headers(int number) {
      List<String> headers = new ArrayList<>(List.of("Audit-ID", ID + number));
      ObjectValue recorded = request.object("headers").orElseThrow();
      for (String name : recorded.names()) {
        headers.addAll(List.of(name, recorded.text(name).orElseThrow()));
      }
      return headers.toArray(String[]::new);
    }
  }

  @Test
  void eventsAreThoseOfKubeApiserver(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("audit.log");
    Path policy = folder.resolve("policy.yaml");
    try (InputStream in = resource("policy.yaml")) {
      Files.copy(in, policy);
    }
    List<Recorded> requests = recorded();
    try (AuditedServer server =
        new AuditedServer(
            folder, "--audit-policy-file", policy.toString(), "--audit-log-path", log.toString())) {
      for (int i = 0; i < requests.size(); i++) {
        Recorded each = requests.get(i);
        server.send(
            each.method(), each.path(), each.request().text("body").orElse(""), each.headers(i));
      }
      int expected = requests.stream().mapToInt(each -> each.events().size()).sum();
      Map<Integer, List<Value>> events = awaitEvents(log, expected);
      for (int i = 0; i < requests.size(); i++) {
        Recorded each = requests.get(i);
        assertThat(events.getOrDefault(i, List.of()))
            .as("request %s: %s %s", i, each.method(), each.path())
            .isEqualTo(each.events());
      }
    }
  }

  private static InputStream resource(String name) throws IOException {
    InputStream found = RecordedRequestsTest.class.getResourceAsStream(name);
    if (found == null) {
      throw new IOException("no resource " + name);
    }
    return found;
  }

  private static List<Recorded> recorded() throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new GZIPInputStream(resource("requests.jsonl.gz")), StandardCharsets.UTF_8))) {
      return lines.lines().limit(REQUESTS).map(Recorded::of).toList();
    }
  }

  /// Waits for the events of all requests: the last ones are written after the responses.
  private static Map<Integer, List<Value>> awaitEvents(Path log, int expected) throws Exception {
    long deadline = System.nanoTime() + LOGGED_WITHIN.toNanos();
    while (true) {
      Map<Integer, List<Value>> events = events(log);
      int found = events.values().stream().mapToInt(List::size).sum();
      if (found >= expected || System.nanoTime() > deadline) {
        return events;
      }
      Thread.sleep(20);
    }
  }

  private static Map<Integer, List<Value>> events(Path log) throws IOException {
    Map<Integer, List<Value>> events = new HashMap<>();
    // The last line may be half written.
    String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      ObjectValue event = JsonReader.readStored(line.getBytes(StandardCharsets.UTF_8));
      String id = event.text("auditID").orElseThrow();
      if (id.startsWith(ID)) {
        events
            .computeIfAbsent(Integer.parseInt(id.substring(ID.length())), _ -> new ArrayList<>())
            .add(normal("", withoutLatencies(event)));
      }
    }
    return events;
  }

  /// Slow requests have annotations with their time, which may be their only ones.
  private static ObjectValue withoutLatencies(ObjectValue event) {
    ObjectValue all = event.object("annotations").orElse(ObjectValue.empty());
    ObjectValue others = all;
    for (String name : all.names()) {
      if (name.startsWith("apiserver.latency.k8s.io/")) {
        others = others.without(name);
      }
    }
    if (others.size() == all.size()) {
      return event;
    }
    return others.isEmpty() ? event.without("annotations") : event.with("annotations", others);
  }

  /// Replaces what differs from server to server.
  private static Value normal(String name, Value value) {
    if (HIDDEN.contains(name) && value != NullValue.NULL) {
      return Value.of("*");
    }
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder members = ObjectValue.builder();
        for (int i = 0; i < object.size(); i++) {
          members.put(object.nameAt(i), normal(object.nameAt(i), object.valueAt(i)));
        }
        yield members.build();
      }
      case ListValue list ->
          new ListValue(list.items().stream().map(item -> normal("", item)).toList());
      case TextValue text -> Value.of(VOLATILE.matcher(text.text()).replaceAll("*"));
      default -> value;
    };
  }
}
