package io.binnacle.cel.value;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A map that an expression creates. Numbers of different types are the same key if they are equal:
/// `1.0` finds the entry of `1`.
///
/// A map that a comprehension fills, its accumulator, is mutable and confined to one evaluation.
/// All others are immutable.
public final class CreatedMap extends CelMap {
  private static final double BEYOND_LONG = 0x1p63;
  private static final double BEYOND_UNSIGNED = 0x1p64;

  private final Map<CelValue, CelValue> entries;
  private final boolean isAccumulator;

  private CreatedMap(Map<CelValue, CelValue> entries, boolean isAccumulator) {
    this.entries = entries;
    this.isAccumulator = isAccumulator;
  }

  /// @param entries the entries, which must not change afterwards
  public static CreatedMap of(Map<CelValue, CelValue> entries) {
    return new CreatedMap(entries, /* isAccumulator= */ false);
  }

  /// Returns an empty map for a comprehension to fill.
  public static CreatedMap accumulator() {
    return new CreatedMap(new LinkedHashMap<>(), /* isAccumulator= */ true);
  }

  public boolean isAccumulator() {
    return isAccumulator;
  }

  /// Returns an immutable map with the same entries. This map must not change afterwards, since the
  /// two share them.
  public CreatedMap toImmutable() {
    return of(entries);
  }

  /// Returns a map with one more entry; an error if it has the key already. Changes an accumulator
  /// itself, and copies other maps.
  @SuppressWarnings("ReferenceEquality")
  public static CelValue insert(CelMap map, CelValue key, CelValue value) {
    if (map.find(key) != ABSENT) {
      return new CelError("insert failed: key " + key + " already exists");
    }
    if (map instanceof CreatedMap created && created.isAccumulator) {
      created.entries.put(key, value);
      return created;
    }
    Map<CelValue, CelValue> copy = new LinkedHashMap<>();
    for (CelValue known : map.keys()) {
      copy.put(known, map.get(known));
    }
    copy.put(key, value);
    return of(copy);
  }

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public List<CelValue> keys() {
    return List.copyOf(entries.keySet());
  }

  @Override
  public CelValue find(CelValue key) {
    CelValue value = entries.get(key);
    if (value != null) {
      return value;
    }
    return switch (key) {
      case CelInt(long number) when number >= 0 -> findExact(new CelUint(number));
      case CelUint(long number) when number >= 0 -> findExact(new CelInt(number));
      case CelDouble(double number) when number == Math.rint(number) -> findWholeNumber(number);
      default -> ABSENT;
    };
  }

  private CelValue findExact(CelValue key) {
    return entries.getOrDefault(key, ABSENT);
  }

  @SuppressWarnings("ReferenceEquality")
  private CelValue findWholeNumber(double number) {
    CelValue signed =
        Math.abs(number) < BEYOND_LONG ? findExact(new CelInt((long) number)) : ABSENT;
    return signed == ABSENT && number >= 0 && number < BEYOND_UNSIGNED
        ? findExact(new CelUint(new BigDecimal(number).toBigInteger().longValue()))
        : signed;
  }

  @Override
  public boolean isZero() {
    return entries.isEmpty();
  }
}
