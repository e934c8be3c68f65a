package io.binnacle.benchmarks.sweep;

import java.util.Iterator;
import java.util.HashSet;
import java.util.Set;
import io.binnacle.benchmarks.load.Deadline;
import io.binnacle.benchmarks.load.Workers;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One run of a task on one control plane.
///
/// @param api an administrator's client with HTTP/2 and a static token
/// @param namespace exists and has a unique name, which also suits cluster-wide objects
/// @param size the amount of work
record Trial(
    MeasuredControlPlane target,
    Client api,
    Client http1,
    Credentials credentials,
    CalledServices services,
    String namespace,
    int size) {
  static final int CLIENTS = 4;
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(200);

  /// Returns the path of a core resource in the namespace.
  String core(String resource) {
    return "/api/v1/namespaces/" + namespace + "/" + resource;
  }

  String path(String apiVersion, String resource) {
    return "/apis/" + apiVersion + "/namespaces/" + namespace + "/" + resource;
  }

  /// Runs an action for each number below the size, from several clients.
  void each(IntConsumer action) throws InterruptedException {
    repeat(size, action);
  }

  void repeat(int times, IntConsumer action) throws InterruptedException {
    Workers.run(
        Thread.ofVirtual(),
        CLIENTS,
        client -> {
          for (int i = client; i < times; i += CLIENTS) {
            action.accept(i);
          }
        });
  }

  /// Creates an object for each number below the size, which replaces `#` in the template.
  void createEach(String path, String template) throws InterruptedException {
    each(i -> api.post(path, template.replace("#", Integer.toString(i))));
  }

  void await(String what, BooleanSupplier condition) throws InterruptedException {
    if (!Deadline.after(LIMIT).await(POLL, condition)) {
      throw new IllegalStateException("timed out waiting until " + what);
    }
  }

  /// Watches until this many objects have had the text. Polling would cost more than the task.
  void awaitObjects(String collection, int count, String text) {
    String watch =
        collection
            + (collection.contains("?") ? "&" : "?")
            + "watch=true&timeoutSeconds="
            + LIMIT.toSeconds();
    Set<String> found = new HashSet<>();
    Deadline deadline = Deadline.after(LIMIT);
    // kube-apiserver ends a watch that falls behind.
    while (!deadline.hasPassed()) {
      try (Stream<String> events = api.watch(watch)) {
        for (Iterator<String> each = events.iterator(); found.size() < count && each.hasNext(); ) {
          String event = each.next();
          if (event.contains(text)) {
            found.add(field(event.substring(event.indexOf("\"metadata\":")), "name"));
          }
        }
      }
      if (found.size() == count) {
        return;
      }
    }
    throw new IllegalStateException(
        found.size() + " of " + count + " in " + collection + " have " + text);
  }

  /// Returns the first string with this name in JSON.
  static String field(String json, String name) {
    Matcher value = Pattern.compile("\"" + name + "\": ?\"([^\"]*)").matcher(json);
    if (!value.find()) {
      throw new IllegalStateException("no " + name + " in " + json);
    }
    return value.group(1);
  }
}
