package io.binnacle.spi.controller;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// An Event of the `events.k8s.io` API, which reports an action of a controller.
///
/// @param regarding the object, with `apiVersion`, `kind` and `metadata`
/// @param related a second object that is involved, in the same form
/// @param reason a word in CamelCase, e.g. `Scheduled`
/// @param action what the controller did or failed to do, e.g. `Binding`
/// @param note what happened, for people; truncated to 1,024 bytes
/// @param reportingController a qualified name, e.g. `example.com/backup`
public record ActionEvent(
    ObjectValue regarding,
    Optional<ObjectValue> related,
    EventType type,
    String reason,
    String action,
    String note,
    String reportingController) {}
