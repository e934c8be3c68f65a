package io.binnacle.kernel.exchange;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/// The complete body of a response. It may be encoded while it is written, so that a long list is
/// never in memory as a whole. Immutable and thread-safe: it can be written several times.
public interface ContentBody {

  /// The number of bytes that [#writeTo] writes.
  long length();

  void writeTo(OutputStream out) throws IOException;

  /// Returns the whole body in a new array.
  default byte[] toArray() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(length()));
    try {
      writeTo(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  /// A body in memory.
  ///
  /// @param chunks the body, in pieces that may be shared with other responses and must not be
  ///   modified
  record Chunks(List<byte[]> chunks) implements ContentBody {
    @Override
    public long length() {
      long sum = 0;
      for (byte[] chunk : chunks) {
        sum += chunk.length;
      }
      return sum;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      for (byte[] chunk : chunks) {
        out.write(chunk);
      }
    }
  }
}
