package io.binnacle.customresources.conversion;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.clients.webhook.WebhookException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Creates the request of a ConversionReview, and reads the webhook's response to it.
///
/// @param version the version of `apiextensions.k8s.io`: `v1` or `v1beta1`
/// @param uid identifies the request, and is repeated in the response
record ConversionReview(String version, String uid) {
  static final List<String> VERSIONS = List.of("v1", "v1beta1");

  /// The empty `response` that upstream sends with a request.
  private static final ObjectValue NO_RESPONSE =
      ObjectValue.builder()
          .put("uid", "")
          .put("convertedObjects", NullValue.NULL)
          .put("result", ObjectValue.of("metadata", ObjectValue.empty()))
          .build();

  private GroupVersionKind type() {
    return new GroupVersionKind("apiextensions.k8s.io", version, "ConversionReview");
  }

  ObjectValue request(List<ObjectValue> objects, String apiVersion) {
    return ObjectValue.builder()
        .put("kind", type().kind())
        .put("apiVersion", type().apiVersion())
        .put(
            "request",
            ObjectValue.builder()
                .put("uid", uid)
                .put("desiredAPIVersion", apiVersion)
                .put("objects", new ListValue(List.copyOf(objects)))
                .build())
        .put("response", NO_RESPONSE)
        .build();
  }

  /// Returns the objects in a response.
  ///
  /// @param review the ConversionReview that the webhook returned
  /// @throws WebhookException if the response is not for this request, or if the conversion failed
  List<Value> convertedObjects(ObjectValue review) throws WebhookException {
    Optional<ObjectValue> response =
        member(
            ObjectValue.class,
            review,
            "response",
            "ConversionReview.response of type " + version + ".ConversionResponse");
    String responseUid = text(response, "uid", "ConversionResponse.response.uid of type types.UID");
    List<Value> objects =
        member(
                ListValue.class,
                response.orElse(ObjectValue.empty()),
                "convertedObjects",
                "ConversionResponse.response.convertedObjects of type []runtime.RawExtension")
            .map(ListValue::items)
            .orElse(List.of());
    Optional<ObjectValue> result =
        member(
            ObjectValue.class,
            response.orElse(ObjectValue.empty()),
            "result",
            "ConversionResponse.response.result of type v1.Status");
    String status = text(result, "status", "Status.response.result.status of type string");
    String message = text(result, "message", "Status.response.result.message of type string");
    if (version.equals("v1")) {
      checkType(review);
    }
    if (response.isEmpty()) {
      throw new WebhookException("no response provided");
    }
    if (version.equals("v1") && !responseUid.equals(uid)) {
      throw new WebhookException(
          "expected response.uid="
              + FieldError.quote(uid)
              + ", got "
              + FieldError.quote(responseUid));
    }
    if (!status.equals("Success")) {
      throw new WebhookException(
          message.isEmpty()
              ? "response.result.status was '" + status + "', not 'Success'"
              : message);
    }
    return objects;
  }

  private void checkType(ObjectValue review) throws WebhookException {
    GroupVersionKind received =
        GroupVersionKind.of(review.text("apiVersion").orElse(""), review.text("kind").orElse(""));
    if (!received.equals(type())) {
      throw new WebhookException(
          "expected webhook response of "
              + type()
              + ", got "
              + received.group()
              + "/"
              + received.version()
              + ", Kind="
              + received.kind());
    }
  }

  private static String text(Optional<ObjectValue> owner, String name, String field)
      throws WebhookException {
    return member(TextValue.class, owner.orElse(ObjectValue.empty()), name, field)
        .map(TextValue::text)
        .orElse("");
  }

  /// @param field the field and its type as Go's decoder names them
  private static <T extends Value> Optional<T> member(
      Class<T> type, ObjectValue owner, String name, String field) throws WebhookException {
    Optional<Value> value = owner.get(name).filter(v -> v != NullValue.NULL);
    if (value.isPresent() && !type.isInstance(value.get())) {
      throw new WebhookException(
          "json: cannot unmarshal "
              + JsonTypeName.of(value.get())
              + " into Go struct field "
              + field);
    }
    return value.map(type::cast);
  }
}
