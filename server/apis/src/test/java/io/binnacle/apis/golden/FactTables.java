package io.binnacle.apis.golden;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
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
      Class<?> test, String one, Function<ObjectValue, List<DynamicTest>> rows)
      throws IOException, URISyntaxException {
    Path folder = Path.of(test.getResource(one).toURI()).getParent();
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
            .orElse(KubernetesRelease.DEFAULT);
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
}
