package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.binnacle.compatibility.differential.ApiClient.Response;
import io.binnacle.compatibility.differential.Webhooks.Reviewed;
import io.binnacle.testing.Polling;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Plays the steps of one sequence on one server, and observes what each of them causes. Used by
/// one thread.
final class Session implements AutoCloseable {
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String AS_TABLE = "application/json;as=Table;g=meta.k8s.io;v=v1";

  private final String name;
  private final Sequence.Target target;
  private final ApiClient user;
  private final ApiClient observer;
  private final Webhooks webhooks;
  private final AuditLog auditLog;
  private Optional<ObjectWatch> watch = Optional.empty();
  private Optional<String> crdPath = Optional.empty();
  private JsonElement stored = JsonNull.INSTANCE;
  private int steps;
  private Optional<Step> previous = Optional.empty();

  /// @param name unique on the server; the namespace, or the name of a cluster-scoped object
  /// @param user sends the steps
  /// @param observer sends all other requests, which are neither audited nor recorded
  Session(
      String name,
      Sequence.Target target,
      ApiClient user,
      ApiClient observer,
      Webhooks webhooks,
      AuditLog auditLog) {
    this.name = name;
    this.user = user;
    this.observer = observer;
    this.webhooks = webhooks;
    this.auditLog = auditLog;
    this.target =
        new Sequence.Target(
            target.collection().replace("$name", name), target.name().replace("$name", name));
    if (target.isNamespaced()) {
      JsonElement namespace = Json.object("metadata", Json.object("name", name));
      observer.require(Step.of("POST", "/api/v1/namespaces", namespace));
    } else {
      webhooks.reserve(target.resource(), this.target.name());
    }
    if (!target.name().isEmpty() && !target.isCustomResource()) {
      restartWatch();
    }
  }

  private void restartWatch() {
    watch.ifPresent(ObjectWatch::close);
    watch = Optional.of(new ObjectWatch(observer, target.collection(), target.name()));
  }

  private Placeholders placeholders() {
    return placeholders(stored);
  }

  private Placeholders placeholders(JsonElement before) {
    return new Placeholders(Map.of("$name", name, "$user", user.user()), before);
  }

  /// The object after the last step, or JSON's null.
  JsonElement stored() {
    return stored;
  }

  boolean exists() {
    return !stored.isJsonNull();
  }

  /// Returns the object at a path with placeholders, or JSON's null.
  JsonElement read(String path) {
    Placeholders placeholders = placeholders();
    return placeholders.mask(readRaw(placeholders.fill(path)));
  }

  private JsonElement readRaw(String path) {
    Response response = observer.send(Step.of("GET", path));
    return response.isSuccess() ? response.body() : JsonNull.INSTANCE;
  }

  /// Whether a dry run of the step succeeds.
  boolean accepts(Step step) {
    return send(step.withParameter("dryRun=All"), placeholders(), "trial").result().isSuccess();
  }

  /// Whether the mutating webhook does not change the object in a dry run of the step.
  boolean hasIdleMutation(Step step) {
    List<JsonElement> reviews =
        send(step.withParameter("dryRun=All"), placeholders(), "trial").reviews();
    return reviews.size() < 3
        || !Json.text(reviews.get(2), "webhook").equals("reinvoked")
        || Difference.between(
                Json.at(reviews.get(1), "request", "object"),
                Json.at(reviews.get(2), "request", "object"))
            .stream()
            .allMatch(Difference::isBetweenEmptyValues);
  }

  private Reviewed<Response> send(Step step, Placeholders placeholders, String auditId) {
    Step filled =
        new Step(
            step.method(),
            placeholders.fill(step.path()),
            step.contentType(),
            placeholders.fill(step.body()),
            step.mutations().stream()
                .map(edit -> new Edit(edit.path(), placeholders.fill(edit.value()), edit.removes()))
                .toList(),
            step.denied(),
            step.client());
    return webhooks.during(user.user(), filled, () -> user.send(filled, "Audit-ID", auditId));
  }

  /// Plays a step and returns what was observed, with placeholders.
  JsonObject play(Step step) {
    Placeholders placeholders = placeholders();
    JsonObject observed = new JsonObject();
    if (step.method().equals(Step.DEFINE)) {
      observed.addProperty("code", define(placeholders.fill(step.body())));
      stored = readRaw(target.path());
      observed.add("stored", placeholders.mask(stored));
      return observed;
    }
    if (mayOnlyChangeTime(step)) {
      awaitLaterSecond("time");
    }
    if (step.isWrite()) {
      // A write can set these anew in CSRs and device taints, which is a change only in a later
      // second.
      awaitLaterSecond("lastUpdateTime");
      awaitLaterSecond("timeAdded");
    }
    previous = Optional.of(step.withoutMutation());
    String auditId = AuditLog.ID_PREFIX + name + "-" + steps++;
    Reviewed<Response> sent = send(step, placeholders, auditId);
    JsonElement before = stored;
    stored = watch.isPresent() ? readRaw(target.path()) : stored;
    List<JsonElement> events = watch.map(open -> open.eventsUpTo(stored)).orElse(List.of());
    if (events.size() == 1 && onlyReordersManagers(before, stored)) {
      placeholders.keepVersion(stored);
      events = List.of();
    }
    // This order numbers the placeholders, and a report shows the first differences.
    observed.addProperty("code", sent.result().code());
    observed.add("stored", placeholders.mask(stored));
    observed.add("response", placeholders.mask(sent.result().body()));
    observed.add("warnings", placeholders.mask("warnings", Json.of(sent.result().warnings())));
    observed.add("events", placeholders.mask(Json.of(events)));
    observed.add("reviews", placeholders.mask(Json.of(sent.reviews())));
    observed.add("audit", placeholders.mask(Json.of(auditLog.eventsOf(auditId))));
    return observed;
  }

  /// Whether a step may change a value that the store does not keep. All that remains of such a
  /// write is its time in `managedFields`, so it is stored only if that is a later second.
  private boolean mayOnlyChangeTime(Step step) {
    return (step.isApply() || !step.mutations().isEmpty())
        && step.isWrite()
        && (target.isCustomResource() || previous.equals(Optional.of(step.withoutMutation())));
  }

  /// Waits until no stored field with this name has the current time.
  private void awaitLaterSecond(String field) {
    String json = stored.toString();
    Polling.eventually(
        "a later second than " + field,
        () ->
            !json.contains("\"" + field + "\":\"" + Instant.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  /// Whether a request without effect was stored because its manager's new time changed the order
  /// of `managedFields`. On both servers, that depends on whether a new second has begun.
  private boolean onlyReordersManagers(JsonElement before, JsonElement after) {
    Placeholders placeholders = placeholders(before);
    placeholders.keepVersion(after);
    return !managers(before).equals(managers(after))
        && placeholders.mask(before).equals(placeholders.mask(after));
  }

  private static List<String> managers(JsonElement object) {
    return Json.items(object, "metadata", "managedFields").stream()
        .map(entry -> entry.toString().replace(Json.text(entry, "time"), ""))
        .toList();
  }

  /// Creates or changes the CRD. The name of its printer column shows when the change is in effect.
  private int define(JsonElement crd) {
    String path = CRDS + "/" + Json.text(crd, "metadata", "name");
    JsonElement replacement = Edit.set(List.of("spec"), Json.at(crd, "spec")).asJsonPatch(crd);
    Response response =
        observer.send(
            crdPath.isEmpty()
                ? Step.of("POST", CRDS, crd)
                : Step.patch(path, "json-patch+json", replacement));
    if (response.isSuccess()) {
      crdPath = Optional.of(path);
      String column =
          Json.text(crd, "spec", "versions", "0", "additionalPrinterColumns", "0", "name");
      Polling.eventually(
          "the change of " + path,
          () -> {
            Response table = observer.send(Step.of("GET", target.collection()), "Accept", AS_TABLE);
            return Json.text(table.body(), "columnDefinitions", "1", "name").equals(column);
          });
      restartWatch();
    }
    return response.code();
  }

  /// Removes the object, so that it does not affect later sequences. A Namespace, or a CRD that can
  /// no longer be updated, may stay: nothing else uses its name.
  @Override
  public void close() {
    watch.ifPresent(ObjectWatch::close);
    webhooks.release(target.resource(), target.name());
    if (watch.isPresent()) {
      // The objects of a CRD go with it.
      String path = crdPath.orElse(target.path());
      observer.send(Step.of("DELETE", path + "?gracePeriodSeconds=0&propagationPolicy=Background"));
      JsonElement noFinalizers = Json.parse("{metadata: {finalizers: null}}");
      observer.send(Step.patch(path, "merge-patch+json", noFinalizers));
    }
  }
}
