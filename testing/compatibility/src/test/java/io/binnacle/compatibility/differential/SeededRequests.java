package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Makes the requests of the seeds of one kind. Each request is compared, including those whose
/// responses decide which requests follow. Not thread-safe.
final class SeededRequests {
  private static final String DRY_RUN = "dryRun=All";

  /// The subresources that take the whole object.
  private static final List<String> UPDATED =
      List.of("status", "resize", "ephemeralcontainers", "approval", "finalize");

  private final Kind kind;
  private final BiFunction<Sequence.Target, List<Step>, List<JsonElement>> comparison;
  private final FieldVariations variations = new FieldVariations();
  private final FieldVariations statusVariations = new FieldVariations();
  private final Map<JsonElement, Boolean> accepted = new HashMap<>();

  /// @param comparison plays steps on both servers, and returns kube-apiserver's responses
  SeededRequests(Kind kind, BiFunction<Sequence.Target, List<Step>, List<JsonElement>> comparison) {
    this.kind = kind;
    this.comparison = comparison;
  }

  void compare(Seed seed) {
    Optional<JsonElement> valid = firstValid(seed.first());
    valid.ifPresent(this::vary);
    if (!kind.stored()) {
      return;
    }
    JsonElement stored = valid.or(() -> firstValid(new JsonObject())).orElseThrow();
    if (!seed.subresource().isEmpty()) {
      String method = seed.object().isJsonNull() ? "GET" : "POST";
      String path = target(stored).path() + "/" + seed.subresource();
      playOn(stored, List.of(Step.of(method, path, seed.object())));
    } else if (!seed.old().isJsonNull()) {
      firstValid(seed.object()).ifPresent(this::vary);
      update(stored, seed.object());
    } else if (hasStatus(seed.object())) {
      update(withoutStatus(stored), seed.object());
    }
  }

  /// Returns the first completion of an object that kube-apiserver would create.
  private Optional<JsonElement> firstValid(JsonElement object) {
    for (JsonElement completion : Seed.completions(object, kind)) {
      if (accepted.computeIfAbsent(completion, this::isAccepted)) {
        return Optional.of(completion);
      }
    }
    return Optional.empty();
  }

  private boolean isAccepted(JsonElement object) {
    List<Step> steps = List.of(create(object).withParameter(DRY_RUN));
    return Responses.isSuccess(comparison.apply(target(object), steps).getFirst());
  }

  /// Replaces a stored object through each of its paths.
  private void update(JsonElement stored, JsonElement object) {
    List<String> paths = new ArrayList<>(List.of(target(stored).path()));
    UPDATED.stream()
        .filter(kind.subresources()::containsKey)
        .forEach(subresource -> paths.add(paths.getFirst() + "/" + subresource));
    List<Step> steps = new ArrayList<>();
    for (JsonElement completion : Seed.completions(object, kind)) {
      JsonElement body = completion;
      for (String field : List.of("name", "namespace")) {
        body =
            Edit.set(List.of("metadata", field), Json.at(stored, "metadata", field)).applyTo(body);
      }
      for (String path : paths) {
        steps.add(Step.of("PUT", path, body));
      }
    }
    List<JsonElement> responses = playOn(stored, steps);
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).path().endsWith("/status") && Responses.isSuccess(responses.get(i))) {
        JsonElement status = Json.at(steps.get(i).body(), "status");
        varyStatus(Edit.set(List.of("status"), status).applyTo(stored));
      }
    }
  }

  /// Sends each variation of a valid object as a new object, and as a change.
  private void vary(JsonElement valid) {
    JsonElement object = withoutStatus(valid);
    List<Edit> edits = variations.ofNewFields(object);
    if (edits.isEmpty()) {
      return;
    }
    var _ =
        comparison.apply(
            target(object),
            edits.stream()
                .map(edit -> create(edit.applyTo(object)).withParameter(DRY_RUN))
                .toList());
    if (kind.stored()) {
      playOn(object, patches(target(object).path(), object, edits));
    }
  }

  private void varyStatus(JsonElement object) {
    List<Edit> edits =
        statusVariations.ofNewFields(Json.object("status", Json.at(object, "status")));
    if (!edits.isEmpty()) {
      playOn(object, patches(target(object).path() + "/status", object, edits));
    }
  }

  private static List<Step> patches(String path, JsonElement object, List<Edit> edits) {
    return edits.stream()
        .map(edit -> Step.patch(path, "json-patch+json", edit.asJsonPatch(object)))
        .toList();
  }

  /// Stores an object with its status, and returns the responses to dry runs of the steps.
  private List<JsonElement> playOn(JsonElement stored, List<Step> steps) {
    List<Step> all = new ArrayList<>(List.of(create(stored)));
    if (hasStatus(stored)) {
      JsonElement status = Json.object("status", Json.at(stored, "status"));
      all.add(Step.patch(target(stored).path() + "/status", "merge-patch+json", status));
    }
    int first = all.size();
    steps.forEach(step -> all.add(step.withParameter(DRY_RUN)));
    return comparison.apply(target(stored), all).subList(first, all.size());
  }

  private Step create(JsonElement object) {
    return Step.of("POST", target(object).collection(), object);
  }

  private Sequence.Target target(JsonElement object) {
    return new Sequence.Target(
        kind.collection().replace("$name", escaped(object, "namespace")), escaped(object, "name"));
  }

  private static String escaped(JsonElement object, String field) {
    return URLEncoder.encode(Json.text(object, "metadata", field), StandardCharsets.UTF_8)
        .replace("+", "%20");
  }

  private boolean hasStatus(JsonElement object) {
    return kind.subresources().containsKey("status") && isSet(Json.at(object, "status"));
  }

  private JsonElement withoutStatus(JsonElement object) {
    Edit removal = Edit.remove(List.of("status"));
    return kind.subresources().containsKey("status") && removal.fits(object)
        ? removal.applyTo(object)
        : object;
  }

  /// Go writes the zero values of some fields that a test has not set.
  private static boolean isSet(JsonElement value) {
    return value instanceof JsonObject object
        ? object.asMap().values().stream().anyMatch(SeededRequests::isSet)
        : Stream.of("null", "0", "false", "\"\"").noneMatch(value.toString()::equals);
  }
}
