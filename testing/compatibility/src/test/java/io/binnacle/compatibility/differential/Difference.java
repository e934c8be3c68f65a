package io.binnacle.compatibility.differential;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// One value that the two servers disagree on after a step.
///
/// @param path such as `events.0.object.spec.type`
/// @param binnacle the value in JSON, or [#ABSENT]
record Difference(String path, String binnacle, String kubernetes) {
  static final String ABSENT = "nothing";

  private static final int SHOWN = 600;

  static List<Difference> between(JsonElement binnacle, JsonElement kubernetes) {
    List<Difference> found = new ArrayList<>();
    compare("", binnacle, kubernetes, found);
    return found;
  }

  private static void compare(
      String path, JsonElement ours, JsonElement theirs, List<Difference> found) {
    boolean areAlike =
        (ours.isJsonObject() && theirs.isJsonObject())
            || (ours.isJsonArray() && theirs.isJsonArray());
    if (!areAlike) {
      if (!ours.toString().equals(theirs.toString())) {
        found.add(new Difference(path, ours.toString(), theirs.toString()));
      }
      return;
    }
    List<String> ourSteps = steps(ours);
    List<String> theirSteps = steps(theirs);
    Set<String> all = new LinkedHashSet<>(theirSteps);
    all.addAll(ourSteps);
    for (String step : all) {
      String below = path.isEmpty() ? step : path + "." + step;
      if (!ourSteps.contains(step)) {
        found.add(new Difference(below, ABSENT, Json.at(theirs, step).toString()));
      } else if (!theirSteps.contains(step)) {
        found.add(new Difference(below, Json.at(ours, step).toString(), ABSENT));
      } else {
        compare(below, Json.at(ours, step), Json.at(theirs, step), found);
      }
    }
  }

  private static List<String> steps(JsonElement value) {
    return value instanceof JsonArray list
        ? IntStream.range(0, list.size()).mapToObj(String::valueOf).toList()
        : List.copyOf(((JsonObject) value).keySet());
  }

  /// Whether each side is absent, null, or an empty list or object.
  boolean isBetweenEmptyValues() {
    return Set.of(ABSENT, "null", "[]", "{}").containsAll(List.of(binnacle, kubernetes));
  }

  boolean isInStoredContent() {
    return path.startsWith("stored") && !path.equals("stored.metadata.resourceVersion");
  }

  /// The same for the same bug in different sequences.
  String signature() {
    return path.replaceAll("\\.\\d+\\b", "");
  }

  @Override
  public String toString() {
    return "%s\n    Binnacle:   %s\n    Kubernetes: %s"
        .formatted(path, shortened(binnacle), shortened(kubernetes));
  }

  private static String shortened(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
