package io.binnacle.apis.golden;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.TestResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;

/// Tables of facts, a YAML file each, and their rows as tests.
public final class FactTables {
  private FactTables() {}

  /// A container for each of the tables in the folder of a test's resources.
  ///
  /// @param test whose resources they are
  /// @param one the name of one of them
  /// @param rows makes the tests of a table
  public static Stream<DynamicContainer> of(
      Class<?> test, String one, Function<ObjectValue, List<DynamicTest>> rows) throws IOException {
    Path folder = TestResources.path(test, one).getParent();
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml"))
          .sorted()
          .map(
              file ->
                  DynamicContainer.dynamicContainer(
                      file.getFileName().toString(), rows.apply(read(file))))
          .toList()
          .stream();
    }
  }

  private static ObjectValue read(Path file) {
    try {
      return (ObjectValue) YamlReader.parse(Files.readString(file)).value();
    } catch (IOException | MalformedException e) {
      throw new AssertionError(file + ": " + e, e);
    }
  }

  /// Returns the features under which a row holds. The row, or else its table, can have a version,
  /// as in `kubernetes: "1.37"`, and gates, as in `gates: {HPAScaleToZero: false}`.
  public static KubernetesFeatures features(ObjectValue table, ObjectValue row) {
    KubernetesRelease release =
        row.text("kubernetes")
            .or(() -> table.text("kubernetes"))
            .map(KubernetesRelease::of)
            .orElse(Kinds.RECORDED);
    Optional<ObjectValue> gates = row.object("gates").or(() -> table.object("gates"));
    if (gates.isEmpty()) {
      return release.defaults();
    }
    Map<String, Boolean> set = new HashMap<>();
    gates
        .get()
        .names()
        .forEach(name -> set.put(name, gates.get().get(name).orElseThrow().equals(BoolValue.TRUE)));
    return release.features(set);
  }

  /// The object with the values at JSON pointers replaced, added (`-` for the end of a list) or, by
  /// null, removed.
  public static ObjectValue changed(ObjectValue object, ObjectValue change) {
    Value changed = object;
    for (String pointer : change.names()) {
      List<String> steps = List.of(pointer.substring(1).split("/", -1));
      Optional<Value> value = change.get(pointer).filter(v -> !(v instanceof NullValue));
      changed = set(changed, steps, value);
    }
    return (ObjectValue) changed;
  }

  private static Value set(Value target, List<String> steps, Optional<Value> value) {
    String step = steps.getFirst().replace("~1", "/").replace("~0", "~");
    List<String> rest = steps.subList(1, steps.size());
    if (target instanceof ListValue list) {
      List<Value> items = new ArrayList<>(list.items());
      int index = step.equals("-") ? items.size() : Integer.parseInt(step);
      Value item = index < items.size() ? items.get(index) : ObjectValue.empty();
      Optional<Value> next = rest.isEmpty() ? value : Optional.of(set(item, rest, value));
      if (index < items.size()) {
        items.remove(index);
      }
      next.ifPresent(v -> items.add(index, v));
      return new ListValue(items);
    }
    ObjectValue object = target instanceof ObjectValue o ? o : ObjectValue.empty();
    Optional<Value> next =
        rest.isEmpty()
            ? value
            : Optional.of(set(object.get(step).orElse(ObjectValue.empty()), rest, value));
    return next.isPresent() ? object.with(step, next.get()) : object.without(step);
  }
}
