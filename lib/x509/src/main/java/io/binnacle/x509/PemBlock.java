package io.binnacle.x509;

import io.binnacle.spi.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/// A PEM block, as Kubernetes reads it.
///
/// @param type the type in its BEGIN line, such as `CERTIFICATE`
/// @param hasHeaders whether lines such as `Proc-Type: 4,ENCRYPTED` precede its content
/// @param content the decoded content, usually DER
public record PemBlock(String type, boolean hasHeaders, Bytes content) {
  public static final String CERTIFICATE = "CERTIFICATE";

  static final String BEGIN = "-----BEGIN ";
  static final String END = "-----END ";
  static final String DASHES = "-----";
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
    return PemReader.blocks(pem);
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
