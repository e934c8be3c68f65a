package io.binnacle.apimachinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class NestingDepthTest {
  private static boolean deep(String document) {
    return NestingDepth.mayBeDeep(document.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void levelsAreCountedAndNotBracketsInText() {
    assertThat(deep("{\"a\":".repeat(200) + "1" + "}".repeat(200))).isFalse();
    assertThat(deep("{\"a\":".repeat(201) + "1" + "}".repeat(201))).isTrue();
    assertThat(deep("[" + "[],".repeat(1000) + "[]]")).isFalse();
    assertThat(deep("{\"a\":\"" + "[{\\\"".repeat(1000) + "\"}")).isFalse();
    assertThat(deep("{\"a\":\"" + "}".repeat(1000) + "\",\"b\":" + "[".repeat(201))).isTrue();
  }

  @Test
  void yamlIsDeepByBracketsOrByIndentation() {
    StringBuilder indented = new StringBuilder();
    for (int i = 0; i < 201; i++) {
      indented.append(" ".repeat(i)).append("a:\n");
    }
    assertThat(deep(indented.toString())).isTrue();
    assertThat(deep("a:\n" + "- ".repeat(201) + "1\n")).isTrue();
    assertThat(deep("a: " + "[".repeat(201))).isTrue();
    assertThat(deep("a:\n- b\n".repeat(1000))).isFalse();
    for (String text : List.of("'\"'", "']'", "b\"", "b \"", "1 # \"\n")) {
      assertThat(deep("{\"a\": %s, \"b\": %s".formatted(text, "[".repeat(201)))).isTrue();
      assertThat(deep("{a: %s, b: %s".formatted(text, "[".repeat(201)))).isTrue();
    }
  }
}
