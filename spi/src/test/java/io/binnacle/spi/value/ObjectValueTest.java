package io.binnacle.spi.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectValueTest {
  private static final ObjectValue LETTERS =
      ObjectValue.builder().put("a", 1).put("b", 2).put("c", 3).build();
  private static final ObjectValue MIXED =
      ObjectValue.empty()
          .withAt(Value.of("Always"), "spec", "policy")
          .withAt(Value.of(1), "spec", "count")
          .withAt(
              new ListValue(
                  List.of(Value.of("b"), LETTERS, Value.of(1), ObjectValue.empty(), Value.of("a"))),
              "spec",
              "list");

  @Test
  void objectsAndTextsKeepTheOrderAndSkipOtherTypes() {
    assertThat(MIXED.objects("spec", "list"))
        .containsExactly(LETTERS, ObjectValue.empty())
        .isUnmodifiable();
    assertThat(MIXED.texts("spec", "list")).containsExactly("b", "a").isUnmodifiable();
  }

  @Test
  void objectsAndTextsAreEmptyWithoutAList() {
    assertThat(MIXED.objects("spec")).isEmpty();
    assertThat(MIXED.objects("status", "list")).isEmpty();
    assertThat(MIXED.texts("spec", "policy")).isEmpty();
    assertThat(MIXED.texts("status", "list")).isEmpty();
  }

  @Test
  void hasTextAtMatchesOnlyAnEqualString() {
    assertThat(MIXED.hasTextAt("Always", "spec", "policy")).isTrue();
    assertThat(MIXED.hasTextAt("always", "spec", "policy")).isFalse();
    assertThat(MIXED.hasTextAt("1", "spec", "count")).isFalse();
    assertThat(MIXED.hasTextAt("", "spec", "missing")).isFalse();
  }

  @Test
  void aBuilderTakesAllMembersOfAnObjectInTheirOrder() {
    assertThat(ObjectValue.builder().putAll(LETTERS).put("b", 4).build())
        .hasToString("{a: 1, b: 4, c: 3}");
  }

  @Test
  void whatABuilderHasKeepsItsPlaceAndGetsTheNewValue() {
    assertThat(ObjectValue.builder().put("c", 5).put("d", 6).putAll(LETTERS).build())
        .hasToString("{c: 3, d: 6, a: 1, b: 2}");
  }

  /// A builder with many members finds them by an index that has to know all of them.
  @Test
  void aBuilderWithManyMembersTakesAllOfAnother() {
    ObjectValue.Builder many = ObjectValue.builder().putAll(numbered(0, 20));
    ObjectValue both = many.putAll(numbered(10, 30)).putAll(numbered(25, 40)).build();

    assertThat(both.names()).containsExactlyElementsOf(numbered(0, 40).names());
  }

  @Test
  void aBuilderDoesNotChangeWhatItHasBuilt() {
    ObjectValue.Builder builder = ObjectValue.builder(2).put("a", 1).put("b", 2);
    ObjectValue first = builder.build();
    ObjectValue second = builder.put("a", 3).build();
    ObjectValue third = builder.put("c", 4).put("b", 5).build();

    assertThat(first).hasToString("{a: 1, b: 2}");
    assertThat(second).hasToString("{a: 3, b: 2}");
    assertThat(third).hasToString("{a: 3, b: 5, c: 4}");
  }

  @Test
  void findsThePositionsOfMembersAlsoAfterAChange() {
    ObjectValue many = numbered(0, 20);

    assertThat(LETTERS.positionOf("b")).isEqualTo(1);
    assertThat(LETTERS.positionOf("x")).isEqualTo(-1);
    assertThat(many.with("m3", Value.of("x")).positionOf("m17")).isEqualTo(17);
    assertThat(many.without("m3").positionOf("m17")).isEqualTo(16);
  }

  @Test
  void aChangeWithoutEffectReturnsTheSameInstance() {
    ObjectValue object = ObjectValue.of("spec", LETTERS);

    assertThat(object.withAt(Value.of(2), "spec", "b")).isSameAs(object);
    assertThat(object.withoutAt("spec", "x")).isSameAs(object);
    assertThat(object.withoutAt("spec", "b", "x")).isSameAs(object);
  }

  private static ObjectValue numbered(int from, int to) {
    ObjectValue.Builder object = ObjectValue.builder();
    IntStream.range(from, to).forEach(i -> object.put("m" + i, i));
    return object.build();
  }
}
