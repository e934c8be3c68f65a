package io.binnacle.rehearse;

/// Something that bears on a change, and that the copy lacks.
///
/// @param reason how it bears on the change
public record Unknown(Type type, String name, String reason) {
  public enum Type {
    WEBHOOK,
    OPERATOR,
    AUTOSCALER,
    RESOURCE,
    /// A limit of the rehearsal itself.
    COPY
  }
}
