package io.binnacle.kernel.exchange;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// A JSON body whose value is at hand.
record ParsedBody(Value value) implements RequestBody {
  @Override
  public byte[] read() {
    return JsonWriter.write(value);
  }

  @Override
  public Optional<Value> parsed() {
    return Optional.of(value);
  }
}
