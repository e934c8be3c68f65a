package io.binnacle.spi.value;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An immutable sequence of bytes, ordered as unsigned bytes from the left: the order of storage
/// keys.
///
/// Immutable and thread-safe, provided that an array given to [#wrap] or [#reloadable], or returned
/// by a [Source], is never written again.
public final class Bytes implements Comparable<Bytes> {
  private static final byte[] NO_BYTES = {};
  private static final Bytes EMPTY = new Bytes(NO_BYTES, null);

  /// The bytes, if they stay in memory; otherwise [#NO_BYTES].
  private final byte[] array;

  /// The bytes, if they may leave memory.
  private final @Nullable Source source;

  private int hash;

  private Bytes(byte[] array, @Nullable Source source) {
    this.array = array;
    this.source = source;
  }

  /// Supplies bytes that need not stay in memory, such as a value in a store's file. The source
  /// decides what it caches. Implementations must be thread-safe, and must work for as long as they
  /// are reachable: nobody tells them that the bytes are no longer needed.
  ///
  /// ```java
  /// record FileValue(Path file, int length) implements Bytes.Source {
  ///   public byte[] load() {
  ///     try {
  ///       return Files.readAllBytes(file);
  ///     } catch (IOException e) {
  ///       throw new UncheckedIOException(e);
  ///     }
  ///   }
  /// }
  ///
  /// Bytes value = Bytes.of(new FileValue(file, length));
  /// ```
  public interface Source {
    /// Returns the number of bytes, without loading them.
    int length();

    /// Returns an array of [#length] bytes, with the same contents each time. Called whenever the
    /// contents are needed, often several times in a row. May block.
    ///
    /// @throws java.io.UncheckedIOException if the bytes cannot be read, or are damaged
    byte[] load();
  }

  /// An array that the garbage collector may free, and that is then loaded again.
  private static final class Reloadable implements Source {
    private final int length;
    private final Supplier<byte[]> reload;
    private volatile WeakReference<byte[]> loaded;

    Reloadable(byte[] array, Supplier<byte[]> reload) {
      this.length = array.length;
      this.reload = reload;
      this.loaded = new WeakReference<>(array);
    }

    @Override
    public int length() {
      return length;
    }

    @Override
    public byte[] load() {
      byte[] array = loaded.get();
      if (array == null) {
        array = reload.get();
        loaded = new WeakReference<>(array);
      }
      return array;
    }
  }

  public static Bytes empty() {
    return EMPTY;
  }

  /// Returns the bytes of a copy of `array`.
  public static Bytes copyOf(byte[] array) {
    return wrap(array.clone());
  }

  /// The bytes of `array` itself, without a copy. The array must not be written to afterwards.
  public static Bytes wrap(byte[] array) {
    return array.length == 0 ? EMPTY : new Bytes(array, null);
  }

  /// The bytes of `array` itself, without a copy; the garbage collector may free the array while
  /// nothing else refers to it. When the bytes are needed again, `reload` loads them; callers get
  /// its exceptions.
  ///
  /// @param reload returns an array with the same contents; called by any thread
  public static Bytes reloadable(byte[] array, Supplier<byte[]> reload) {
    return array.length == 0 ? EMPTY : new Bytes(NO_BYTES, new Reloadable(array, reload));
  }

  /// The bytes of a source, which is not read until they are needed; callers get its exceptions.
  public static Bytes of(Source source) {
    return source.length() == 0 ? EMPTY : new Bytes(NO_BYTES, source);
  }

  /// The UTF-8 encoding of `text`.
  public static Bytes utf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  public int length() {
    return source == null ? array.length : source.length();
  }

  /// How many bytes stay in memory: all, or 0 when they have a [#source].
  public int lengthInMemory() {
    return array.length;
  }

  /// Returns what loads these bytes; empty if they stay in memory.
  public Optional<Source> source() {
    return Optional.ofNullable(source);
  }

  public byte at(int index) {
    return unsafeArray()[index];
  }

  public boolean startsWith(Bytes prefix) {
    return length() >= prefix.length()
        && Arrays.equals(
            unsafeArray(), 0, prefix.length(), prefix.unsafeArray(), 0, prefix.length());
  }

  /// A new array with these bytes.
  public byte[] toArray() {
    return unsafeArray().clone();
  }

  /// The array behind these bytes, without a copy. The caller must not write to it.
  public byte[] unsafeArray() {
    return source == null ? array : source.load();
  }

  /// These bytes as UTF-8 text; malformed input becomes U+FFFD.
  public String utf8() {
    return new String(unsafeArray(), StandardCharsets.UTF_8);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(unsafeArray(), other.unsafeArray());
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Bytes that
            && length() == that.length()
            && Arrays.equals(unsafeArray(), that.unsafeArray()));
  }

  @Override
  public int hashCode() {
    int h = hash;
    if (h == 0) {
      h = Arrays.hashCode(unsafeArray());
      hash = h;
    }
    return h;
  }

  /// For logs and test failures: text where the bytes are printable ASCII, hexadecimal otherwise.
  @Override
  public String toString() {
    byte[] bytes = unsafeArray();
    for (byte b : bytes) {
      if (b < 0x20 || b == 0x7f) { // Bytes from 0x80 are negative.
        return "0x" + HexFormat.of().formatHex(bytes);
      }
    }
    return utf8();
  }
}
