package io.binnacle.servertests.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Changes of documents that leave them well-formed. Unlike [Mutations], they need no schema.
final class Documents {
  private final List<byte[]> seeds;
  private final List<Value> documents = new ArrayList<>();

  Documents(List<byte[]> seeds) throws MalformedException {
    this.seeds = seeds;
    for (byte[] seed : seeds) {
      documents.add(YamlReader.parse(seed).value());
    }
  }

  byte[] changed(Choices choices) {
    Value document = choices.of(documents);
    do {
      document = changed(document, choices);
    } while (choices.flip());
    return JsonWriter.write(document);
  }

  private Value changed(Value value, Choices choices) {
    if (choices.onceIn(12)) {
      return new Values(choices).any();
    }
    return switch (value) {
      case ObjectValue object when !object.isEmpty() -> {
        int at = choices.below(object.size());
        String name = object.nameAt(at);
        yield switch (choices.below(12)) {
          case 0 -> object.without(name);
          case 1 -> object.with(changed(name, choices), object.valueAt(at));
          default -> object.with(name, changed(object.valueAt(at), choices));
        };
      }
      case ListValue list when !list.isEmpty() -> {
        List<Value> items = new ArrayList<>(list.items());
        int at = choices.below(items.size());
        switch (choices.below(8)) {
          case 0 -> items.remove(at);
          case 1 -> items.add(choices.of(items));
          default -> items.set(at, changed(items.get(at), choices));
        }
        yield new ListValue(items);
      }
      case TextValue(String text) when !choices.onceIn(4) -> Value.of(changed(text, choices));
      default -> new Values(choices).any();
    };
  }

  private String changed(String text, Choices choices) {
    return new String(new Damage(choices, seeds).of(text.getBytes(UTF_8)), UTF_8);
  }
}
