package io.binnacle.kernel.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardSelectorTest {
  private static String range(String start, String end) {
    return "shardRange(object.metadata.uid, '0x%s', '0x%s')".formatted(start, end);
  }

  /// The FNV-1a hash of `a` is `af63dc4c8601ec8c`.
  @ParameterizedTest
  @CsvSource({
    "af63dc4c8601ec8c, af63dc4c8601ec8d, true",
    "0000000000000000, af63dc4c8601ec8c, false",
    "af63dc4c8601ec8d, 10000000000000000, false",
    "0000000000000000, 10000000000000000, true"
  })
  void aRangeIncludesItsStartButNotItsEnd(String start, String end, boolean matches) {
    assertThat(ShardSelector.parse(range(start, end)).matches("a")).isEqualTo(matches);
  }

  @Test
  void joinsRangesAndPrintsThemInOneForm() {
    String low = range("0000000000000000", "1000000000000000");
    String high = range("a000000000000000", "b000000000000000");

    ShardSelector selector =
        ShardSelector.parse(" (" + low.replace('\'', '"') + "||(" + high.replace(" ", "") + "))\n");

    assertThat(selector).hasToString(low + " || " + high);
    assertThat(selector.matches("a")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
      ` `; empty shard selector
      true; expected shardRange(
      ALL ||; expected shardRange(
      ALL && ALL; expected shardRange(
      (ALL; expected shardRange(
      ALL) || (ALL; expected shardRange(
      shardRange(object.metadata.name, '0x0', '0x1'); unsupported field path "object.metadata.name"
      shardRange(object.metadata.uid, '0x0', '0x1'); hexStart must be a 0x-prefixed 16-digit
      shardRange(object.metadata.uid, '0x0000000000000001', '0x0000000000000001'); must be less than end
      ALL || shardRange(object.metadata.namespace, '0x0', '0x1'); must use the same field
      """)
  void rejectsAnythingElse(String text, String problem) {
    String all = range("0000000000000000", "10000000000000000");
    assertThatThrownBy(() -> ShardSelector.parse(text.replace("ALL", all)))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining(problem);
  }
}
