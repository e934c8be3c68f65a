package io.binnacle.cel.plugin;

import io.binnacle.cel.library.QuantityLibrary;
import io.binnacle.cel.library.SemverLibrary;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Makes the variable `device` of selectors from a device of a ResourceSlice.
final class DeviceValue {
  private static final CelValue EMPTY = new Members(Map.of(), CelMap.ABSENT);

  private DeviceValue() {}

  static CelValue of(String driver, ObjectValue device) {
    return new Members(
        Map.of(
            "driver",
            new CelString(driver),
            "allowMultipleAllocations",
            CelBool.of(device.flag("allowMultipleAllocations")),
            "attributes",
            byDomain(driver, device, "attributes", DeviceValue::attribute),
            "capacity",
            byDomain(driver, device, "capacity", DeviceValue::capacity)),
        CelMap.ABSENT);
  }

  /// Names without a domain are the driver's. Every domain can be read, so that a selector can ask
  /// whether a device has an attribute.
  private static CelValue byDomain(
      String driver, ObjectValue device, String field, Function<ObjectValue, CelValue> converter) {
    ObjectValue entries = device.object(field).orElse(ObjectValue.empty());
    Map<String, Map<String, CelValue>> grouped = new LinkedHashMap<>();
    for (String name : entries.names()) {
      int slash = name.indexOf('/');
      grouped
          .computeIfAbsent(
              slash < 0 ? driver : name.substring(0, slash), _ -> new LinkedHashMap<>())
          .put(
              name.substring(slash + 1),
              converter.apply(entries.object(name).orElse(ObjectValue.empty())));
    }
    Map<String, CelValue> domains = new LinkedHashMap<>();
    grouped.forEach((domain, values) -> domains.put(domain, new Members(values, CelMap.ABSENT)));
    return new Members(domains, EMPTY);
  }

  /// An attribute has one member, named after its type.
  private static CelValue attribute(ObjectValue attribute) {
    if (attribute.has("versions")) {
      return CelList.of(
          attribute.items("versions").stream()
              .map(
                  version ->
                      SemverLibrary.parse(((TextValue) version).text(), /* tolerant= */ false))
              .toList());
    }
    return attribute
        .text("version")
        .map(version -> SemverLibrary.parse(version, /* tolerant= */ false))
        .orElseGet(() -> attribute.isEmpty() ? CelMap.ABSENT : JsonValues.of(attribute.valueAt(0)));
  }

  private static CelValue capacity(ObjectValue capacity) {
    return QuantityLibrary.parse(capacity.text("value").orElse("0"));
  }

  private static final class Members extends CelMap {
    private final Map<String, CelValue> members;
    private final CelValue otherwise;

    /// @param otherwise the value of all other keys
    Members(Map<String, CelValue> members, CelValue otherwise) {
      this.members = members;
      this.otherwise = otherwise;
    }

    @Override
    public int size() {
      return members.size();
    }

    @Override
    public CelValue find(CelValue key) {
      return key instanceof CelString(String name) ? members.getOrDefault(name, otherwise) : ABSENT;
    }

    @Override
    public CelValue contains(CelValue key) {
      return CelBool.of(key instanceof CelString(String name) && members.containsKey(name));
    }

    @Override
    public List<CelValue> keys() {
      return members.keySet().stream().<CelValue>map(CelString::new).toList();
    }
  }
}
