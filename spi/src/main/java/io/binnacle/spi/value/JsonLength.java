package io.binnacle.spi.value;

/// Computes the length of the compact JSON that [JsonEncoder] writes. A buffer that grows and is
/// then trimmed takes three to five times the memory of one that has the right size. Pure.
final class JsonLength {
  private static final int UNICODE_ESCAPE = 6;

  private JsonLength() {}

  static int of(Value value) {
    return Math.toIntExact(
        switch (value) {
          case TextValue text -> ofText(text.text());
          case ObjectValue object -> ofObject(object);
          case ListValue list -> ofList(list);
          case NumberValue.IntegerNumber integer -> ofInteger(integer.number());
          case NumberValue.FloatNumber floating -> floating.text().length();
          case BoolValue flag -> Boolean.toString(flag.flag()).length();
          case NullValue _ -> "null".length();
        });
  }

  private static long ofObject(ObjectValue object) {
    byte[] kept = object.json;
    if (kept != null) {
      return kept.length;
    }
    long length = bracketsAndCommas(object.size());
    for (int i = 0; i < object.size(); i++) {
      length += ofText(object.nameAt(i)) + ":".length() + of(object.valueAt(i));
    }
    return length;
  }

  private static long ofList(ListValue list) {
    long length = bracketsAndCommas(list.size());
    for (int i = 0; i < list.size(); i++) {
      length += of(list.get(i));
    }
    return length;
  }

  private static int bracketsAndCommas(int items) {
    return 2 + Math.max(0, items - 1);
  }

  private static int ofInteger(long number) {
    int length = number < 0 ? 2 : 1;
    for (long rest = number / 10; rest != 0; rest /= 10) {
      length++;
    }
    return length;
  }

  private static long ofText(String text) {
    int i = 0;
    while (i < text.length() && JsonEncoder.isPlain(text.charAt(i))) {
      i++;
    }
    long length = 2L + i;
    while (i < text.length()) {
      int point = text.codePointAt(i);
      length += JsonEncoder.isPlain(point) ? 1 : ofSpecial(point);
      i += Character.charCount(point);
    }
    return length;
  }

  private static int ofSpecial(int point) {
    if (point < 0x80 || point == 0x2028 || point == 0x2029) {
      return "\"\\\n\r\t\b\f".indexOf(point) >= 0 ? 2 : UNICODE_ESCAPE;
    }
    return JsonEncoder.utf8Length(point);
  }
}
