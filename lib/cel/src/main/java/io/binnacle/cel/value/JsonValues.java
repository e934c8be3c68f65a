package io.binnacle.cel.value;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Converts JSON values without a schema to CEL values. Objects and lists are not copied. Pure.
public final class JsonValues {
  private JsonValues() {}

  public static CelValue of(Value value) {
    return convert(value, /* unescapes= */ false);
  }

  /// Returns a value whose members are found by escaped names too, at every depth:
  /// `claims.kubernetes__dot__io` reads `kubernetes.io`.
  public static CelValue withEscapedNames(Value value) {
    return convert(value, /* unescapes= */ true);
  }

  private static CelValue convert(Value value, boolean unescapes) {
    return switch (value) {
      case ObjectValue object -> new PlainObject(object, unescapes);
      case ListValue list -> new PlainList(list, unescapes);
      case TextValue(String text) -> new CelString(text);
      case NumberValue.IntegerNumber(long number) -> new CelInt(number);
      case NumberValue.FloatNumber number -> new CelDouble(number.number());
      case BoolValue flag -> CelBool.of(flag.flag());
      case NullValue _ -> CelNull.NULL;
    };
  }

  /// Returns a value as if it had no schema, so that a date in an object is a string again. Before
  /// 1.37, upstream does this to the value of an optional variable each time an expression reads
  /// it.
  public static CelValue withoutSchema(CelValue value) {
    return switch (value) {
      case TypedObject object -> of(object.members());
      case TypedList list -> list.json().map(JsonValues::of).orElse(list);
      case PreservedValue(Value preserved) -> of(preserved);
      case TypeValue(String name) -> new CelString(name);
      case CelOptional optional ->
          optional.hasValue() ? withoutSchema(optional.value()) : CelNull.NULL;
      case OpaqueValue<?> opaque ->
          new CelError("unsupported conversion to ref.Val: (" + opaque.typeName() + ")" + opaque);
      default -> value;
    };
  }

  /// A list without a schema.
  static final class PlainList extends CelList {
    private final ListValue items;
    private final boolean unescapes;

    private PlainList(ListValue items, boolean unescapes) {
      this.items = items;
      this.unescapes = unescapes;
    }

    @Override
    public int size() {
      return items.size();
    }

    @Override
    public CelValue get(int index) {
      return convert(items.get(index), unescapes);
    }

    @Override
    public boolean isZero() {
      return items.isEmpty();
    }
  }

  /// An object without a schema.
  static final class PlainObject extends CelMap {
    private final ObjectValue members;
    private final boolean unescapes;

    private PlainObject(ObjectValue members, boolean unescapes) {
      this.members = members;
      this.unescapes = unescapes;
    }

    ObjectValue members() {
      return members;
    }

    @Override
    public int size() {
      return members.size();
    }

    @Override
    public CelValue find(CelValue key) {
      if (!(key instanceof CelString(String name))) {
        return ABSENT;
      }
      int position = members.positionOf(unescapes ? EscapedName.property(name).orElse(name) : name);
      return position < 0 ? ABSENT : convert(members.valueAt(position), unescapes);
    }

    @Override
    public List<CelValue> keys() {
      List<CelValue> keys = new ArrayList<>(members.size());
      for (int i = 0; i < members.size(); i++) {
        keys.add(new CelString(members.nameAt(i)));
      }
      return keys;
    }

    @Override
    public boolean isZero() {
      return members.isEmpty();
    }
  }
}
