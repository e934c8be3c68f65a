package io.binnacle.spi.controller;

/// The type of an Event.
public enum EventType {
  NORMAL("Normal"),
  WARNING("Warning");

  private final String text;

  EventType(String text) {
    this.text = text;
  }

  /// The `type` of the Event.
  public String text() {
    return text;
  }
}
