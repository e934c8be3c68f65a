package io.binnacle.x509;

import io.binnacle.spi.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// A PEM block, as Go's `pem.Decode` finds it.
///
/// @param type the type in its BEGIN line, such as `CERTIFICATE`
/// @param hasHeaders whether lines such as `Proc-Type: 4,ENCRYPTED` precede its content
/// @param content the decoded content, usually DER
public record PemBlock(String type, boolean hasHeaders, Bytes content) {
  public static final String CERTIFICATE = "CERTIFICATE";

  private static final String BEGIN = "-----BEGIN ";
  private static final String END = "-----END ";
  private static final String DASHES = "-----";
  private static final int LINE_LENGTH = 64;

  /// Returns the text of a block.
  public static String encode(String type, byte[] content) {
    String body = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
    return BEGIN + type + DASHES + "\n" + body + "\n" + END + type + DASHES + "\n";
  }

  /// Returns the blocks in order. Other text and damaged blocks are skipped. Takes linear time.
  public static List<PemBlock> read(byte[] pem) {
    return read(new String(pem, StandardCharsets.ISO_8859_1));
  }

  /// See [#read(byte\[\])].
  public static List<PemBlock> read(String pem) {
    List<PemBlock> blocks = new ArrayList<>();
    int from = 0;
    for (int end = pem.indexOf("\n" + END); end >= 0; end = pem.indexOf("\n" + END, from)) {
      // The last BEGIN before an END line is the only one that can belong to it.
      String section = pem.substring(from, end + 1);
      from = end + 1 + END.length();
      int begin = section.lastIndexOf(BEGIN);
      if (begin < 0 || (begin > 0 && section.charAt(begin - 1) != '\n')) {
        continue;
      }
      int start = begin + BEGIN.length();
      String label = line(section, start);
      if (!label.endsWith(DASHES)) {
        continue;
      }
      int headers = nextLine(section, start);
      int body = headers;
      while (line(section, body).contains(":")) {
        body = nextLine(section, body);
      }
      boolean hasHeaders = body > headers;
      String endLabel = line(pem, from);
      if (body == section.length() && endLabel.contains(":")) {
        break; // Go takes this END line for a header, and then gives up on the whole input.
      }
      Optional<Bytes> content =
          endLabel.equals(label) && !(hasHeaders && body == section.length())
              ? decodeBase64(section.substring(body))
              : Optional.empty();
      if (content.isPresent()) {
        String type = label.substring(0, label.length() - DASHES.length());
        blocks.add(new PemBlock(type, hasHeaders, content.get()));
        from = nextLine(pem, from);
      }
    }
    return blocks;
  }

  /// Returns the rest of a line, without its LF or CRLF and without trailing spaces and tabs.
  private static String line(String text, int start) {
    int end = text.indexOf('\n', start);
    if (end < 0) {
      end = text.length();
    } else if (end > start && text.charAt(end - 1) == '\r') {
      end--;
    }
    while (end > start && (text.charAt(end - 1) == ' ' || text.charAt(end - 1) == '\t')) {
      end--;
    }
    return text.substring(start, end);
  }

  private static int nextLine(String text, int start) {
    int end = text.indexOf('\n', start);
    return end < 0 ? text.length() : end + 1;
  }

  private static Optional<Bytes> decodeBase64(String body) {
    String digits = body.replace("\n", "").replace("\r", "").replace(" ", "").replace("\t", "");
    try {
      // Go requires the padding, the JDK does not.
      return digits.length() % 4 == 0
          ? Optional.of(Bytes.wrap(Base64.getDecoder().decode(digits)))
          : Optional.empty();
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /// Returns whether Go takes the block for a certificate in a CA bundle.
  public boolean isCertificate() {
    return type.equals(CERTIFICATE) && !hasHeaders;
  }

  boolean isPrivateKey() {
    return type.equals("PRIVATE KEY") || type.endsWith(" PRIVATE KEY");
  }

  /// Omits the content, which may be a private key.
  @Override
  public String toString() {
    return "PemBlock[" + type + "]";
  }
}
