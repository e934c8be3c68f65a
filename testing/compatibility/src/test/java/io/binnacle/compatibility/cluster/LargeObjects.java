package io.binnacle.compatibility.cluster;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.compatibility.cluster.ServerClient.Shown;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/// A client that writes ConfigMaps whose contents it can check, and reads them from every server
/// after the store has moved them to its files.
///
/// It fills a file of the Raft log about once a minute, and requests a snapshot from each server
/// about as often. So values are read from both, and a server that joins receives a snapshot.
///
/// Only the client's thread uses the state until [#end] returns.
final class LargeObjects {
  /// In a namespace that the watches do not see.
  private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps";

  private static final String LABEL = "self-checking";

  /// So many that an object often stays unchanged until its log file is closed.
  private static final int OBJECTS = 300;

  private static final int MAX_RANDOM_BYTES = 48_000;
  private static final Duration PAUSE = Duration.ofMillis(150);
  private static final int STEPS_PER_SNAPSHOT = 400;

  /// Early, so that a run of a few seconds also reads from snapshots.
  private static final int FIRST_SNAPSHOT_STEP = 5;

  /// Part of the message with which a server exits if it cannot read a value.
  private static final String UNREADABLE_VALUE = "restart the server, which repairs the damage";

  private record Write(long revision, int number) {}

  private final List<Server> servers;
  private final boolean takesSnapshots;
  private final Violations violations;
  private final Random random;
  private final Thread thread = Thread.ofPlatform().name("large-objects").unstarted(this::work);

  /// By name, the last acknowledged write.
  private final Map<String, Write> acknowledged = new HashMap<>();

  private int checked;
  private volatile boolean over;

  LargeObjects(Cluster cluster, Violations violations, long seed) {
    this.servers = cluster.servers();
    // Defragmenting an external database would block it, which is a fault of its own.
    this.takesSnapshots = cluster.database().isEmpty();
    this.violations = violations;
    this.random = new Random(seed);
  }

  void start() {
    thread.setUncaughtExceptionHandler((_, e) -> violations.add("large objects: " + e));
    thread.start();
  }

  /// Returns when the client has ended.
  void end() throws InterruptedException {
    over = true;
    thread.join();
  }

  /// Returns how many objects were read and compared.
  int checked() {
    return checked;
  }

  static Answer list(Server server) {
    return server.client().send("GET", MAPS + "?labelSelector=" + LABEL, "");
  }

  /// Checks that a server has each acknowledged write or a later one, and never failed to read a
  /// value. The next fault could have hidden such an exit by restarting the server.
  ///
  /// @param list the server's response to [#list] after [#end]
  void judge(Server server, Answer list) throws IOException {
    server.linesEverLogged(UNREADABLE_VALUE).forEach(violations::add);
    if (!list.ok()) {
      violations.add(server.name() + " cannot list the large objects: " + list);
      return;
    }

    Map<String, Long> revisions = new HashMap<>();
    List<String> parts = List.of(list.body().split("\"metadata\":", -1));
    // The first metadata is that of the list.
    for (String item : parts.subList(2, parts.size())) {
      Shown object = Shown.of(item);
      check(server, object);
      revisions.put(object.name(), object.revision());
    }
    acknowledged.forEach(
        (name, write) -> {
          if (revisions.getOrDefault(name, 0L) < write.revision()) {
            violations.add(server.name() + " has lost " + write + " of " + name);
          }
        });
  }

  private void work() {
    for (int step = 0; !over; step++) {
      write(anyServer(), name(step < OBJECTS ? step : random.nextInt(OBJECTS)), step);
      read(anyServer(), name(random.nextInt(Math.min(step + 1, OBJECTS))));
      for (Server server : servers) {
        boolean isDue = step == FIRST_SNAPSHOT_STEP || random.nextInt(STEPS_PER_SNAPSHOT) == 0;
        if (takesSnapshots && isDue) {
          server.client().send("POST", "/binnacle/defragment", "");
        }
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void write(Server server, String name, int number) {
    String body =
        """
      {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","labels":{"%s":""}},
      "data":{"value":"%s"}}
      """
            .formatted(name, LABEL, value(name, number));
    Answer answer = server.client().send("PUT", MAPS + "/" + name, body);
    if (answer.status() == 404) {
      answer = server.client().send("POST", MAPS, body);
    }
    if (answer.ok()) {
      acknowledged.put(name, new Write(answer.revision(), number));
    }
  }

  private void read(Server server, String name) {
    Answer answer = server.client().send("GET", MAPS + "/" + name, "");
    if (answer.ok()) {
      check(server, answer.shown());
    }
  }

  private void check(Server server, Shown object) {
    checked++;
    Write write = acknowledged.get(object.name());
    // Another revision is that of a write whose outcome is unknown.
    int number =
        write != null && write.revision() == object.revision()
            ? write.number()
            : Integer.parseInt(object.value().split(":", 2)[0]);
    if (!object.value().equals(value(object.name(), number))) {
      violations.add(
          "%s returned wrong contents for %s at revision %d"
              .formatted(server.name(), object.name(), object.revision()));
    }
  }

  private Server anyServer() {
    return servers.get(random.nextInt(servers.size()));
  }

  private static String name(int index) {
    return "large-" + index;
  }

  /// Returns the number, followed by text that depends on the name and the number.
  private static String value(String name, int number) {
    Random contents = new Random(((long) name.hashCode() << 20) + number);
    byte[] bytes = new byte[contents.nextInt(MAX_RANDOM_BYTES)];
    contents.nextBytes(bytes);
    return number + ":" + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
