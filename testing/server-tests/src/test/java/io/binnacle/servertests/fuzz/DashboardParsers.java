package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the dashboard and `binnacle history` make of objects of any shape.
final class DashboardParsers {
  private static final List<String> RESOURCES =
      List.of("pods", "nodes", "deployments.apps", "daemonsets.apps", "jobs.batch", "a.b.c");

  private DashboardParsers() {}

  static List<Parser> all() throws MalformedException {
    return List.of(Parser.ofDocument("object-revision", DashboardParsers::revision));
  }

  private static Object revision(byte[] json) throws Throwable {
    if (!(JsonReader.read(json) instanceof ObjectValue pair)) {
      return false;
    }
    Optional<ObjectValue> after = pair.object("after");
    for (String resource : RESOURCES) {
      var _ = ObjectStatus.of(resource, after.orElse(pair)).at(Instant.EPOCH);
    }
    Object revision = call("dashboard.history.Revision.new", 1L, pair.object("before"), after);
    Object detail = call("dashboard.history.Revision$Detail.new", 20, 50, pair.flag("secret"));
    return call("dashboard.history.Revision.toJson", revision, Optional.empty(), detail);
  }
}
