package io.binnacle.audit;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// Converts the bodies of requests and responses to the JSON that is recorded. Takes the bytes of
/// the response itself where it can.
///
/// @param omitManagedFields whether `managedFields` are left out
record RecordedBodies(boolean omitManagedFields) {
  /// A list is streamed to its client, but recording it takes several copies of the whole.
  static final long MAX_RESPONSE_BYTES =
      Math.max(StorageLimits.COMMIT_BYTES, Runtime.getRuntime().maxMemory() / 64);

  private static final String METADATA = "metadata";
  private static final String MANAGED_FIELDS = "managedFields";

  byte[] of(ObjectValue object) {
    return JsonWriter.write(omitManagedFields ? withoutManagedFields(object) : object);
  }

  /// The body of a patch. One that is no JSON may be YAML; if it is neither, it is recorded as
  /// text.
  static byte[] ofPatch(byte[] body) {
    try {
      return JsonWriter.write(JsonReader.read(body));
    } catch (MalformedException noJson) {
      try {
        return JsonWriter.write(YamlReader.parse(body).value());
      } catch (MalformedException noYaml) {
        return JsonWriter.write(Value.of(new String(body, StandardCharsets.UTF_8)));
      }
    }
  }

  /// The `responseObject`, if the response has an API object.
  Optional<byte[]> of(Response.Content response) {
    return switch (response.auditObject()) {
      case AuditObject.None _ -> Optional.empty();
      case AuditObject.Body _ -> Optional.of(json(response.body()));
      case AuditObject.Json(var json) -> Optional.of(json(json.get()));
      case AuditObject.StatusObject(ObjectValue status) -> Optional.of(JsonWriter.write(status));
    };
  }

  private byte[] json(ContentBody body) {
    byte[] json = body.toArray();
    if (omitManagedFields) {
      return JsonWriter.write(withoutManagedFields(JsonReader.readStored(json)));
    }
    return json.length > 0 && json[json.length - 1] == '\n'
        ? Arrays.copyOf(json, json.length - 1)
        : json;
  }

  /// The `responseStatus`, if the response shows a Status.
  Optional<ObjectValue> status(Response.Content response) {
    if (!(response.auditObject() instanceof AuditObject.StatusObject(ObjectValue status))) {
      return Optional.empty();
    }
    return Optional.of(
        status
            .without("kind")
            .without("apiVersion")
            .with(METADATA, ObjectValue.empty())
            .with("code", Value.of(response.status())));
  }

  /// Removes the field managers of an object, of the items of a list, or of the rows of a Table.
  private static ObjectValue withoutManagedFields(ObjectValue object) {
    ObjectValue result = object.withoutAt(METADATA, MANAGED_FIELDS);
    for (String list : new String[] {"items", "rows"}) {
      if (!result.items(list).isEmpty()) {
        result =
            result.with(
                list,
                new ListValue(
                    result.items(list).stream()
                        .map(RecordedBodies::withoutManagedFields)
                        .toList()));
      }
    }
    return result;
  }

  private static Value withoutManagedFields(Value item) {
    return item instanceof ObjectValue object
        ? object.withoutAt(METADATA, MANAGED_FIELDS).withoutAt("object", METADATA, MANAGED_FIELDS)
        : item;
  }
}
