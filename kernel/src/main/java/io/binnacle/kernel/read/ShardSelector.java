package io.binnacle.kernel.read;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Selects objects by the hash of their UID or namespace: the parameter `shardSelector` of a list,
/// such as `shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')`. Several
/// ranges are joined by `||`. Immutable.
final class ShardSelector {
  private static final String PREFIX = "object.metadata.";
  private static final List<String> FIELDS = List.of(PREFIX + "uid", PREFIX + "namespace");
  private static final String END_OF_HASHES = "0x10000000000000000";
  private static final Pattern HASH = Pattern.compile("0x[0-9a-f]{16}");
  private static final Pattern CALL =
      Pattern.compile(
          "([(\\s]*+)shardRange\\s*+\\(\\s*+([\\w.]++)\\s*+,\\s*+(['\"])(\\w*+)\\3\\s*+,\\s*+(['\"])(\\w*+)\\5\\s*+\\)([)\\s]*+)");
  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /// The unsigned hashes from `first` to `last`, both included.
  private record HashRange(long first, long last) {
    boolean contains(long hash) {
      return Long.compareUnsigned(hash, first) >= 0 && Long.compareUnsigned(hash, last) <= 0;
    }
  }

  private final String field;
  private final List<HashRange> ranges;
  private final String canonical;

  private ShardSelector(String field, List<HashRange> ranges, String canonical) {
    this.field = field;
    this.ranges = List.copyOf(ranges);
    this.canonical = canonical;
  }

  /// @throws io.binnacle.apimachinery.error.ApiException 400 if the text is no selector
  static ShardSelector parse(String text) {
    if (text.isBlank()) {
      throw invalid("empty shard selector is not allowed; omit the parameter for unfiltered lists");
    }
    String field = "";
    List<HashRange> ranges = new ArrayList<>();
    StringJoiner canonical = new StringJoiner(" || ");
    long open = 0;
    for (String alternative : text.split("\\|\\|", -1)) {
      Matcher call = CALL.matcher(alternative);
      if (!call.matches()) {
        throw malformed();
      }
      open += parentheses(call.group(1)) - parentheses(call.group(7));
      if (open < 0) {
        throw malformed();
      }
      field = checkedField(call.group(2), field);
      ranges.add(range(call.group(4), call.group(6)));
      canonical.add("shardRange(%s, '%s', '%s')".formatted(field, call.group(4), call.group(6)));
    }
    if (open != 0) {
      throw malformed();
    }
    return new ShardSelector(field.substring(PREFIX.length()), ranges, canonical.toString());
  }

  private static long parentheses(String text) {
    return text.chars().filter(c -> c == '(' || c == ')').count();
  }

  /// @param earlier the field of the ranges before this one; empty for the first
  private static String checkedField(String field, String earlier) {
    if (!FIELDS.contains(field)) {
      throw invalid(
          "unsupported field path "
              + FieldError.quote(field)
              + "; supported: "
              + String.join(", ", FIELDS));
    }
    if (!earlier.isEmpty() && !earlier.equals(field)) {
      throw invalid(
          "all shard ranges must use the same field, got %s and %s"
              .formatted(FieldError.quote(earlier), FieldError.quote(field)));
    }
    return field;
  }

  private static HashRange range(String start, String end) {
    BigInteger first = bound(start, "hexStart");
    BigInteger after = bound(end, "hexEnd");
    if (first.compareTo(after) >= 0) {
      throw invalid("shard range start " + start + " must be less than end " + end);
    }
    return new HashRange(first.longValue(), after.longValue() - 1);
  }

  private static BigInteger bound(String text, String name) {
    if (!HASH.matcher(text).matches() && !text.equals(END_OF_HASHES)) {
      throw invalid(
          name + " must be a 0x-prefixed 16-digit hex value, got " + FieldError.quote(text));
    }
    return new BigInteger(text.substring(2), 16);
  }

  private static ApiException malformed() {
    return invalid("expected shardRange(FIELD, 'START', 'END') calls, joined by ||");
  }

  private static ApiException invalid(String problem) {
    return ApiErrors.badRequest("invalid shard selector: " + problem);
  }

  /// Returns the member of `metadata` that decides: `uid` or `namespace`.
  String field() {
    return field;
  }

  /// @param value an object's [#field]
  boolean matches(String value) {
    long hash = FNV_OFFSET;
    for (byte each : value.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ Byte.toUnsignedInt(each)) * FNV_PRIME;
    }
    for (HashRange range : ranges) {
      if (range.contains(hash)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the form in which a list repeats the selector.
  @Override
  public String toString() {
    return canonical;
  }
}
