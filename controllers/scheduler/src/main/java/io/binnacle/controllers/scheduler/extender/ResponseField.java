package io.binnacle.controllers.scheduler.extender;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A field of an extender's response, read as Go's `encoding/json` reads it: names match in any
/// case, null and missing fields are empty, and a value of another type is an error.
///
/// @param path the field, for messages
record ResponseField(String path, Value value) {
  static ResponseField parse(Bytes body) throws SpiException {
    if (body.length() == 0) {
      throw failure("EOF");
    }
    try {
      return new ResponseField("the response", JsonReader.read(body.unsafeArray()));
    } catch (MalformedException e) {
      throw failure(String.valueOf(e.getMessage()));
    }
  }

  /// Returns the exception for a response that reports an error or cannot be used.
  static SpiException failure(String message) {
    return new SpiException(ErrorKind.UNAVAILABLE, "EXTENDER", message);
  }

  boolean isSet() {
    return value != NullValue.NULL;
  }

  /// Returns the last field with this name in any case.
  ResponseField child(String name) throws SpiException {
    ObjectValue object = object();
    for (int i = object.size() - 1; i >= 0; i--) {
      if (object.nameAt(i).equalsIgnoreCase(name)) {
        return new ResponseField(name, object.valueAt(i));
      }
    }
    return new ResponseField(name, NullValue.NULL);
  }

  /// Returns the entries of a map, whose keys are case-sensitive.
  Map<String, ResponseField> entries() throws SpiException {
    ObjectValue object = object();
    Map<String, ResponseField> entries = new LinkedHashMap<>();
    for (int i = 0; i < object.size(); i++) {
      entries.put(object.nameAt(i), new ResponseField("an entry of " + path, object.valueAt(i)));
    }
    return entries;
  }

  List<ResponseField> items() throws SpiException {
    String itemPath = "an item of " + path;
    return as(ListValue.class, "an array").stream()
        .flatMap(ListValue::stream)
        .map(item -> new ResponseField(itemPath, item))
        .toList();
  }

  String text() throws SpiException {
    return as(TextValue.class, "a string").map(TextValue::text).orElse("");
  }

  long integer() throws SpiException {
    return as(IntegerNumber.class, "an integer").map(IntegerNumber::number).orElse(0L);
  }

  private ObjectValue object() throws SpiException {
    return as(ObjectValue.class, "an object").orElse(ObjectValue.empty());
  }

  private <T extends Value> Optional<T> as(Class<T> type, String description) throws SpiException {
    if (isSet() && !type.isInstance(value)) {
      throw failure("invalid JSON from the extender: " + path + " must be " + description);
    }
    return isSet() ? Optional.of(type.cast(value)) : Optional.empty();
  }
}
