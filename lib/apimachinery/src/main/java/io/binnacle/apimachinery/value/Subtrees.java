package io.binnacle.apimachinery.value;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Relates the subtrees of an object to those of a similar one, such as its stored version. The
/// *counterpart* of a subtree is at the same place in the other object, except that items of a list
/// may have moved. A JSON null stands for a missing counterpart. Pure.
///
/// A pass over an object can skip each subtree that is the same instance as its counterpart in an
/// object that the pass is known to leave unchanged.
public final class Subtrees {
  private Subtrees() {}

  /// Compares by identity.
  @SuppressWarnings("ReferenceEquality")
  public static boolean isSame(Value one, Value other) {
    return one == other;
  }

  /// Returns the counterpart of a whole object.
  ///
  /// @param other the other object; empty if there is none
  public static Value rootCounterpart(ObjectValue other) {
    return other.isEmpty() ? NullValue.NULL : other;
  }

  /// Returns the counterpart of the member at a position.
  ///
  /// @param counterpart the counterpart of `object`
  public static Value memberCounterpart(ObjectValue object, int position, Value counterpart) {
    if (!(counterpart instanceof ObjectValue other)) {
      return NullValue.NULL;
    }
    String name = object.nameAt(position);
    boolean isInPlace = position < other.size() && other.nameAt(position).equals(name);
    int found = isInPlace ? position : other.positionOf(name);
    return found < 0 ? NullValue.NULL : other.valueAt(found);
  }

  /// Returns the counterpart of the item at an index: the same instance if the other list has it at
  /// the same distance from its end, as after an insertion or removal; otherwise the item at the
  /// same index.
  ///
  /// @param counterpart the counterpart of `list`
  public static Value itemCounterpart(ListValue list, int index, Value counterpart) {
    if (!(counterpart instanceof ListValue other)) {
      return NullValue.NULL;
    }
    Value moved = movedItem(list, index, other);
    return isSame(moved, list.get(index)) ? moved : itemOrNull(other, index);
  }

  private static Value movedItem(ListValue list, int index, ListValue other) {
    int shift = other.size() - list.size();
    return shift == 0 ? NullValue.NULL : itemOrNull(other, index + shift);
  }

  private static Value itemOrNull(ListValue list, int index) {
    return index >= 0 && index < list.size() ? list.get(index) : NullValue.NULL;
  }

  /// Returns `object` with each subtree replaced by its counterpart in `other` if the two have the
  /// same JSON text. Unlike `equals`, this considers the order of members.
  public static ObjectValue share(ObjectValue object, ObjectValue other) {
    return other.isEmpty() || isSame(object, other) ? object : shareMembers(object, other);
  }

  /// Like [#share(ObjectValue, ObjectValue)], for any value.
  public static Value share(Value value, Value other) {
    if (isSame(value, other)) {
      return value;
    }
    if (value instanceof ObjectValue object) {
      return other instanceof ObjectValue another ? shareMembers(object, another) : value;
    }
    if (value instanceof ListValue list) {
      return other instanceof ListValue another ? shareItems(list, another) : value;
    }
    return value.equals(other) ? other : value;
  }

  private static ObjectValue shareMembers(ObjectValue object, ObjectValue other) {
    // Null as long as the result can be the other object.
    ObjectRewriter result = object.size() == other.size() ? null : new ObjectRewriter(object);
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      Value member = share(object.valueAt(i), memberCounterpart(object, i, other));
      if (result == null) {
        if (isSame(member, other.valueAt(i)) && name.equals(other.nameAt(i))) {
          continue;
        }
        result = new ObjectRewriter(object);
        for (int earlier = 0; earlier < i; earlier++) {
          result.append(object.nameAt(earlier), other.valueAt(earlier));
        }
      }
      result.append(name, member);
    }
    return result == null ? other : result.build();
  }

  private static ListValue shareItems(ListValue list, ListValue other) {
    Value[] items = new Value[list.size()];
    boolean isOther = list.size() == other.size();
    boolean isUnchanged = true;
    for (int i = 0; i < items.length; i++) {
      Value item = list.get(i);
      Value moved = movedItem(list, i, other);
      // Sharing with both candidates would take exponential time in nested lists.
      items[i] = hasSameText(item, moved) ? moved : share(item, itemOrNull(other, i));
      isOther = isOther && isSame(items[i], other.get(i));
      isUnchanged &= isSame(items[i], item);
    }
    if (isOther) {
      return other;
    }
    return isUnchanged ? list : new ListValue(List.of(items));
  }

  private static boolean hasSameText(Value one, Value other) {
    if (isSame(one, other)) {
      return true;
    }
    if (one instanceof ObjectValue object && other instanceof ObjectValue another) {
      boolean same = object.size() == another.size();
      for (int i = 0; same && i < object.size(); i++) {
        same =
            object.nameAt(i).equals(another.nameAt(i))
                && hasSameText(object.valueAt(i), another.valueAt(i));
      }
      return same;
    }
    if (one instanceof ListValue list && other instanceof ListValue another) {
      boolean same = list.size() == another.size();
      for (int i = 0; same && i < list.size(); i++) {
        same = hasSameText(list.get(i), another.get(i));
      }
      return same;
    }
    return one.equals(other);
  }
}
