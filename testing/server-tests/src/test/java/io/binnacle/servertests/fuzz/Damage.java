package io.binnacle.servertests.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// Changes of seeds in a few places, which know nothing of their format.
final class Damage {
  private static final int MAX_BYTES = 1 << 16;
  private static final String SIGNS = " \t\r\n\0\"'`\\/.,:;=!?*+-_~^$%&@#|<>()[]{}019eExX";

  /// Numbers at the ends of their types, and letters that Java takes for digits, spaces or two
  /// letters.
  private static final List<byte[]> WORDS =
      Stream.concat(
              Stream.of(
                      "-1",
                      "00",
                      "2147483647",
                      "2147483648",
                      "4294967296",
                      "9223372036854775807",
                      "-9223372036854775808",
                      "18446744073709551616",
                      "e999999999",
                      "e-999999999",
                      "null",
                      "%00",
                      "%f",
                      "\\u0000",
                      "\\ud800",
                      "٣",
                      "İ",
                      "ß",
                      "😀",
                      "\u0085",
                      "\u2028",
                      "\ufeff")
                  .map(word -> word.getBytes(UTF_8)),
              Stream.of("ffffffff07", "ffffffff0f", "ffffffffffffffff7f", "ffffffffffffffffff01")
                  .map(HexFormat.of()::parseHex))
          .toList();

  private static final List<Integer> LENGTHS =
      List.of(0, 1, -1, 255, 65_535, 1 << 24, 60 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE);

  private final Choices choices;
  private final List<byte[]> seeds;

  Damage(Choices choices, List<byte[]> seeds) {
    this.choices = choices;
    this.seeds = seeds;
  }

  byte[] ofBytes() {
    return of(choices.of(seeds));
  }

  byte[] of(byte[] seed) {
    byte[] bytes = seed;
    do {
      bytes = changed(bytes);
    } while (bytes.length < MAX_BYTES && choices.flip());
    return bytes;
  }

  private byte[] changed(byte[] bytes) {
    int at = choices.below(bytes.length + 1);
    int some = choices.flip() ? 0 : choices.below(9);
    return switch (choices.below(12)) {
      case 0 -> replaced(bytes, at, 1, new byte[] {(byte) choices.below(256)});
      case 1 -> at == bytes.length ? bytes : replaced(bytes, at, 1, nearby(bytes[at]));
      case 2, 3 -> replaced(bytes, at, choices.below(2), sign());
      case 4 -> replaced(bytes, at, 1 + some, new byte[0]);
      case 5 -> choices.flip() ? Arrays.copyOf(bytes, at) : replaced(bytes, 0, at, new byte[0]);
      case 6, 7 -> replaced(bytes, at, some, choices.of(WORDS));
      case 8 -> replaced(bytes, at, 4, ByteBuffer.allocate(4).putInt(choices.of(LENGTHS)).array());
      case 9 -> replaced(bytes, at, 0, repeated(bytes, at));
      default -> replaced(bytes, at, some, piece(choices.of(seeds)));
    };
  }

  private byte[] nearby(byte old) {
    return new byte[] {
      (byte) (choices.flip() ? old ^ (1 << choices.below(8)) : old + choices.below(5) - 2)
    };
  }

  private byte[] sign() {
    return new byte[] {(byte) SIGNS.charAt(choices.below(SIGNS.length()))};
  }

  private byte[] piece(byte[] other) {
    int from = choices.below(other.length);
    return Arrays.copyOfRange(other, from, Math.min(other.length, from + 1 + choices.below(32)));
  }

  private byte[] repeated(byte[] bytes, int at) {
    int length = Math.min(bytes.length - at, 1 + choices.below(8));
    byte[] repeated = new byte[length * (1 + choices.below(choices.onceIn(100) ? 3000 : 20))];
    for (int i = 0; i < repeated.length; i++) {
      repeated[i] = bytes[at + i % length];
    }
    return repeated;
  }

  private static byte[] replaced(byte[] bytes, int at, int count, byte[] with) {
    int rest = Math.min(bytes.length, at + count);
    return ByteBuffer.allocate(at + with.length + bytes.length - rest)
        .put(bytes, 0, at)
        .put(with)
        .put(bytes, rest, bytes.length - rest)
        .array();
  }
}
