package io.binnacle.etcd.consul;

import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A request of Consul's `GET /v1/kv/KEY`.
///
/// @param key the key, or the prefix of the keys
/// @param separator with [Form#KEYS], names are cut after its first occurrence; empty for none
/// @param index the index that the client has seen; 0 to answer at once
/// @param maxWait how long to wait for the index to move
record KvQuery(
    Bytes key, Form form, String separator, Consistency consistency, long index, Duration maxWait) {

  /// What the response has.
  enum Form {
    ENTRY,
    RAW,
    RECURSE,
    KEYS
  }

  private static final Duration USUAL_WAIT = Duration.ofMinutes(5);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private static final Pattern DURATION_PART =
      Pattern.compile("\\G([0-9]{1,12}(?:\\.[0-9]{0,9})?)(ns|us|µs|ms|s|m|h)");
  private static final Map<String, Double> NANOSECONDS =
      Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3600e9);

  /// @param rawKey what follows `/v1/kv/` in the path, not decoded
  /// @param rawQuery empty for none
  /// @throws IllegalArgumentException with Consul's words for the client
  static KvQuery parse(String rawKey, String rawQuery) {
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : rawQuery.split("&", -1)) {
      String[] parts = parameter.split("=", 2);
      parameters.putIfAbsent(
          parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    // Latin-1 keeps the bytes of a key that is no UTF-8. A plus sign in a path is no space.
    byte[] key =
        URLDecoder.decode(rawKey.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
            .getBytes(StandardCharsets.ISO_8859_1);
    Form form = form(parameters.keySet());
    if (key.length == 0 && (form == Form.ENTRY || form == Form.RAW)) {
      throw new IllegalArgumentException("Missing key name");
    }
    if (parameters.containsKey("stale") && parameters.containsKey("consistent")) {
      throw new IllegalArgumentException(
          "Cannot specify ?stale with ?consistent, conflicting semantics.");
    }
    return new KvQuery(
        Bytes.wrap(key),
        form,
        parameters.getOrDefault("separator", ""),
        parameters.containsKey("stale") ? Consistency.LOCAL : Consistency.LINEARIZABLE,
        index(parameters.getOrDefault("index", "")),
        maxWait(parameters.getOrDefault("wait", "")));
  }

  private static Form form(Set<String> parameters) {
    if (parameters.contains("keys")) {
      return Form.KEYS;
    }
    if (parameters.contains("recurse")) {
      return Form.RECURSE;
    }
    return parameters.contains("raw") ? Form.RAW : Form.ENTRY;
  }

  private static long index(String text) {
    if (!text.matches("[0-9]{0,18}")) {
      throw new IllegalArgumentException("Invalid index");
    }
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  /// Reads a duration as Go writes it, such as `1m30s`.
  private static Duration maxWait(String text) {
    double nanoseconds = 0;
    int end = 0;
    for (Matcher part = DURATION_PART.matcher(text); part.find(); end = part.end()) {
      nanoseconds +=
          Double.parseDouble(part.group(1)) * NANOSECONDS.getOrDefault(part.group(2), 0.0);
    }
    if (end < text.length() && !text.equals("0")) {
      throw new IllegalArgumentException("Invalid wait time");
    }
    return nanoseconds == 0
        ? USUAL_WAIT
        : Duration.ofNanos((long) Math.min(nanoseconds, (double) LONGEST_WAIT.toNanos()));
  }

  boolean isOfPrefix() {
    return form == Form.RECURSE || form == Form.KEYS;
  }

  KeyRange range() {
    return isOfPrefix() ? KeyRange.prefix(key) : KeyRange.single(key);
  }
}
