package io.binnacle.spi.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JsonEncoderTest {
  private static final String[] TEXTS = {"", "a", "<é\n\"😀", "\ud800", "long".repeat(600)};

  private final Random random = new Random(1);

  @Test
  void aChangedObjectHasTheBytesOfACopyThatWasNeverWritten() {
    ObjectValue object = ObjectValue.empty();
    for (int round = 0; round < 500; round++) {
      String[] path = randomPath();
      object =
          switch (random.nextInt(5)) {
            case 0 -> object.withoutAt(path);
            case 1 -> object.withAt(ListValue.of(smallPartOf(object), Value.of(round)), path);
            case 2 -> object.withAt(smallPartOf(object), path);
            default -> object.withAt(Value.of(TEXTS[random.nextInt(TEXTS.length)]), path);
          };

      assertThat(new String(object.toJsonBytes(), UTF_8)).isEqualTo(copy(object).toJson());
      assertThat(object.toPrettyJson()).isEqualTo(copy(object).toPrettyJson());
    }
  }

  @Test
  void onlyTheLargestShortPartThatRecursKeepsItsJson() {
    ObjectValue inner = ObjectValue.of("a", Value.of(1));
    ObjectValue part = ObjectValue.of("inner", inner);
    ObjectValue large = ObjectValue.of("part", part).with("text", Value.of("x".repeat(5000)));
    ObjectValue whole = ObjectValue.of("large", large);
    for (int i = 0; i < 10; i++) {
      whole.toJsonBytes();
    }

    assertThat(part.json).asString(UTF_8).isEqualTo("{\"inner\":{\"a\":1}}");
    assertThat(inner.json).isNull();
    assertThat(large.json).isNull();
    assertThat(whole.json).isNull();
  }

  @Test
  void resultsNeverShareTheScratchBuffer() {
    List<String> texts =
        IntStream.range(-50, 50)
            .mapToObj(i -> Character.toString('n' + i % 10).repeat((32 << 10) + i))
            .toList();

    List<byte[]> results =
        texts.parallelStream().map(text -> Value.of(text).toJsonBytes()).toList();

    for (int i = 0; i < texts.size(); i++) {
      assertThat(results.get(i)).asString(UTF_8).isEqualTo('"' + texts.get(i) + '"');
    }
  }

  @Test
  void theLengthIsKnownBeforeWriting() {
    List<Value> values =
        new ArrayList<>(
            List.of(
                NullValue.NULL,
                BoolValue.TRUE,
                BoolValue.FALSE,
                ListValue.empty(),
                ObjectValue.empty(),
                new NumberValue.FloatNumber(-1.5e30)));
    LongStream.of(0, 9, 10, -1, -10, Long.MIN_VALUE, Long.MAX_VALUE)
        .forEach(number -> values.add(Value.of(number)));
    for (int point = 0; point <= Character.MIN_SUPPLEMENTARY_CODE_POINT; point++) {
      String text = Character.toString(point);
      values.add(ObjectValue.of(text + "a", Value.of("a" + text)));
    }
    values.add(new ListValue(values));

    assertThat(values)
        .allMatch(value -> JsonLength.of(value) == value.toJson().getBytes(UTF_8).length);
  }

  private String[] randomPath() {
    return random
        .ints(1 + random.nextInt(4), 0, 3)
        .mapToObj(name -> "m" + name)
        .toArray(String[]::new);
  }

  private Value smallPartOf(ObjectValue object) {
    return object
        .at(randomPath())
        .filter(part -> copy(part).toJson().length() < 5000)
        .orElse(NullValue.NULL);
  }

  private static Value copy(Value value) {
    if (value instanceof ObjectValue object) {
      ObjectValue.Builder members = ObjectValue.builder();
      for (int i = 0; i < object.size(); i++) {
        members.append(object.nameAt(i), copy(object.valueAt(i)));
      }
      return members.build();
    }
    return value instanceof ListValue list
        ? new ListValue(list.stream().map(JsonEncoderTest::copy).toList())
        : value;
  }
}
