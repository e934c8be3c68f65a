package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/// Reads CBOR (RFC 8949) as kube-apiserver stores it: strings are byte strings, Go's `[]byte` has
/// the tag for base64, and all lengths are definite. Confined to one thread; the static methods are
/// thread-safe.
public final class CborReader {
  /// The tag "self-described CBOR".
  private static final byte[] MAGIC = {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7};

  private static final int BASE64_TAG = 22;

  /// Each byte may open a level, and the deepest values do not fit the stack of a usual thread.
  private static final int SURELY_SHALLOW_BYTES = 200;

  private static final int UNSIGNED = 0;
  private static final int NEGATIVE = 1;
  private static final int BYTES = 2;
  private static final int TEXT = 3;
  private static final int ARRAY = 4;
  private static final int MAP = 5;
  private static final int TAG = 6;

  private final byte[] bytes;
  private int position = MAGIC.length;

  private CborReader(byte[] bytes) {
    this.bytes = bytes;
  }

  public static boolean hasMagic(byte[] bytes) {
    return bytes.length >= MAGIC.length
        && Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
  }

  /// @throws MalformedException if the bytes are not one value that JSON has too
  public static Value read(byte[] bytes) throws MalformedException {
    if (!hasMagic(bytes)) {
      throw malformed("the data does not describe itself");
    }
    CborReader reader = new CborReader(bytes);
    Value value =
        bytes.length > SURELY_SHALLOW_BYTES
            ? LargeStackThread.call(() -> reader.value(0))
            : reader.value(0);
    if (reader.position < bytes.length) {
      throw malformed("data follows the value");
    }
    return value;
  }

  private Value value(int depth) throws MalformedException {
    if (depth > JsonReader.MAX_DEPTH) {
      throw malformed(JsonReader.TOO_DEEP);
    }
    int head = (int) number(1);
    long argument = argument(head);
    return switch (head >> 5) {
      case UNSIGNED -> Value.of(signed(argument));
      case NEGATIVE -> Value.of(-1 - signed(argument));
      case BYTES, TEXT -> Value.of(new String(take(argument), StandardCharsets.UTF_8));
      case ARRAY -> list(signed(argument), depth);
      case MAP -> object(signed(argument), depth);
      case TAG -> tagged(argument);
      default -> simple(head & 0x1f, argument);
    };
  }

  private long argument(int head) throws MalformedException {
    int small = head & 0x1f;
    if (small > 27) {
      throw malformed("a length is indefinite");
    }
    return small < 24 ? small : number(1 << (small - 24));
  }

  private Value list(long size, int depth) throws MalformedException {
    List<Value> items = new ArrayList<>();
    for (long i = 0; i < size; i++) {
      items.add(value(depth + 1));
    }
    return new ListValue(items);
  }

  private Value object(long size, int depth) throws MalformedException {
    ObjectValue.Builder members = ObjectValue.builder();
    for (long i = 0; i < size; i++) {
      if (!(value(depth + 1) instanceof TextValue(String name))) {
        throw malformed("a key is not a string");
      }
      members.put(name, value(depth + 1));
    }
    return members.build();
  }

  private Value tagged(long tag) throws MalformedException {
    int head = (int) number(1);
    if (tag != BASE64_TAG || head >> 5 != BYTES) {
      throw malformed("the tag " + Long.toUnsignedString(tag) + " is unknown");
    }
    return Value.of(Base64.getEncoder().encodeToString(take(argument(head))));
  }

  private static Value simple(int type, long bits) throws MalformedException {
    return switch (type) {
      case 20 -> Value.of(false);
      case 21 -> Value.of(true);
      case 22 -> NullValue.NULL;
      case 25 -> finite(Float.float16ToFloat((short) bits));
      case 26 -> finite(Float.intBitsToFloat((int) bits));
      case 27 -> finite(Double.longBitsToDouble(bits));
      default -> throw malformed("the simple value " + bits + " is unknown");
    };
  }

  private static Value finite(double number) throws MalformedException {
    if (!Double.isFinite(number)) {
      throw malformed("a number is not finite");
    }
    return NumberValue.of(number);
  }

  private static long signed(long unsigned) throws MalformedException {
    if (unsigned < 0) {
      throw malformed("a number is too large");
    }
    return unsigned;
  }

  private long number(int length) throws MalformedException {
    long number = 0;
    for (byte next : take(length)) {
      number = (number << 8) | Byte.toUnsignedInt(next);
    }
    return number;
  }

  private byte[] take(long length) throws MalformedException {
    if (signed(length) > bytes.length - position) {
      throw malformed("the data ends within a value");
    }
    int start = position;
    position += (int) length;
    return Arrays.copyOfRange(bytes, start, position);
  }

  private static MalformedException malformed(String what) {
    return new MalformedException("cbor: " + what);
  }
}
