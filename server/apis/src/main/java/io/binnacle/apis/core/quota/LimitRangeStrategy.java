package io.binnacle.apis.core.quota;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// The strategy for LimitRanges: a LimitRange without a name gets a unique name.
record LimitRangeStrategy(KindTraits traits) implements Strategy {

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    if (!object.text("metadata", "name").orElse("").isEmpty()) {
      return object;
    }
    // Derived from the uid: unique, but without revealing the uid.
    byte[] uid = object.text("metadata", "uid").orElse("").getBytes(StandardCharsets.UTF_8);
    return object.withAt(Value.of(UUID.nameUUIDFromBytes(uid).toString()), "metadata", "name");
  }
}
