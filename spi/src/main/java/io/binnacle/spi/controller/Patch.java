package io.binnacle.spi.controller;

import io.binnacle.spi.value.Value;

/// A change of an object, in one of the formats that the API accepts.
///
/// @param body a list of operations for [Format#JSON], otherwise an object
public record Patch(Format format, Value body) {

  /// The formats of patches.
  public enum Format {
    /// RFC 6902: a list of operations.
    JSON,
    /// RFC 7386: the members to change; null removes one.
    MERGE,
    /// As [#MERGE], but lists such as containers are merged by the names of their items. Built-in
    /// kinds only.
    STRATEGIC_MERGE
  }

  public static Patch merge(Value body) {
    return new Patch(Format.MERGE, body);
  }

  public static Patch strategicMerge(Value body) {
    return new Patch(Format.STRATEGIC_MERGE, body);
  }
}
