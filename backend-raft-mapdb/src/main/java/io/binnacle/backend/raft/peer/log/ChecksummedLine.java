package io.binnacle.backend.raft.peer.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// The format of small files: one line of text that ends with a space and the CRC-32C of the rest,
/// as eight hexadecimal digits.
public final class ChecksummedLine {
  private ChecksummedLine() {}

  public static ByteString encode(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return ByteString.copyFromUtf8(
        text + " " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n");
  }

  /// Returns the text; empty if the file is missing or damaged.
  public static Optional<String> read(Path file) throws IOException {
    ByteString bytes = FileBuffer.readSmall(file).orElse(ByteString.EMPTY);
    String line = bytes.toStringUtf8();
    String text = line.substring(0, Math.max(0, line.lastIndexOf(' ')));
    return encode(text).equals(bytes) ? Optional.of(text) : Optional.empty();
  }
}
