package io.binnacle.compatibility.differential;

import java.util.function.Predicate;
import java.util.Optional;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Draws the next step of a sequence from the current state of its object. Used by one thread.
final class StepGenerator {
  /// Most random edits are invalid, and a sequence gets far only with valid ones.
  private static final int TRIES = 5;

  private static final List<String> MANAGERS = List.of("helm", "operator", "user");

  private final Dice dice;
  private final RandomValues values;
  private final Session session;
  private final Predicate<Step> isAllowed;

  /// What was last drawn for each manager and path. It need not have been accepted.
  private final Map<String, JsonElement> configurations = new HashMap<>();

  /// Where a write goes.
  ///
  /// @param object what a `GET` of the path returns
  /// @param focus the field that most edits should be in, or an empty string
  private record View(String path, Schema schema, JsonElement object, String focus) {}

  /// @param isAllowed counts a step, and returns whether it may be played on the current object
  StepGenerator(Dice dice, Session session, Predicate<Step> isAllowed) {
    this.isAllowed = isAllowed;
    this.dice = dice;
    this.values = new RandomValues(dice);
    this.session = session;
  }

  Step next(Kind kind) {
    Step first = draw(kind);
    if (isAllowed.test(first)) {
      return first;
    }
    // In some states, every write in this version is excluded. That counts as one exclusion.
    return Stream.generate(() -> draw(kind))
        .limit(TRIES - 1)
        .filter(step -> !ExcludedSteps.contain(step, session.stored()))
        .findFirst()
        .orElse(Step.of("GET", kind.objectPath()));
  }

  /// Returns the step that sends the last one again, as a controller does.
  Optional<Step> repetition(Step last) {
    boolean isIdle = !last.mutations().isEmpty() && session.hasIdleMutation(last);
    return Optional.of(isIdle ? last.withoutMutation() : last).filter(isAllowed);
  }

  private Step draw(Kind kind) {
    boolean wantsValid = dice.percent(75);
    int choice = dice.below(100);
    if (kind.stored() && choice < (session.exists() ? 14 : 3)) {
      Step delete = delete(kind);
      return withOptions(delete.sentBy(client(), delete.body()));
    }
    String subresource =
        kind.subresources().isEmpty() || choice >= 45
            ? ""
            : dice.oneOf(kind.subresources().keySet().stream().sorted().toList());
    Step step = write(kind, subresource, choice);
    for (int i = 1; wantsValid && i < TRIES && !step.denied() && !session.accepts(step); i++) {
      step = write(kind, subresource, choice);
    }
    return withOptions(step);
  }

  private Step withOptions(Step step) {
    Step chosen = dice.percent(6) ? step.withParameter("dryRun=All") : step;
    return dice.percent(3) ? chosen.withDenial() : chosen;
  }

  private Step write(Kind kind, String subresource, int choice) {
    if (!session.exists() || choice >= 98) {
      return create(kind);
    }
    String path = kind.objectPath() + (subresource.isEmpty() ? "" : "/" + subresource);
    Schema schema = kind.subresources().getOrDefault(subresource, kind.schema());
    return switch (subresource) {
      case "binding" -> post(path, schema, "v1", "Binding");
      case "eviction" -> post(path, schema, "policy/v1", "Eviction");
      case "token" -> post(path, schema, "authentication.k8s.io/v1", "TokenRequest");
      // The webhook denies these, so that the server never connects to a generated address.
      case "exec", "attach" -> Step.of("POST", path + "?stdout=true&container=app").withDenial();
      case "portforward", "proxy" -> Step.of("POST", path).withDenial();
      // The pod has no node, or one that does not exist.
      case "log" -> Step.of("GET", path).withDenial();
      default -> update(kind, view(kind, subresource, path, schema));
    };
  }

  private View view(Kind kind, String subresource, String path, Schema schema) {
    JsonElement object = session.read(path);
    String focus =
        switch (subresource) {
          case "status", "approval" -> "status";
          default -> "";
        };
    if (object.isJsonNull()) {
      // A CRD need not have the subresource at the moment.
      object =
          subresource.equals("scale")
              ? Kinds.samples("autoscaling/v1", "Scale").getFirst()
              : sample(kind);
    }
    return new View(path, schema, object, focus);
  }

  private JsonElement sample(Kind kind) {
    return dice.oneOf(kind.samples()).deepCopy();
  }

  private JsonElement edited(Schema schema, JsonElement object, String focus, int edits) {
    JsonElement result = object;
    for (int i = 0; i < edits; i++) {
      result = values.edit(schema, result, focus).applyTo(result);
    }
    return result;
  }

  private Step create(Kind kind) {
    JsonElement object = edited(kind.schema(), sample(kind), "", dice.below(4));
    View view = new View(kind.objectPath(), kind.schema(), object, "");
    int choice = kind.stored() ? dice.below(100) : 100;
    if (choice < 25) {
      String manager = dice.oneOf(MANAGERS);
      configurations.put(manager + view.path(), object);
      return sent(view, apply(view, manager, object));
    }
    if (choice < 30) {
      return sent(view, withWriteOptions(Step.of("PUT", view.path(), object)));
    }
    if (choice < 34) {
      JsonObject metadata = object.getAsJsonObject().getAsJsonObject("metadata");
      metadata.remove("name");
      metadata.addProperty("generateName", "generated-");
      // The sequence would not see the object.
      return sent(view, Step.of("POST", kind.collection() + "?dryRun=All", object));
    }
    return sent(view, withWriteOptions(Step.of("POST", kind.collection(), object)));
  }

  private Step post(String path, Schema schema, String apiVersion, String kind) {
    JsonElement object =
        edited(schema, dice.oneOf(Kinds.samples(apiVersion, kind)), "", dice.below(2));
    return sent(new View(path, schema, object, ""), Step.of("POST", path, object));
  }

  private Step update(Kind kind, View view) {
    Edit edit = edit(kind, view);
    int choice = dice.below(100);
    if (choice < 30) {
      return sent(view, apply(kind, view, edit));
    }
    Step step;
    if (choice < 55) {
      step = Step.of("PUT", view.path(), replacement(kind, view, edit));
    } else if (choice < 70) {
      step = Step.patch(view.path(), "json-patch+json", edit.asJsonPatch(view.object()));
    } else if (choice < 85) {
      JsonElement patch = PartialObjects.MERGE_PATCH.of(view.schema(), view.object(), edit);
      step = Step.patch(view.path(), "merge-patch+json", patch);
    } else {
      JsonElement patch =
          PartialObjects.STRATEGIC_MERGE_PATCH.of(view.schema(), view.object(), edit);
      step = Step.patch(view.path(), "strategic-merge-patch+json", patch);
    }
    return sent(view, withWriteOptions(step));
  }

  private Edit edit(Kind kind, View view) {
    JsonElement object = view.object();
    if (!Json.at(object, "metadata", "deletionTimestamp").isJsonNull() && dice.percent(30)) {
      return Edit.set(List.of("metadata", "finalizers"), JsonNull.INSTANCE);
    }
    // A change of type or mode: a field takes the value that it has in another sample.
    JsonElement other = sample(kind);
    String field = dice.oneOf(Json.names(other));
    List<String> inner = Json.names(other, field);
    List<String> path = inner.isEmpty() ? List.of(field) : List.of(field, dice.oneOf(inner));
    Edit borrowed = Edit.set(path, Json.at(other, path));
    if (dice.percent(20)
        && borrowed.fits(object)
        && !field.equals("kind")
        && !field.equals("apiVersion")) {
      return borrowed;
    }
    return values.edit(view.schema(), object, view.focus());
  }

  /// Returns the body of an update: the stored object with changes, or as `kubectl replace` sends
  /// it.
  private JsonElement replacement(Kind kind, View view, Edit edit) {
    JsonElement object =
        edited(view.schema(), edit.applyTo(view.object()), view.focus(), dice.below(2));
    if (dice.percent(20) && Json.text(object, "kind").equals(Json.text(sample(kind), "kind"))) {
      object = sample(kind);
    }
    JsonObject metadata = object.getAsJsonObject().getAsJsonObject("metadata");
    metadata.asMap().replace("managedFields", Json.of(Placeholders.STORED));
    switch (dice.below(20)) {
      case 0 -> metadata.remove("resourceVersion");
      case 1 -> metadata.addProperty("resourceVersion", "1");
      case 2 -> metadata.add("managedFields", Json.parse("[{}]"));
      case 3, 4, 5 -> metadata.addProperty("resourceVersion", "$version1");
      default -> metadata.remove("managedFields");
    }
    return object;
  }

  /// A manager applies one field of the object, a change to its last configuration, or a sample.
  private Step apply(Kind kind, View view, Edit edit) {
    String manager = dice.oneOf(MANAGERS);
    JsonElement last = configurations.get(manager + view.path());
    JsonObject configuration =
        (last != null && dice.percent(60)
                ? edited(view.schema(), last, view.focus(), dice.below(2))
                : view.path().equals(kind.objectPath()) && dice.percent(35)
                    ? sample(kind)
                    : PartialObjects.APPLY.of(view.schema(), view.object(), edit))
            .getAsJsonObject();
    configuration.add("apiVersion", Json.at(view.object(), "apiVersion"));
    configuration.add("kind", Json.at(view.object(), "kind"));
    configuration.asMap().putIfAbsent("metadata", new JsonObject());
    configuration.getAsJsonObject("metadata").addProperty("name", kind.objectName());
    configurations.put(manager + view.path(), configuration);
    return apply(view, manager, configuration);
  }

  private Step apply(View view, String manager, JsonElement configuration) {
    Step step =
        Step.patch(view.path(), "apply-patch+yaml", configuration.deepCopy())
            .withParameter("fieldManager=" + manager);
    return dice.percent(50) ? step.withParameter("force=true") : step;
  }

  private Step withWriteOptions(Step step) {
    Step named =
        dice.percent(50) ? step.withParameter("fieldManager=" + dice.oneOf(MANAGERS)) : step;
    return dice.percent(15)
        ? named.withParameter("fieldValidation=" + dice.oneOf("Strict", "Ignore"))
        : named;
  }

  private Client client() {
    return dice.percent(40) ? Client.GO : dice.oneOf(List.of(Client.values()));
  }

  /// Draws the client that sends a step, and what the mutating webhook does with it.
  private Step sent(View view, Step drawn) {
    Client client = client();
    Step step =
        drawn.sentBy(client, ClientTypes.rewrite(dice, client, view.schema(), drawn.body()));
    if (!dice.percent(25)) {
      return step;
    }
    Step mutated = step.withMutation(values.edit(view.schema(), view.object(), view.focus()));
    // Patches without effect are left to `WebhookPatchesTest`.
    return session.hasIdleMutation(mutated) ? step : mutated;
  }

  private Step delete(Kind kind) {
    JsonObject options = new JsonObject();
    if (dice.percent(50)) {
      options.addProperty("gracePeriodSeconds", dice.oneOf(List.of(0, 0, 1, 10, 600, -1)));
    }
    if (dice.percent(50)) {
      options.addProperty("propagationPolicy", dice.oneOf("Foreground", "Background", "Orphan"));
    }
    if (dice.percent(10)) {
      options.addProperty("orphanDependents", dice.percent(50));
    }
    String path =
        dice.percent(20)
            ? kind.collection() + "?fieldSelector=metadata.name%3D" + kind.objectName()
            : kind.objectPath();
    if (dice.percent(40)) {
      Step step = Step.of("DELETE", path);
      for (String option : options.keySet()) {
        step = step.withParameter(option + "=" + Json.text(options, option));
      }
      return step;
    }
    if (dice.percent(30)) {
      options.add(
          "preconditions",
          dice.percent(50)
              ? Json.object("uid", dice.oneOf("$uid1", "$uid1", "other"))
              : Json.object("resourceVersion", dice.oneOf("$version1", "$version1", "1")));
    }
    return Step.of("DELETE", path, options);
  }
}
