package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.dashboard.history.SecretDisplay;
import io.binnacle.json.Json;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the dashboard and `binnacle history` make of objects of any shape, and of search texts.
final class DashboardParsers {
  private static final List<String> RESOURCES =
      List.of(
          "pods",
          "nodes",
          "events",
          "services",
          "ingresses.networking.k8s.io",
          "namespaces",
          "persistentvolumeclaims",
          "deployments.apps",
          "daemonsets.apps",
          "statefulsets.apps",
          "jobs.batch",
          "cronjobs.batch",
          "a.b.c");

  private DashboardParsers() {}

  static List<Parser> all() throws MalformedException {
    return List.of(
        Parser.ofDocument("object-revision", DashboardParsers::revision),
        Parser.ofText("object-search", DashboardParsers::search));
  }

  /// Reads the versions `before` and `after` a change, and an `event` that follows it.
  private static Object revision(byte[] json) throws Throwable {
    if (!(JsonReader.read(json) instanceof ObjectValue input)) {
      return false;
    }
    Optional<ObjectValue> after = input.object("after");
    ObjectValue event = input.object("event").orElse(ObjectValue.empty());
    for (String resource : RESOURCES) {
      ObjectValue object = resource.equals("events") ? event : after.orElse(input);
      ObjectStatus.of(resource, object).at(Instant.EPOCH);
      call("dashboard.objects.KindFacts.of", resource, object);
    }
    call(
        "dashboard.pods.FailingContainer.of",
        new ObjectKey("a", "b"),
        after.orElse(input),
        Instant.EPOCH);
    Object revision = call("dashboard.history.Revision.new", 1L, input.object("before"), after);
    Object deletions = call("dashboard.history.DeletionActors.new", true);
    call("dashboard.history.DeletionActors.add", deletions, revision);
    call("dashboard.history.DeletionActors.addEvent", deletions, Bytes.utf8(event.toJson()));
    Object detail =
        call(
            "dashboard.history.Revision$Detail.new",
            20,
            50,
            input.flag("secret") ? SecretDisplay.HIDDEN : SecretDisplay.DECODED);
    return Json.write(
        call("dashboard.history.Revision.report", revision, Optional.empty(), detail));
  }

  private static Object search(String text) throws Throwable {
    Object query = call("dashboard.objects.SearchQuery.parse", text);
    call("dashboard.objects.SearchQuery.match", query, new ObjectKey("shop", "checkout"));
    return query;
  }
}
