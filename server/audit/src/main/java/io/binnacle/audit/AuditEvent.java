package io.binnacle.audit;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.schema.Times;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// An `audit.k8s.io/v1 Event`: one stage of one request. Immutable.
///
/// @param request what is known of the request from its start
/// @param impersonated the user as whom the request is handled
/// @param constraint the verb of constrained impersonation that allowed it; may be empty
/// @param object the `objectRef`; empty for paths that are not resources
/// @param status the `responseStatus`
/// @param requestObject the object in the request's body in JSON
/// @param responseObject the object in the response's body in JSON
record AuditEvent(
    AuditLevel level,
    AuditStage stage,
    AuditedRequest request,
    UserInfo user,
    Optional<UserInfo> impersonated,
    String constraint,
    Optional<ObjectValue> object,
    Optional<ObjectValue> status,
    Optional<byte[]> requestObject,
    Optional<byte[]> responseObject,
    Instant stageTime,
    Map<String, String> annotations) {
  static final String TRUNCATED = "audit.k8s.io/truncated";

  /// The event without the objects, which made it too large.
  AuditEvent truncated() {
    Map<String, String> marked = new TreeMap<>(annotations);
    marked.put(TRUNCATED, "true");
    return withoutObjects(marked);
  }

  AuditEvent withoutObjects() {
    return withoutObjects(annotations);
  }

  private AuditEvent withoutObjects(Map<String, String> newAnnotations) {
    return new AuditEvent(
        level,
        stage,
        request,
        user,
        impersonated,
        constraint,
        object,
        status,
        Optional.empty(),
        Optional.empty(),
        stageTime,
        newAnnotations);
  }

  /// The event in JSON, with its fields in the order of kube-apiserver.
  byte[] json() {
    byte[] head = JsonWriter.write(head());
    byte[] tail = JsonWriter.write(tail());
    if (requestObject.isEmpty() && responseObject.isEmpty()) {
      byte[] json = new byte[head.length + tail.length - 1];
      System.arraycopy(head, 0, json, 0, head.length - 1);
      json[head.length - 1] = ',';
      System.arraycopy(tail, 1, json, head.length, tail.length - 1);
      return json;
    }
    int bodies =
        requestObject.map(b -> b.length).orElse(0) + responseObject.map(b -> b.length).orElse(0);
    ByteArrayOutputStream json = new ByteArrayOutputStream(head.length + tail.length + bodies + 64);
    json.write(head, 0, head.length - 1);
    requestObject.ifPresent(body -> writeMember(json, ",\"requestObject\":", body));
    responseObject.ifPresent(body -> writeMember(json, ",\"responseObject\":", body));
    json.write(',');
    json.write(tail, 1, tail.length - 1);
    return json.toByteArray();
  }

  private static void writeMember(ByteArrayOutputStream json, String name, byte[] value) {
    json.writeBytes(name.getBytes(StandardCharsets.US_ASCII));
    json.writeBytes(value);
  }

  /// The fields before the objects.
  private ObjectValue head() {
    ObjectValue.Builder event =
        ObjectValue.builder(16)
            .append("kind", Value.of("Event"))
            .append("apiVersion", Value.of("audit.k8s.io/v1"))
            .append("level", Value.of(level.word()))
            .append("auditID", Value.of(request.auditId()))
            .append("stage", Value.of(stage.word()))
            .append("requestURI", Value.of(request.uri()))
            .append("verb", Value.of(request.access().verb()))
            .append("user", userValue(user));
    impersonated.ifPresent(as -> event.append("impersonatedUser", userValue(as)));
    if (!constraint.isEmpty()) {
      event.append(
          "authenticationMetadata",
          ObjectValue.of("impersonationConstraint", Value.of(constraint)));
    }
    if (!request.sourceIps().isEmpty()) {
      event.append("sourceIPs", TextLists.of(request.sourceIps()));
    }
    if (!request.userAgent().isEmpty()) {
      event.append("userAgent", Value.of(request.userAgent()));
    }
    object.ifPresent(reference -> event.append("objectRef", reference));
    status.ifPresent(response -> event.append("responseStatus", response));
    return event.build();
  }

  /// The fields after the objects.
  private ObjectValue tail() {
    ObjectValue.Builder event =
        ObjectValue.builder(3)
            .append("requestReceivedTimestamp", Times.microTime(request.received()))
            .append("stageTimestamp", Times.microTime(stageTime));
    if (!annotations.isEmpty()) {
      ObjectValue.Builder texts = ObjectValue.builder(annotations.size());
      annotations.forEach((key, value) -> texts.append(key, Value.of(value)));
      event.append("annotations", texts.build());
    }
    return event.build();
  }

  private static ObjectValue userValue(UserInfo user) {
    ObjectValue.Builder value = ObjectValue.builder(4);
    if (!user.name().isEmpty()) {
      value.append("username", Value.of(user.name()));
    }
    if (!user.uid().isEmpty()) {
      value.append("uid", Value.of(user.uid()));
    }
    if (!user.groups().isEmpty()) {
      value.append("groups", TextLists.of(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      ObjectValue.Builder extra = ObjectValue.builder(user.extra().size());
      new TreeMap<>(user.extra()).forEach((key, values) -> extra.append(key, TextLists.of(values)));
      value.append("extra", extra.build());
    }
    return value.build();
  }
}
