package io.binnacle.apis.core.event;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The kind Event of `v1` and `events.k8s.io/v1`.
public final class EventKind {
  public static final Duration DEFAULT_TTL = Duration.ofHours(1);

  private EventKind() {}

  public static KindBuilder coreV1() {
    return inVersion("v1")
        .nameRule(ObjectNameRule.CHECKED_LAST)
        .allowUnqualifiedFinalizers()
        .metadataChecks("")
        .rules(EventRules.OF_CORE_GROUP)
        .fieldLabels(
            FieldLabels.of(
                "involvedObject.kind",
                "involvedObject.namespace",
                "involvedObject.name",
                "involvedObject.uid",
                "involvedObject.apiVersion",
                "involvedObject.resourceVersion",
                "involvedObject.fieldPath",
                "reason",
                "reportingComponent",
                "source",
                "type",
                "metadata.namespace",
                "metadata.name"))
        .table(EventKind.class, EventKind::cells);
  }

  public static KindBuilder eventsV1() {
    EventConversion conversion = new EventConversion();
    return inVersion("events.k8s.io/v1")
        .conversion(conversion)
        .rules(EventRules.OF_EVENTS_GROUP)
        .fieldLabels(
            FieldLabels.of(
                "regarding.kind",
                "regarding.namespace",
                "regarding.name",
                "regarding.uid",
                "regarding.apiVersion",
                "regarding.resourceVersion",
                "regarding.fieldPath",
                "reason",
                "reportingController",
                "type",
                "metadata.namespace",
                "metadata.name"))
        .table(
            EventKind.class,
            o -> cells(new PrintedObject(conversion.toStorage(o.object()), o.ageFormat())));
  }

  private static KindBuilder inVersion(String apiVersion) {
    return KindDefinition.namespaced(apiVersion, "Event", "events")
        .shortNames("ev")
        .storage(StorageTraits.shortLived())
        .traits(
            KindTraits.plain()
                .withCreateOnUpdate()
                .withDefaultPropagation(DefaultPropagation.UNSUPPORTED))
        .strategy(EventStrategy::new);
  }

  /// Whether the objects of a resource are Events, of either group.
  public static boolean isEvent(ResourceDefinition resource) {
    return resource.storagePath().equals("events") && resource.kind().kind().equals("Event");
  }

  private static List<Value> cells(PrintedObject o) {
    String first = o.has("firstTimestamp") ? o.since("firstTimestamp") : o.since("eventTime");
    String last = o.has("lastTimestamp") ? o.since("lastTimestamp") : first;
    long count = Math.max(1, o.number("count"));
    if (o.has("series")) {
      last = o.since("series", "lastObservedTime");
      count = o.number("series", "count");
    }
    String kind = o.text("involvedObject", "kind").toLowerCase(Locale.ROOT);
    String name = o.text("involvedObject", "name");
    String component = o.textOr(o.text("reportingComponent"), "source", "component");
    String instance = o.textOr(o.text("reportingInstance"), "source", "host");
    return row(
        last,
        o.text("type"),
        o.text("reason"),
        name.isEmpty() ? kind : kind + "/" + name,
        o.text("involvedObject", "fieldPath"),
        instance.isEmpty() ? component : component + ", " + instance,
        o.text("message").strip(),
        first,
        count,
        o.name());
  }
}
