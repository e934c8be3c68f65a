package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.ExternalStores;
import io.binnacle.distribution.server.PlantedBug;
import io.binnacle.testing.FaultTally;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Kills the server again and again while clients write, and looks for what was acknowledged.
@Tag(Tier.FULL)
class KillIT {
  private static final int WRITERS = 4;
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final Pattern ENTRY = Pattern.compile("\"k\":\"(w\\d+)=(\\d+)([^\"]*)\"");
  private static final Pattern REVISION = Pattern.compile("\"resourceVersion\":\"(\\d+)\"");

  @TempDir Path folder;

  /// For each object, the last number that the server acknowledged.
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

  /// For each object, the last number sent, acknowledged or not.
  private final Map<String, Long> sent = new ConcurrentHashMap<>();

  /// The resource versions of the writes that were acknowledged since the last check.
  private final NavigableSet<Long> written = new ConcurrentSkipListSet<>();

  /// The resource version of the last check's list.
  private long checked;

  private int checkedWatches;
  private int expiredWatches;

  @ParameterizedTest(allowZeroInvocations = true)
  @Arrangements(
      usual = {"raft-mapdb", "h2"},
      durable = true,
      alone = true,
      external = true)
  @Tag(Suite.FAULTS)
  void everyAcknowledgedWriteSurvivesEveryKill(Arrangement arrangement) throws Exception {
    killAndCheck(arrangement.store());
  }

  @ParameterizedTest
  @CsvSource({"LOST_WRITE, h2, 'seed \\d+: w\\d'", "LOST_WATCH_EVENT, raft-mapdb, the watch after"})
  @Tag(Tier.LONG)
  @Tag(Suite.PLANTED_BUGS)
  void aPlantedBugIsFound(PlantedBug bug, String store, String complaint) throws Exception {
    bug.assertFoundBy(folder, () -> killAndCheck(store), complaint);
  }

  private JarProcess start(String store) throws Exception {
    List<String> flags = new ArrayList<>(List.of("--store", store));
    flags.addAll(ExternalStores.flags(folder, store));
    return JarProcess.ready(folder, flags.toArray(String[]::new));
  }

  private void killAndCheck(String store) throws Exception {
    try (FaultTally tally = FaultTally.begin(KillIT.class)) {
      Random random = new Random(tally.seed());
      IntPredicate rounds = TestRun.current().rounds(3, 500);
      for (int round = 0; rounds.test(round); round++) {
        try (JarProcess server = start(store);
            AdminClient admin = server.admin()) {
          check(admin, "round " + round + ", seed " + tally.seed());
          // The next start reads its values from a snapshot, or finds an incomplete one.
          boolean takesSnapshot = store.equals("raft-mapdb") && round % 2 == 1;
          killWhileWriting(
              server, admin, Duration.ofMillis(50 + random.nextInt(350)), takesSnapshot);
          tally.countFaults(1);
          tally.countOperations(written.size());
        }
      }
      try (JarProcess server = start(store);
          AdminClient admin = server.admin()) {
        check(admin, "the end, seed " + tally.seed());
        assertThat(acknowledged).hasSize(WRITERS);
        // A long run reaches the limits of the history now and then.
        assertThat(checkedWatches).as("watches that resumed").isGreaterThan(expiredWatches);
      }
    }
  }

  /// @param time counts from when each writer has succeeded once: the first write of a server on a
  ///   busy machine takes longer than that
  private void killWhileWriting(
      JarProcess server, AdminClient admin, Duration time, boolean takesSnapshot) throws Exception {
    CountDownLatch writing = new CountDownLatch(WRITERS);
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      String name = "w" + i;
      writers.add(Thread.startVirtualThread(() -> write(admin, name, writing)));
    }
    assertThat(writing.await(1, TimeUnit.MINUTES)).as("each writer succeeds").isTrue();
    if (takesSnapshot) {
      assertThat(admin.post("/binnacle/defragment", "").statusCode()).isEqualTo(200);
    }
    Thread.sleep(time);
    server.kill();
    for (Thread writer : writers) {
      writer.join();
    }
  }

  private void check(AdminClient admin, String when) throws Exception {
    HttpResponse<String> list = admin.get(CONFIG_MAPS);
    assertThat(list.statusCode()).as(when).isEqualTo(200);
    Map<String, Long> stored = numbers(list.body(), when);
    for (Map.Entry<String, Long> entry : acknowledged.entrySet()) {
      assertThat(stored.get(entry.getKey()))
          .as("%s: %s", when, entry.getKey())
          .isNotNull()
          .isBetween(entry.getValue(), sent.getOrDefault(entry.getKey(), 0L));
    }
    long now = revision(list.body());
    if (!written.isEmpty()) {
      assertThat(now)
          .as("%s: the list's resourceVersion", when)
          .isGreaterThanOrEqualTo(written.last());
      checkWatch(admin, when);
    }
    acknowledged.putAll(stored);
    written.clear();
    checked = now;
  }

  /// A watch from the last check tells each write since then once and in order, or says that it is
  /// too old.
  private void checkWatch(AdminClient admin, String when) throws Exception {
    HttpResponse<Stream<String>> watch =
        admin.lines(CONFIG_MAPS + "?watch=true&timeoutSeconds=60&resourceVersion=" + checked);
    List<Long> told = new ArrayList<>();
    try (Stream<String> lines = watch.body()) {
      Iterator<String> events = lines.iterator();
      while ((told.isEmpty() || told.getLast() < written.last()) && events.hasNext()) {
        String event = events.next();
        if (watch.statusCode() != 200 || event.contains("\"type\":\"ERROR\"")) {
          assertThat(event).as(when).contains("\"code\":410");
          expiredWatches++;
          return;
        }
        told.add(revision(event));
        assertThat(numbers(event, when)).hasSize(1);
      }
    }
    assertThat(told)
        .as("%s: the watch after %d", when, checked)
        .containsAll(written)
        .isSorted()
        .doesNotHaveDuplicates()
        .allMatch(revision -> revision > checked);
    checkedWatches++;
  }

  /// Counts up in one object until the server is gone.
  private void write(AdminClient admin, String name, CountDownLatch writing) {
    try {
      boolean succeeded = false;
      long number = sent.getOrDefault(name, 0L);
      while (true) {
        number++;
        sent.put(name, number);
        String body =
            """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"k":"%s=%d%s"}}
            """
                .formatted(name, name, number, padding(name, number));
        HttpResponse<String> answer =
            admin.send("PUT", CONFIG_MAPS + "/" + name, "application/json", body);
        if (answer.statusCode() == 404) {
          answer = admin.post(CONFIG_MAPS, body);
        }
        if (answer.statusCode() / 100 == 2) {
          acknowledged.put(name, number);
          written.add(revision(answer.body()));
          if (!succeeded) {
            succeeded = true;
            writing.countDown();
          }
        }
      }
    } catch (Exception e) {
      // The server was killed: what was under way is known to have been sent, and no more.
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the number of each object in a response, after checking the rest of its contents.
  private static Map<String, Long> numbers(String json, String when) {
    Map<String, Long> numbers = new HashMap<>();
    Matcher entries = ENTRY.matcher(json);
    while (entries.find()) {
      String name = entries.group(1);
      long number = Long.parseLong(entries.group(2));
      assertThat(entries.group(3)).as("%s: %s", when, name).isEqualTo(padding(name, number));
      numbers.put(name, number);
    }
    return numbers;
  }

  /// Differs for each write, and makes its value long enough to be kept in a file.
  private static String padding(String name, long number) {
    return (" " + name + "/" + number).repeat(100);
  }

  private static long revision(String text) {
    Matcher revision = REVISION.matcher(text);
    return revision.find() ? Long.parseLong(revision.group(1)) : 0;
  }
}
