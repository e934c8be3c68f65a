package io.binnacle.cel.plugin;

import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.EscapedName;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Converts JSON values to CEL values whose members are found by escaped names too, at every depth:
/// `claims.kubernetes__dot__io` reads `kubernetes.io`.
final class EscapableValues {
  private EscapableValues() {}

  static CelValue of(Value value) {
    return switch (value) {
      case ObjectValue object -> new Members(object);
      case ListValue list -> new Items(list);
      default -> JsonValues.of(value);
    };
  }

  private static final class Members extends CelMap {
    private final ObjectValue members;

    Members(ObjectValue members) {
      this.members = members;
    }

    @Override
    public int size() {
      return members.size();
    }

    @Override
    public CelValue find(CelValue key) {
      return key instanceof CelString(String identifier)
          ? members
              .get(EscapedName.property(identifier).orElse(identifier))
              .map(EscapableValues::of)
              .orElse(ABSENT)
          : ABSENT;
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

  private static final class Items extends CelList {
    private final ListValue items;

    Items(ListValue items) {
      this.items = items;
    }

    @Override
    public int size() {
      return items.size();
    }

    @Override
    public CelValue get(int index) {
      return EscapableValues.of(items.get(index));
    }

    @Override
    public boolean isZero() {
      return items.isEmpty();
    }
  }
}
