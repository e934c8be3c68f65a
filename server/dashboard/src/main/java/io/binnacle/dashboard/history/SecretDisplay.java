package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.SecretValues;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// How a diff shows the values of a Secret.
public enum SecretDisplay {
  HIDDEN,
  /// In base64. Also for all other kinds.
  AS_STORED,
  /// As text, unless they are binary.
  DECODED;

  /// Reads the parameters `showSecrets` and `decodeSecrets`.
  public static SecretDisplay of(Query query) {
    if (!QueryParameters.flag(query, "showSecrets").orElse(false)) {
      return HIDDEN;
    }
    return QueryParameters.flag(query, "decodeSecrets").orElse(false) ? DECODED : AS_STORED;
  }

  SecretDisplay forResource(GroupVersionResource resource) {
    return SecretValues.isSecret(resource) ? this : AS_STORED;
  }

  /// @param earlier the version that hidden values are compared with
  ObjectValue apply(ObjectValue secret, ObjectValue earlier) {
    return switch (this) {
      case HIDDEN -> SecretValues.hide(secret, earlier);
      case AS_STORED -> secret;
      case DECODED ->
          secret.object("data").map(data -> secret.with("data", decoded(data))).orElse(secret);
    };
  }

  private static ObjectValue decoded(ObjectValue data) {
    ObjectValue.Builder texts = ObjectValue.builder();
    for (int i = 0; i < data.size(); i++) {
      Value value = data.valueAt(i);
      texts.append(data.nameAt(i), value instanceof TextValue text ? decoded(text) : value);
    }
    return texts.build();
  }

  private static Value decoded(TextValue base64) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(base64.text()));
      return Value.of(StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
    } catch (IllegalArgumentException | CharacterCodingException binary) {
      return base64;
    }
  }
}
