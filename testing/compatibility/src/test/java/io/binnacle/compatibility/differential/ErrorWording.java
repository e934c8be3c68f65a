package io.binnacle.compatibility.differential;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/// Whether the wording of errors is compared. Before Kubernetes 1.36, Binnacle keeps that of 1.36.
enum ErrorWording {
  COMPARED,
  IGNORED;

  /// @param version the response to `/version`
  static ErrorWording of(JsonElement version) {
    return Integer.parseInt(Json.text(version, "minor")) < 36 ? IGNORED : COMPARED;
  }

  /// Returns what is compared of a value. Where the wording is ignored, each failure in the value
  /// loses its messages and the repetitions of its causes.
  JsonElement comparedPartOf(JsonElement value) {
    if (this == COMPARED) {
      return value;
    }
    JsonElement copy = value.deepCopy();
    removeWording(copy);
    return copy;
  }

  private static void removeWording(JsonElement value) {
    switch (value) {
      case JsonObject status when isFailure(status) -> {
        status.remove("message");
        if (Json.at(status, "details", "causes") instanceof JsonArray causes) {
          causes.forEach(cause -> cause.getAsJsonObject().remove("message"));
          status
              .getAsJsonObject("details")
              .add("causes", Json.of(causes.asList().stream().distinct().toList()));
        }
      }
      case JsonObject object -> object.asMap().values().forEach(ErrorWording::removeWording);
      case JsonArray list -> list.forEach(ErrorWording::removeWording);
      default -> {}
    }
  }

  /// The Status in an audit event has no `kind`.
  private static boolean isFailure(JsonObject object) {
    return Json.text(object, "status").equals("Failure") && object.has("code");
  }
}
