package io.binnacle.clients.webhook;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.SchemeErrors;
import io.binnacle.apimachinery.error.ServerResponseErrors;
import io.binnacle.apimachinery.schema.TypeMetaErrors;
import io.binnacle.clients.http.CompleteResponse;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Decodes the reviews that webhooks return, as client-go does and with its errors.
final class ReviewDecoder {
  private static final int MAX_MESSAGE_BYTES = 2048;
  private static final String STATUS = "Status";

  /// The versions of reviews that kube-apiserver supports.
  private static final Set<String> VERSIONS = Set.of("v1", "v1beta1");

  private ReviewDecoder() {}

  /// Returns the review in a response. It may lack `apiVersion` and `kind`.
  ///
  /// @param sent the review that was sent; the response must have the same type
  static ObjectValue decode(CompleteResponse response, ObjectValue sent) throws WebhookException {
    if (response.status() < 200 || response.status() > 206) {
      throw failure(response);
    }
    if (response.body().length == 0) {
      throw new WebhookException(
          "0-length response with status code: "
              + response.status()
              + " and content type: "
              + response.header("Content-Type").orElse("application/json"));
    }
    ObjectValue review = parse(response.body());
    Optional<String> typeError =
        TypeMetaErrors.of(review).or(() -> typeMismatch(type(review), type(sent)));
    if (typeError.isPresent()) {
      throw new WebhookException(typeError.get());
    }
    return review;
  }

  /// Returns the error of a failed request: the Status in the response, if there is one.
  private static WebhookException failure(CompleteResponse response) {
    try {
      ObjectValue body = parse(response.body());
      if (body.text("kind").orElse("").equals(STATUS)
          && body.text("status").orElse("").equals("Failure")) {
        return new WebhookException(
            body.text("message").orElse(""), body.integer("code").orElse(0L).intValue());
      }
    } catch (WebhookException noObject) {
      // Not a Status: the message is made from the text of the body.
    }
    byte[] start =
        Arrays.copyOf(response.body(), Math.min(response.body().length, MAX_MESSAGE_BYTES));
    boolean text =
        response
            .header("Content-Type")
            .map(type -> type.toLowerCase(Locale.ROOT).startsWith("text/"))
            .orElse(true);
    Status status =
        ServerResponseErrors.of(
            response.status(),
            "POST",
            text ? new String(start, StandardCharsets.UTF_8).strip() : "unknown");
    return new WebhookException(status.message(), status.code());
  }

  private static ObjectValue parse(byte[] body) throws WebhookException {
    Value value;
    try {
      value =
          new String(body, StandardCharsets.UTF_8).stripLeading().startsWith("{")
              ? JsonReader.read(body)
              : YamlReader.parse(body).value();
    } catch (MalformedException e) {
      throw new WebhookException(
          "couldn't get version/kind; json parse error: " + e.getMessage(), e);
    }
    return switch (value) {
      case ObjectValue object -> object;
      case NullValue _ -> ObjectValue.empty();
      default -> throw new WebhookException(TypeMetaErrors.notAnObject(value));
    };
  }

  private static GroupVersionKind type(ObjectValue object) {
    return GroupVersionKind.of(
        object.text("apiVersion").orElse(""), object.text("kind").orElse(""));
  }

  /// Returns the error for a document whose `apiVersion` and `kind` are not the expected ones.
  private static Optional<String> typeMismatch(GroupVersionKind type, GroupVersionKind expected) {
    if (type.equals(expected) || type.version().isEmpty() || type.kind().isEmpty()) {
      return Optional.empty();
    }
    boolean known =
        type.equals(new GroupVersionKind("", "v1", STATUS))
            || (type.group().equals(expected.group())
                && type.kind().equals(expected.kind())
                && VERSIONS.contains(type.version()));
    return Optional.of(
        known
            ? "converting ("
                + shortName(type)
                + ") to ("
                + shortName(expected)
                + "): unknown conversion"
            : SchemeErrors.notRegistered(type.kind(), type.apiVersion()));
  }

  private static String shortName(GroupVersionKind type) {
    return type.version() + "." + type.kind();
  }
}
