package io.binnacle.benchmarks.load;

import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.BitSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

/// Creates numbered ConfigMaps, and checks what the server returns for them. The contents follow
/// from the number, so the benchmark need not keep them.
public final class GeneratedConfigMaps {
  /// The approximate size of a stored ConfigMap with its metadata.
  public static final int OBJECT_BYTES = 5_000;

  static final int PAGE_OBJECTS = 500;

  private static final String ALL = "/api/v1/configmaps";
  private static final int TEXT_BYTES = 4_620;
  private static final int NAMESPACES = 100;
  private static final int WRITERS = 64;
  private static final int SAMPLE_OBJECTS = 1_000;
  private static final String NAME_PREFIX = "\"name\":\"map-";

  /// A server that rejects a create for this long is full, not just busy.
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(30);

  /// The ConfigMaps whose creation the server acknowledged.
  private final BitSet created = new BitSet();

  /// Creates ConfigMaps until there are `count`, or the server accepts no more.
  ///
  /// @return the reason if it stopped early
  public Optional<String> create(ApiClient client, int count, Deadline deadline)
      throws InterruptedException {
    BulkRequests requests = new BulkRequests(client, deadline);
    requests.forEach(
        NAMESPACES,
        i ->
            requests.create(
                "/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + namespace(i) + "\"}}"));
    AtomicReference<Optional<String>> rejection = new AtomicReference<>(Optional.empty());
    BitSet existing = created();
    requests.forEach(
        count,
        WRITERS,
        number -> {
          if (rejection.get().isEmpty() && !existing.get(number)) {
            create(client, number).ifPresent(reason -> rejection.set(Optional.of(reason)));
          }
        });
    return count() == count ? Optional.empty() : rejection.get().or(() -> Optional.of("timed out"));
  }

  /// Returns the last failure if the server did not accept the ConfigMap.
  private Optional<String> create(ApiClient client, int number) throws InterruptedException {
    String body =
        "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{"
            + NAME_PREFIX
            + number
            + "\"},\"data\":{\"text\":\""
            + text(number)
            + "\"}}";
    Deadline retries = Deadline.after(RETRY_LIMIT);
    while (true) {
      String failure;
      try {
        int status = client.status("POST", collection(number), body);
        // A conflict means that an earlier attempt succeeded without a response.
        if (status == 201 || status == 409) {
          markCreated(number);
          return Optional.empty();
        }
        failure = "status " + status;
      } catch (UncheckedIOException e) {
        failure = String.valueOf(e.getCause());
      }
      if (retries.hasPassed()) {
        return Optional.of(failure);
      }
      Thread.sleep(Duration.ofSeconds(1));
    }
  }

  private synchronized void markCreated(int number) {
    created.set(number);
  }

  synchronized int count() {
    return created.cardinality();
  }

  private synchronized BitSet created() {
    return (BitSet) created.clone();
  }

  /// Lists all ConfigMaps in one response. Checks only its length, so that the client keeps up.
  void list(ApiClient client) {
    long bytes = client.drain(ALL);
    if (bytes < (long) count() * TEXT_BYTES) {
      throw new IllegalStateException("the list has only " + bytes + " bytes");
    }
  }

  /// Lists all ConfigMaps page by page, and checks that none is missing or has other contents.
  void checkPages(ApiClient client) {
    BitSet missing = created();
    String token = "";
    do {
      String query = "?limit=" + PAGE_OBJECTS + "&continue=";
      String page =
          client.send("GET", ALL + query + URLEncoder.encode(token, StandardCharsets.UTF_8), "");
      for (int at = page.indexOf(NAME_PREFIX); at >= 0; at = page.indexOf(NAME_PREFIX, at + 1)) {
        int number = Integer.parseInt(stringAfter(NAME_PREFIX, page, at));
        checkText(number, page, at);
        missing.clear(number);
      }
      token = stringAfter("\"continue\":\"", page, 0);
    } while (!token.isEmpty());
    if (!missing.isEmpty()) {
      throw new IllegalStateException(missing.cardinality() + " ConfigMaps are not in the list");
    }
  }

  /// Gets ConfigMaps of all ages and checks their contents. Returns how many it checked.
  int checkSample(ApiClient client) {
    BitSet numbers = created();
    int step = Math.max(1, numbers.length() / SAMPLE_OBJECTS);
    int checked = 0;
    for (int i = numbers.length() - 1; i >= 0; i -= step) {
      if (numbers.get(i)) {
        checkText(i, client.send("GET", collection(i) + "/map-" + i, ""), 0);
        checked++;
      }
    }
    return checked;
  }

  /// @param from a position in the ConfigMap's metadata, which precedes its data
  private static void checkText(int number, String json, int from) {
    if (!stringAfter("\"text\":\"", json, from).equals(text(number))) {
      throw new IllegalStateException("ConfigMap map-" + number + " has wrong contents");
    }
  }

  /// Returns the rest of the JSON string that `prefix` begins; empty if there is no such prefix.
  private static String stringAfter(String prefix, String json, int from) {
    int at = json.indexOf(prefix, from);
    int start = at + prefix.length();
    return at < 0 ? "" : json.substring(start, json.indexOf('"', start));
  }

  private static String text(int number) {
    byte[] random = new byte[TEXT_BYTES / 4 * 3];
    new SplittableRandom(number).nextBytes(random);
    return Base64.getUrlEncoder().encodeToString(random);
  }

  private static String collection(int number) {
    return "/api/v1/namespaces/" + namespace(number) + "/configmaps";
  }

  private static String namespace(int number) {
    return "data-" + number % NAMESPACES;
  }
}
