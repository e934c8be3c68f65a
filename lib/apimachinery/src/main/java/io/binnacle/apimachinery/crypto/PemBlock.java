package io.binnacle.apimachinery.crypto;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A PEM block. Text outside of blocks is skipped, as by Go's `pem.Decode`.
///
/// @param type the type in its header, e.g. `CERTIFICATE`
/// @param text the text of the block as it was written
record PemBlock(String type, String text) {
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([^\\r]*)-----[ \\t]*\\r?");
  private static final Pattern END = Pattern.compile("-----END ([^\\r]*)-----[ \\t]*\\r?");
  private static final Pattern HEADER = Pattern.compile("^[^:\\r\\n]+:[^\\r\\n]*\\r?\\n\\s*");

  static List<PemBlock> read(byte[] bytes) {
    List<String> lines = List.of(new String(bytes, StandardCharsets.ISO_8859_1).split("\n", -1));
    // The END lines by type. A search from each BEGIN line would take quadratic time.
    Map<String, Deque<Integer>> ends = new HashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher end = END.matcher(lines.get(i));
      if (end.matches()) {
        ends.computeIfAbsent(end.group(1), _ -> new ArrayDeque<>()).add(i);
      }
    }
    List<PemBlock> blocks = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher begin = BEGIN.matcher(lines.get(i));
      if (begin.matches()) {
        Deque<Integer> following = ends.getOrDefault(begin.group(1), new ArrayDeque<>());
        while (!following.isEmpty() && following.peek() < i) {
          following.remove();
        }
        if (!following.isEmpty()) {
          int end = following.remove();
          if (isDecodable(String.join("\n", lines.subList(i + 1, end)) + "\n")) {
            blocks.add(new PemBlock(begin.group(1), String.join("\n", lines.subList(i, end + 1))));
          }
          i = end;
        }
      }
    }
    return blocks;
  }

  /// Returns the error of a certificate; empty if it can be parsed.
  Optional<String> certificateError() {
    try {
      CertificateFactory.getInstance("X.509")
          .generateCertificate(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)));
      return Optional.empty();
    } catch (CertificateException malformed) {
      return Optional.of("x509: malformed certificate");
    }
  }

  private static boolean isDecodable(String body) {
    Matcher header = HEADER.matcher(body);
    int start = 0;
    while (header.lookingAt()) {
      start = header.end();
      header.region(start, body.length());
    }
    try {
      Base64.getDecoder().decode(body.substring(start).replaceAll("\\s", ""));
      return true;
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }
}
