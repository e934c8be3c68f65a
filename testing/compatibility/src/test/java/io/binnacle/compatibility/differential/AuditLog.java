package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.binnacle.testing.Polling;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Follows a server's audit log. Thread-safe.
final class AuditLog implements AutoCloseable {
  /// Events of requests with other IDs are not kept.
  static final String ID_PREFIX = "step-";

  private final InputStream file;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Map<String, List<JsonElement>> events = new HashMap<>();

  /// Starts at the end of the file.
  AuditLog(Path path) throws IOException {
    file = Files.newInputStream(path);
    file.skipNBytes(Files.size(path));
  }

  /// Waits for the last event of a request, and returns all of them.
  List<JsonElement> eventsOf(String id) {
    List<JsonElement> found = new ArrayList<>();
    Polling.eventually(
        "the audit event of " + id,
        () -> {
          found.addAll(take(id));
          return !found.isEmpty()
              && List.of("ResponseComplete", "Panic").contains(Json.text(found.getLast(), "stage"));
        });
    return found;
  }

  private synchronized List<JsonElement> take(String id) {
    try {
      for (byte next : file.readAllBytes()) {
        line.write(next);
        if (next == '\n') {
          add(line.toString(StandardCharsets.UTF_8));
          line.reset();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<JsonElement> taken = events.remove(id);
    return taken == null ? List.of() : taken;
  }

  private void add(String text) {
    if (!text.contains("\"auditID\":\"" + ID_PREFIX)) {
      return;
    }
    JsonObject event = Json.parse(text).getAsJsonObject();
    // Only slow requests have these.
    if (event.get("annotations") instanceof JsonObject annotations) {
      annotations.keySet().removeIf(name -> name.startsWith("apiserver.latency.k8s.io/"));
    }
    events
        .computeIfAbsent(event.remove("auditID").getAsString(), _ -> new ArrayList<>())
        .add(event);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
