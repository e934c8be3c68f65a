package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import io.binnacle.testing.Polling;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/// Collects the watch events of one object. Used by one thread.
final class ObjectWatch implements AutoCloseable {
  private final Queue<JsonElement> received = new ConcurrentLinkedQueue<>();
  private final InputStream stream;
  private final Thread reader;

  /// The resource version that the events so far lead to; empty if there is no object.
  private String version;

  ObjectWatch(ApiClient client, String collection, String name) {
    String selected = collection + "?fieldSelector=metadata.name%3D" + name;
    AtomicReference<JsonElement> list = new AtomicReference<>();
    AtomicReference<InputStream> opened = new AtomicReference<>();
    // kube-apiserver rejects requests while it fills the watch cache of a CRD. A watch from an
    // earlier list would then end with 410.
    Polling.eventually(
        "the watch cache of " + collection,
        () -> {
          HttpResponse<InputStream> probe = client.stream(selected + "&watch=true");
          close(probe.body());
          return probe.statusCode() == 200;
        });
    Polling.eventually(
        "a watch of " + selected,
        () -> {
          ApiClient.Response listed = client.send(Step.of("GET", selected));
          if (!listed.isSuccess()) {
            return false;
          }
          String start = Json.text(listed.body(), "metadata", "resourceVersion");
          HttpResponse<InputStream> watch =
              client.stream(selected + "&watch=true&resourceVersion=" + start);
          list.set(listed.body());
          opened.set(watch.body());
          if (watch.statusCode() != 200) {
            close(watch.body());
          }
          return watch.statusCode() == 200;
        });
    version = Json.text(list.get(), "items", "0", "metadata", "resourceVersion");
    stream = opened.get();
    reader = Thread.startVirtualThread(this::read);
  }

  private void read() {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
      lines.lines().forEach(line -> received.add(Json.parse(line)));
    } catch (IOException | UncheckedIOException e) {
      received.add(Json.object("type", "BROKEN", "object", e.toString()));
    }
  }

  /// Returns the new events, once they have reached the state that was read back. An event that
  /// should not follow is returned by the next call, so it is noticed too.
  List<JsonElement> eventsUpTo(JsonElement stored) {
    String wanted = Json.text(stored, "metadata", "resourceVersion");
    List<JsonElement> events = new ArrayList<>();
    Polling.eventually(
        "the watch event for " + stored,
        () -> {
          boolean ended = !reader.isAlive();
          for (JsonElement event = received.poll(); event != null; event = received.poll()) {
            events.add(event);
            boolean deleted = Json.text(event, "type").equals("DELETED");
            version = deleted ? "" : Json.text(event, "object", "metadata", "resourceVersion");
          }
          return ended || version.equals(wanted);
        });
    return events;
  }

  @Override
  public void close() {
    close(stream);
  }

  private static void close(InputStream stream) {
    try {
      stream.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
