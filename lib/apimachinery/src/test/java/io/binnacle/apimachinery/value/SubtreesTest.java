package io.binnacle.apimachinery.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SubtreesTest {
  @Test
  void anObjectWithTheSameTextBecomesTheOther() {
    ObjectValue other = parse("{'a':[{'b':1.5}],'c':null}");

    assertThat(Subtrees.share(parse("{'a':[{'b':1.5}],'c':null}"), other)).isSameAs(other);
  }

  @Test
  void membersKeepTheirOrder() {
    ObjectValue other = parse("{'a':{'x':[1],'y':[2]}}");
    ObjectValue object = parse("{'a':{'y':[2],'x':[1]}}");

    ObjectValue shared = Subtrees.share(object, other);

    assertThat(JsonWriter.text(shared)).isEqualTo(JsonWriter.text(object));
    assertThat(shared.at("a", "x")).containsSame(other.at("a", "x").orElseThrow());
  }

  @Test
  void itemsAreSharedOnBothSidesOfAnInsertion() {
    ObjectValue other = parse("{'l':[{'n':1},{'n':3},{'n':4}]}");
    ObjectValue object = parse("{'l':[{'n':1},{'n':2},{'n':3},{'n':4}]}");

    ObjectValue shared = Subtrees.share(object, other);

    assertThat(shared).isEqualTo(object);
    assertThat(shared.items("l").getFirst()).isSameAs(other.items("l").getFirst());
    assertThat(shared.items("l").get(2)).isSameAs(other.items("l").get(1));
    assertThat(shared.items("l").getLast()).isSameAs(other.items("l").getLast());
  }

  @Test
  void anObjectWithNothingToShareStaysTheSameInstance() {
    ObjectValue object = parse("{'a':{'b':['x']},'c':'y'}");

    assertThat(Subtrees.share(object, parse("{'a':{'b':['z']}}"))).isSameAs(object);
  }

  private static ObjectValue parse(String json) {
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
