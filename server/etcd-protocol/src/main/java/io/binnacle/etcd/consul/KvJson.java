package io.binnacle.etcd.consul;

import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.spi.storage.Entry;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/// Writes the responses of Consul's key-value API.
final class KvJson {
  private KvJson() {}

  /// Estimates the memory of a response: base64, in the parts of a text, the text and its bytes.
  static long heapSize(List<Entry> entries) {
    return entries.stream()
        .mapToLong(entry -> 512 + 18L * entry.key().length() + 5L * entry.value().length())
        .sum();
  }

  static String entries(List<Entry> entries) {
    return entries.stream().map(KvJson::entry).collect(Collectors.joining(",", "[", "]"));
  }

  private static String entry(Entry entry) {
    byte[] value = entry.value().unsafeArray();
    return "{\"LockIndex\":0,\"Key\":"
        + quoted(entry.key().utf8())
        + ",\"Flags\":0,\"Value\":"
        + (value.length == 0 ? "null" : '"' + Base64.getEncoder().encodeToString(value) + '"')
        + ",\"CreateIndex\":"
        + entry.createRevision()
        + ",\"ModifyIndex\":"
        + entry.modRevision()
        + "}";
  }

  /// @param separator each name ends with its first occurrence after the prefix; empty for none
  static String keys(List<Entry> entries, String prefix, String separator) {
    return entries.stream()
        .map(entry -> entry.key().utf8())
        .map(
            key -> {
              int found =
                  separator.isEmpty() ? -1 : TextSearch.indexOf(key, separator, prefix.length());
              return found < 0 ? key : key.substring(0, found + separator.length());
            })
        .distinct()
        .map(KvJson::quoted)
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ') {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        json.append(c == '"' || c == '\\' ? "\\" : "").append(c);
      }
    }
    return json.append('"').toString();
  }
}
