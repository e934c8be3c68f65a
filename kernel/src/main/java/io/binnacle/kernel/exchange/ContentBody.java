package io.binnacle.kernel.exchange;

import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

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
  /// @param object the object whose JSON the body is, if it is at hand, so that a client in this
  ///   process need not parse the body
  /// @param isRepeated whether many responses have these very arrays, so that their compressed form
  ///   is worth keeping
  record Chunks(List<byte[]> chunks, Optional<Supplier<ObjectValue>> object, boolean isRepeated)
      implements ContentBody {
    public Chunks(List<byte[]> chunks) {
      this(chunks, Optional.empty());
    }

    public Chunks(List<byte[]> chunks, Optional<Supplier<ObjectValue>> object) {
      this(chunks, object, /* isRepeated= */ false);
    }

    /// Returns the body of a document that is the same for many requests, such as OpenAPI's.
    public static Chunks repeated(List<byte[]> chunks) {
      return new Chunks(chunks, Optional.empty(), /* isRepeated= */ true);
    }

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
