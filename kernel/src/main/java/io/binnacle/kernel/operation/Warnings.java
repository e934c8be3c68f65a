package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.kernel.exchange.Header;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Collects the warnings of one request for the `Warning` headers of its response, whether it
/// succeeds or fails. Thread-safe: admission plugins add warnings from several threads.
public final class Warnings {
  /// The length to which apiserver truncates long warnings when all together are too long.
  private static final int MAX_TRUNCATED_LENGTH = 256;

  private static final int MAX_TOTAL_LENGTH = 4096;

  private static final String YAML_ERRORS = "yaml: unmarshal errors:\n";
  private static final String YAML_CONVERSION = "error converting YAML to JSON: ";

  private final WarningList texts = new WarningList();

  /// Adds a warning; one that is already there is not repeated.
  public synchronized void add(String text) {
    if (!text.isEmpty()) {
      texts.add(text);
    }
  }

  public void addAll(List<String> warnings) {
    warnings.forEach(this::add);
  }

  /// Adds the errors of strict decoding. An error of the YAML decoder becomes one warning for each
  /// of its lines.
  public void addDecodingErrors(List<String> errors) {
    for (String error : errors) {
      if (error.startsWith(YAML_ERRORS) || error.startsWith(YAML_CONVERSION + YAML_ERRORS)) {
        String lines = error.substring(error.indexOf('\n') + 1);
        lines.lines().map(String::strip).forEach(this::add);
      } else {
        add(error);
      }
    }
  }

  public synchronized List<String> texts() {
    List<String> all = texts.texts();
    return all.size() < 2 ? all : all.stream().distinct().toList();
  }

  /// The warnings as headers of the form `299 - "text"`. Texts with line breaks are left out. Long
  /// warnings are truncated when all together are too long, and those beyond the limit are left
  /// out.
  public List<Header> headers() {
    List<String> all = texts();
    if (all.isEmpty()) {
      return List.of();
    }
    List<String> lines =
        all.stream().filter(text -> text.codePoints().noneMatch(Character::isISOControl)).toList();
    boolean shorten = lines.stream().mapToInt(Warnings::length).sum() > MAX_TOTAL_LENGTH;
    List<Header> headers = new ArrayList<>();
    int written = 0;
    for (String line : lines) {
      if (shorten && written >= MAX_TOTAL_LENGTH) {
        break;
      }
      String sent = shorten && length(line) > MAX_TRUNCATED_LENGTH ? truncate(line) : line;
      written += length(sent);
      headers.add(new Header("Warning", "299 - " + quote(sent)));
    }
    return headers;
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  private static String truncate(String text) {
    return text.substring(0, text.offsetByCodePoints(0, MAX_TRUNCATED_LENGTH));
  }

  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        quoted.append('\\');
      }
      quoted.append(c);
    }
    // Headers are written as ISO 8859-1; Go writes UTF-8 bytes.
    byte[] bytes = quoted.append('"').toString().getBytes(StandardCharsets.UTF_8);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
