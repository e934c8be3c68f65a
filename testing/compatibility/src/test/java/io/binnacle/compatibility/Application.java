package io.binnacle.compatibility;

import java.util.List;
import java.util.Map;

/// An entry of `applications.yaml`, which tells what its components mean.
record Application(String name, HelmChart chart, String values, String upgrade) {

  static List<Application> all(String yaml) {
    return Values.list(Values.load(yaml)).stream().map(Values::map).map(Application::of).toList();
  }

  private static Application of(Map<String, Object> entry) {
    return new Application(
        String.valueOf(entry.get("name")),
        HelmChart.of(entry),
        String.valueOf(entry.getOrDefault("values", "")),
        String.valueOf(entry.get("upgrade")));
  }

  @Override
  public String toString() {
    return name;
  }
}
