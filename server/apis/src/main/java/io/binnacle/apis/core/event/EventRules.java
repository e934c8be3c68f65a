package io.binnacle.apis.core.event;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Validates Events, as `ValidateEventCreate` and `ValidateEventUpdate` of Kubernetes do.
///
/// @param eventsGroup whether the rules are for the group `events.k8s.io`. It has stricter rules,
///   and names fields differently, but error messages contain the names of the core group
record EventRules(boolean eventsGroup) implements KindRules {
  static final EventRules OF_CORE_GROUP = new EventRules(/* eventsGroup= */ false);
  static final EventRules OF_EVENTS_GROUP = new EventRules(/* eventsGroup= */ true);

  private static final int LONGEST_WORD = 128;
  private static final int LONGEST_NOTE = 1024;

  @Override
  public void validateCreate(ValidatedField object) {
    checkLegacyRules(object);
    if (!eventsGroup) {
      return;
    }
    checkSeries(object);
    object.field("eventTime").requirePresent();
    ValidatedField type = object.field("type");
    if (!type.isOneOf("Normal", "Warning")) {
      type.reportInvalid("has invalid value: " + type.text(), ValidatedField.NO_VALUE);
    }
    requireEmpty(object.field("deprecatedFirstTimestamp"), "firstTimestamp");
    requireEmpty(object.field("deprecatedLastTimestamp"), "lastTimestamp");
    requireEmpty(object.field("deprecatedCount"), "count");
    ValidatedField source = object.field("deprecatedSource");
    if (!source.field("component").isEmpty() || !source.field("host").isEmpty()) {
      reportMustBeUnset(source, "source");
    }
  }

  private static void requireEmpty(ValidatedField field, String coreName) {
    if (!field.isEmpty()) {
      reportMustBeUnset(field, coreName);
    }
  }

  private static void reportMustBeUnset(ValidatedField field, String coreName) {
    field.withPath(coreName).reportInvalid("needs to be unset", ValidatedField.NO_VALUE);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    checkLegacyRules(object);
    if (!eventsGroup) {
      return;
    }
    ValidatedField before = object.other(old);
    if (!object.field("series").value().equals(before.field("series").value())) {
      checkSeries(object);
    }
    for (String pair :
        List.of(
            "regarding=involvedObject",
            "reason=reason",
            "note=message",
            "deprecatedSource=source",
            "deprecatedFirstTimestamp=firstTimestamp",
            "deprecatedLastTimestamp=lastTimestamp",
            "deprecatedCount=count",
            "reason=reason", // Upstream checks the reason twice.
            "type=type",
            "eventTime=eventTime",
            "action=action",
            "related=related",
            "reportingController=reportingController",
            "reportingInstance=reportingInstance")) {
      String[] names = pair.split("=", -1);
      checkUnchanged(object.field(names[0]).withPath(names[1]), before.field(names[0]));
    }
  }

  private static void checkUnchanged(ValidatedField now, ValidatedField before) {
    switch (now.path()) {
      case "involvedObject", "related" -> GoStruct.OBJECT_REFERENCE.requireUnchanged(now, before);
      case "source" -> GoStruct.EVENT_SOURCE.requireUnchanged(now, before);
      case "eventTime", "firstTimestamp", "lastTimestamp" -> now.requireUnchanged(before);
      case "count" -> now.orZero().requireUnchanged(before.orZero());
      default -> now.requireUnchangedString(before);
    }
  }

  private static void checkSeries(ValidatedField object) {
    ValidatedField series = object.field("series");
    if (!series.isPresent()) {
      return;
    }
    if (series.field("count").integer().orElse(0) < 2) {
      series.field("count").reportInvalid("should be at least 2", ValidatedField.NO_VALUE);
    }
    series.field("lastObservedTime").requireNonEmpty();
  }

  /// Checks the rules of both groups, as `legacyValidateEvent` does.
  private void checkLegacyRules(ValidatedField object) {
    String namespace = object.field("metadata", "namespace").text();
    ValidatedField involvedNamespace =
        object
            .field(eventsGroup ? "regarding" : "involvedObject", "namespace")
            .withPath("involvedObject.namespace");
    if (object.field("eventTime").isPresent()) {
      if (involvedNamespace.isEmpty()
          && !namespace.equals("default")
          && !namespace.equals("kube-system")) {
        reportNamespaceMismatch(involvedNamespace);
      }
      checkReportingFields(object);
    } else if (involvedNamespace.isEmpty()
        ? !namespace.isEmpty() && !namespace.equals("default")
        : !involvedNamespace.is(namespace)) {
      reportNamespaceMismatch(involvedNamespace);
    }
    if (!object.has(VersionChange.EVENT_NAMESPACE_UNCHECKED)) {
      object.field("metadata", "namespace").withPath("namespace").check(NameRules::dnsSubdomain);
    }
  }

  private static void reportNamespaceMismatch(ValidatedField involvedNamespace) {
    involvedNamespace.reportInvalidString("does not match event.namespace");
  }

  private void checkReportingFields(ValidatedField object) {
    ValidatedField reporter =
        object.field(eventsGroup ? "reportingController" : "reportingComponent");
    reporter.requireNonEmpty();
    reporter.checkString(reporter::labelKeyErrors);
    for (String member : List.of("reportingInstance", "action", "reason")) {
      object.field(member).requireNonEmpty();
      checkLength(object.field(member), LONGEST_WORD);
    }
    checkLength(object.field(eventsGroup ? "note" : "message").withPath("message"), LONGEST_NOTE);
  }

  private static void checkLength(ValidatedField text, int most) {
    if (text.text().length() > most) {
      text.reportInvalid("can have at most " + most + " characters", ValidatedField.NO_VALUE);
    }
  }
}
