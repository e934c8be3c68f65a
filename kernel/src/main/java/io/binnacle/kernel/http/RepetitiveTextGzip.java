package io.binnacle.kernel.http;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/// Compresses text whose lines mostly repeat earlier ones, such as metrics, in the format of gzip
/// (RFC 1951 and 1952). The work of zlib grows with the bytes that it reads, even at its fastest
/// level; here it grows with the places where the text changes. The result is larger than zlib's,
/// since it is one block with the fixed codes, and each match is the first that was found. Used by
/// one thread.
final class RepetitiveTextGzip extends OutputStream {
  private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

  /// The three bits that begin the last block, which has the fixed codes.
  private static final int BLOCK_HEAD = 0b011;

  private static final int END_OF_BLOCK = 256;
  private static final int FIRST_LENGTH_SYMBOL = 257;
  private static final int LONGEST_MATCH_SYMBOL = 285;
  private static final int LONGEST_MATCH = 258;
  private static final int LONGEST_DISTANCE = 32 << 10;

  /// Matches are found by so many bytes, and have at least so many.
  private static final int SHORTEST_MATCH = 6;

  private static final int HASH_BITS = 13;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int DISTANCE_BITS = 5;
  private static final Code[] BYTES =
      IntStream.range(0, 256).mapToObj(Code::ofSymbol).toArray(Code[]::new);
  private static final Code[] LENGTHS =
      IntStream.rangeClosed(0, LONGEST_MATCH).mapToObj(Code::ofLength).toArray(Code[]::new);
  private static final int[] DISTANCES =
      IntStream.range(0, 30).map(code -> Code.reversed(code, DISTANCE_BITS).bits()).toArray();

  private final OutputStream out;
  private final CRC32 checksum = new CRC32();

  /// The end of what has been compressed, up to [#start], and then new text up to [#end].
  private final byte[] text = new byte[4 * LONGEST_DISTANCE];

  /// Where bytes with each hash were seen last, counted from the beginning of the stream. Only a
  /// hint, so it may overflow.
  private final int[] seen = new int[1 << HASH_BITS];

  private final byte[] output = new byte[32 << 10];
  private int start;
  private int end;

  /// How many bytes of the stream came before [#text].
  private int dropped;

  private int outputLength = HEADER.length;

  /// Bits that do not fill a byte of the output yet, the first as the lowest.
  private long bits = BLOCK_HEAD;

  private int bitCount = 3;

  /// Some bits as they are written, the first as the lowest.
  private record Code(int bits, int count) {
    /// Unlike numbers, the codes of the RFC begin with their highest bit.
    static Code reversed(int code, int count) {
      return new Code(Integer.reverse(code) >>> (Integer.SIZE - count), count);
    }

    /// The fixed code of a byte, a length or the end, by section 3.2.6 of RFC 1951.
    static Code ofSymbol(int symbol) {
      if (symbol < 256) {
        return symbol < 144 ? reversed(0x30 + symbol, 8) : reversed(0x190 + symbol - 144, 9);
      }
      return symbol < 280 ? reversed(symbol - 256, 7) : reversed(0xc0 + symbol - 280, 8);
    }

    /// Lengths come in groups of four symbols, from 3 on; each group has one extra bit more.
    static Code ofLength(int length) {
      if (length == LONGEST_MATCH) {
        return ofSymbol(LONGEST_MATCH_SYMBOL);
      }
      int number = Math.max(0, length - 3);
      int extraBits = Math.max(0, bitLength(number) - 3);
      Code symbol = ofSymbol(FIRST_LENGTH_SYMBOL + 4 * extraBits + (number >> extraBits));
      int extra = number & ((1 << extraBits) - 1);
      return new Code(symbol.bits | extra << symbol.count, symbol.count + extraBits);
    }
  }

  RepetitiveTextGzip(OutputStream out) {
    this.out = out;
    System.arraycopy(HEADER, 0, output, 0, HEADER.length);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    checksum.update(bytes, offset, length);
    for (int taken = 0; taken < length; ) {
      int count = Math.min(length - taken, text.length - end);
      System.arraycopy(bytes, offset + taken, text, end, count);
      taken += count;
      end += count;
      if (end == text.length) {
        compress();
        System.arraycopy(text, end - LONGEST_DISTANCE, text, 0, LONGEST_DISTANCE);
        dropped += end - LONGEST_DISTANCE;
        start = LONGEST_DISTANCE;
        end = LONGEST_DISTANCE;
      }
    }
  }

  private void compress() throws IOException {
    int position = start;
    while (position < end) {
      position += putNext(position);
    }
  }

  /// Writes the text at a position as a match, or else one byte of it, and returns its length.
  private int putNext(int position) throws IOException {
    if (end - position >= Long.BYTES) {
      long first = (long) LONGS.get(text, position) << (Long.SIZE - Byte.SIZE * SHORTEST_MATCH);
      int hash = (int) ((first * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - HASH_BITS));
      int distance = dropped + position - seen[hash];
      seen[hash] = dropped + position;
      if (distance > 0 && distance <= Math.min(position, LONGEST_DISTANCE)) {
        int length = commonLength(position, position - distance);
        if (length >= SHORTEST_MATCH) {
          putMatch(length, distance);
          return length;
        }
      }
    }
    put(BYTES[text[position] & 0xff]);
    return 1;
  }

  private int commonLength(int position, int earlier) {
    int most = Math.min(LONGEST_MATCH, end - position);
    int length = Arrays.mismatch(text, position, position + most, text, earlier, earlier + most);
    return length < 0 ? most : length;
  }

  /// Distances come in groups of two codes; each group has one extra bit more.
  private void putMatch(int length, int distance) throws IOException {
    int number = distance - 1;
    int extraBits = Math.max(0, bitLength(number) - 2);
    long ofDistance = DISTANCES[2 * extraBits + (number >> extraBits)] | number << DISTANCE_BITS;
    Code ofLength = LENGTHS[length];
    putBits(
        ofLength.bits() | ofDistance << ofLength.count(),
        ofLength.count() + DISTANCE_BITS + extraBits);
  }

  private static int bitLength(int number) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(number);
  }

  private void put(Code code) throws IOException {
    putBits(code.bits(), code.count());
  }

  /// Writes the lowest bits of a number.
  private void putBits(long number, int count) throws IOException {
    if (output.length - outputLength < Long.BYTES) {
      out.write(output, 0, outputLength);
      outputLength = 0;
    }
    bits |= (number & ((1L << count) - 1)) << bitCount;
    bitCount += count;
    LONGS.set(output, outputLength, bits);
    outputLength += bitCount >> 3;
    bits >>>= bitCount & ~7;
    bitCount &= 7;
  }

  /// Ends the stream. To be called once.
  @Override
  public void close() throws IOException {
    try (out) {
      compress();
      put(Code.ofSymbol(END_OF_BLOCK));
      putBits(0, (Byte.SIZE - bitCount) % Byte.SIZE);
      putBits(checksum.getValue(), Integer.SIZE);
      putBits((long) dropped + end, Integer.SIZE);
      out.write(output, 0, outputLength);
    }
  }
}
