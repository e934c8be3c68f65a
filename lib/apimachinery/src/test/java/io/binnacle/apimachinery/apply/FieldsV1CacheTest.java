package io.binnacle.apimachinery.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FieldsV1CacheTest {
  /// In the order of steps. Those in one row have equal hashes, or are equal but written
  /// differently.
  private static final List<List<String>> KEYS =
      List.of(
          List.of("f:Aa", "f:BB"),
          List.of("k:{\"p\":80}", "k:{\"p\":80.0}"),
          List.of("k:{\"q\":{\"a\":1,\"b\":2}}", "k:{\"q\":{\"b\":2,\"a\":1}}"),
          List.of("v:\"Aa\"", "v:\"BB\""),
          List.of("v:{\"a\":1,\"b\":2}", "v:{\"b\":2,\"a\":1}"));

  private final Things things = new Things();

  @Test
  void similarTreesKeepTheirOwnBytes() throws Exception {
    Random random = new Random(1);
    for (int round = 0; round < 3000; round++) {
      ObjectValue tree = randomTree(random, 3).without(".");

      ObjectValue encoded = FieldsV1.encode(FieldsV1.decode(tree));

      assertThat(encoded.toJson()).isEqualTo(tree.toJson());
      assertThat(FieldsV1.decode(encoded)).isEqualTo(FieldsV1.decode(parse(encoded.toJson())));
    }
  }

  private static ObjectValue randomTree(Random random, int levels) {
    ObjectValue.Builder keys = ObjectValue.builder();
    for (List<String> row : KEYS) {
      if (levels > 0 && random.nextInt(4) == 0) {
        keys.put(row.get(random.nextInt(row.size())), randomTree(random, levels - 1));
      }
    }
    return keys.size() == 0 || random.nextBoolean()
        ? keys.build()
        : ObjectValue.builder().put(".", ObjectValue.empty()).putAll(keys.build()).build();
  }

  @Test
  void objectsWithTheSameFieldsShareTheirTree() throws Exception {
    ObjectValue first = create("{'text':'1','items':[{'name':'x'}]}");
    ObjectValue second = create("{'text':'2','items':[{'name':'x'}]}");

    assertThat(treeOf(second)).isSameAs(treeOf(first));
  }

  @Test
  void aSmallTreeWithLargeFieldsIsNotCached() throws Exception {
    ObjectValue small = ObjectValue.of("v:[0]", ObjectValue.empty());
    ObjectValue large = ObjectValue.of("v:[" + "0,".repeat(5000) + "0]", ObjectValue.empty());

    assertThat(FieldsV1.decode(small)).isSameAs(FieldsV1.decode(small));
    assertThat(FieldsV1.decode(large)).isNotSameAs(FieldsV1.decode(large));
  }

  @Test
  void anUntouchedEntryIsNotEncodedAgain() throws Exception {
    List<Value> entries = ManagedFields.entries(create("{'text':'1'}"));

    assertThat(ManagedFields.decode(entries).encode().get(0)).isSameAs(entries.getFirst());
  }

  @Test
  void anEntryLosesMembersThatMeanNothing() throws Exception {
    Value entry = ManagedFields.entries(create("{'text':'1'}")).getFirst();
    Value padded = ((ObjectValue) entry).with("subresource", Value.of(""));

    assertThat(ManagedFields.decode(List.of(padded)).encode().get(0)).isEqualTo(entry);
  }

  private ObjectValue create(String object) throws MalformedException {
    ObjectValue step =
        ObjectValue.of("update", Value.of("a")).with("object", parse(object.replace('\'', '"')));
    return things.run(step, Optional.empty(), Instant.EPOCH);
  }

  private static ObjectValue treeOf(ObjectValue object) {
    return ((ObjectValue) ManagedFields.entries(object).getFirst())
        .object("fieldsV1")
        .orElseThrow();
  }

  private static ObjectValue parse(String json) throws MalformedException {
    return (ObjectValue) JsonReader.read(json.getBytes(UTF_8));
  }
}
