package io.binnacle.etcd.consul;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Optional;

/// The responses of Consul's key-value API.
final class KvJson {
  private KvJson() {}

  /// @param value written as null if it is empty
  record Pair(
      @JsonProperty("LockIndex") long lockIndex,
      @JsonProperty("Key") String key,
      @JsonProperty("Flags") long flags,
      @JsonProperty("Value") @JsonInclude(JsonInclude.Include.ALWAYS) Optional<Bytes> value,
      @JsonProperty("CreateIndex") long createIndex,
      @JsonProperty("ModifyIndex") long modifyIndex) {}

  /// Estimates the memory of a response: its values, and base64 in buffers and as a whole.
  static long heapSize(List<Entry> entries) {
    return entries.stream()
        .mapToLong(entry -> 512 + 18L * entry.key().length() + 5L * entry.value().length())
        .sum();
  }

  static List<Pair> entries(List<Entry> entries) {
    return entries.stream().map(KvJson::pair).toList();
  }

  private static Pair pair(Entry entry) {
    Optional<Bytes> value = Optional.of(entry.value()).filter(bytes -> bytes.length() > 0);
    return new Pair(0, entry.key().utf8(), 0, value, entry.createRevision(), entry.modRevision());
  }

  /// @param separator each name ends with its first occurrence after the prefix; empty for none
  static List<String> keys(List<Entry> entries, String prefix, String separator) {
    return entries.stream()
        .map(entry -> entry.key().utf8())
        .map(
            key -> {
              int found =
                  separator.isEmpty() ? -1 : TextSearch.indexOf(key, separator, prefix.length());
              return found < 0 ? key : key.substring(0, found + separator.length());
            })
        .distinct()
        .toList();
  }
}
