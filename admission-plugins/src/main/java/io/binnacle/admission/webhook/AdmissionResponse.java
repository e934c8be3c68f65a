package io.binnacle.admission.webhook;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The response in the AdmissionReview that a webhook returned.
///
/// @param result `response.status`: the webhook's error for a denied request
/// @param patch a JSON patch for the object; empty for none
/// @param patchType the format of the patch, which must be `JSONPatch`
/// @param auditAnnotations the audit annotations by key, without the webhook's name that precedes
///   each key in the audit event
record AdmissionResponse(
    boolean allowed,
    Optional<Status> result,
    Bytes patch,
    String patchType,
    List<String> warnings,
    Map<String, String> auditAnnotations) {
  static final String JSON_PATCH = "JSONPatch";

  /// Text in base64 with its padding.
  private static final Pattern BASE64 = Pattern.compile("([A-Za-z0-9+/]*+)=?=?");

  /// Reads the response of a webhook.
  ///
  /// @param received the AdmissionReview from the webhook
  /// @param sent the AdmissionReview that was sent to the webhook
  /// @param mutating whether the webhook may change the object
  /// @throws CallFailure when the response is invalid
  static AdmissionResponse of(ObjectValue received, AdmissionReview sent, boolean mutating)
      throws CallFailure {
    TypedFields fields =
        new TypedFields(received, "AdmissionReview", "")
            .object("response", sent.version() + ".AdmissionResponse")
            .orElseThrow(() -> invalid("webhook response was absent"));
    String uid = fields.text("uid", "types.UID").orElse("");
    Optional<String> patchType = fields.text("patchType", sent.version() + ".PatchType");
    AdmissionResponse decoded =
        new AdmissionResponse(
            fields.flag("allowed"),
            status(fields),
            decodeBase64(fields.text("patch", "[]uint8").orElse("")),
            patchType.orElse(""),
            fields.texts("warnings"),
            fields.textsByName("auditAnnotations"));

    if (sent.version().equals("v1beta1")) {
      return mutating ? decoded.withPatchType(JSON_PATCH) : decoded;
    }
    if (!uid.equals(sent.uid())) {
      throw invalid("expected response.uid=\"" + sent.uid() + "\", got \"" + uid + "\"");
    }
    checkType(received, sent.type());
    decoded.checkPatch(patchType, mutating);
    return decoded;
  }

  private AdmissionResponse withPatchType(String type) {
    return new AdmissionResponse(allowed, result, patch, type, warnings, auditAnnotations);
  }

  private static CallFailure invalid(String reason) {
    return WebhookErrors.unusable("received invalid webhook response: " + reason);
  }

  private static void checkType(ObjectValue received, GroupVersionKind expected)
      throws CallFailure {
    GroupVersionKind type =
        GroupVersionKind.of(
            received.text("apiVersion").orElse(""), received.text("kind").orElse(""));
    if (!type.equals(expected)) {
      throw invalid(
          "expected webhook response of "
              + expected
              + ", got "
              + type.group()
              + "/"
              + type.version()
              + ", Kind="
              + type.kind());
    }
  }

  private void checkPatch(Optional<String> givenType, boolean mutating) throws CallFailure {
    boolean hasPatch = patch.length() > 0;
    if (!mutating && hasPatch) {
      throw invalid("validating webhook may not return response.patch");
    }
    if (!mutating && givenType.isPresent()) {
      throw invalid("validating webhook may not return response.patchType");
    }
    if (hasPatch && givenType.isEmpty()) {
      throw invalid("webhook returned response.patch but not response.patchType");
    }
    if (!hasPatch && givenType.isPresent()) {
      throw invalid("webhook returned response.patchType but not response.patch");
    }
    if (hasPatch && patchType.isEmpty()) {
      throw invalid("webhook returned invalid response.patchType of \"\"");
    }
  }

  private static Bytes decodeBase64(String base64) throws CallFailure {
    // Go's decoder skips line breaks and, unlike Java's, requires padding.
    String text = base64.replace("\r", "").replace("\n", "");
    Matcher alphabet = BASE64.matcher(text);
    boolean isComplete = text.length() % 4 == 0;
    if (!alphabet.matches() || !isComplete) {
      int position = alphabet.lookingAt() ? alphabet.end(1) : 0;
      throw WebhookErrors.unusable(
          "failed to call webhook: illegal base64 data at input byte "
              + (position == text.length() ? position - position % 4 : position));
    }
    return Bytes.wrap(Base64.getDecoder().decode(text));
  }

  private static Optional<Status> status(TypedFields response) throws CallFailure {
    Optional<TypedFields> status = response.object("status", "v1.Status");
    if (status.isEmpty()) {
      return Optional.empty();
    }
    TypedFields fields = status.get();
    fields.text("status", "string"); // Unused, but another type is an error.
    Optional<TypedFields> details = fields.object("details", "v1.StatusDetails");
    return Optional.of(
        new Status(
            fields.integer("code"),
            fields.text("reason", "v1.StatusReason").orElse(""),
            fields.text("message", "string").orElse(""),
            details.isPresent() ? Optional.of(details(details.get())) : Optional.empty()));
  }

  private static Status.Details details(TypedFields fields) throws CallFailure {
    List<Status.Cause> causes = new ArrayList<>();
    for (TypedFields cause : fields.objects("causes", "v1.StatusCause")) {
      causes.add(
          new Status.Cause(
              cause.text("reason", "v1.CauseType").orElse(""),
              cause.text("message", "string").orElse(""),
              cause.text("field", "string").orElse("")));
    }
    return new Status.Details(
        fields.text("name", "string").orElse(""),
        fields.text("group", "string").orElse(""),
        fields.text("kind", "string").orElse(""),
        fields.text("uid", "types.UID").orElse(""),
        causes,
        fields.integer("retryAfterSeconds"));
  }
}
