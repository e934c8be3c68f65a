package io.binnacle.structural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonPathTest {
  private static final String OBJECT =
      """
      id: 7
      map: {a.b: 1, c: 2}
      none: []
      texts: [p, q, r]
      list: [{id: 1, name: "x)", ok: true}, {id: 2, name: z}, {id: 3}]
      """;

  private static String find(String path) throws Exception {
    return JsonWriter.text(
        new ListValue(JsonPath.parse(path).find(YamlReader.parse(OBJECT).value())));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          .missing.id => []
          .map.* => [1,2]
          .map.a\\.b => [1]
          .map['a.b'] => []
          .map['c', 'a\\.b'] => [2,1]
          ..id => [7,1,2,3]
          .texts[-1] => ["r"]
          .texts[::2] => ["p","r"]
          .texts[5:5] => []
          .list[?(@.ok)].id => [1]
          .list[?(@.name=="x)")].id => [1]
          .list[?(@.name != 'z')].id => [1]
          .list[?(@.id>=2)].id => [2,3]
          .id}{.texts => [7]
          .list[1:] range}{.id}{end => [2]
          .none[*] range}{.name}{end}{.id => [7]
          .none[*] range}{.id => [7]
          """)
  void findsTheResultsOfTheFirstPart(String path, String results) throws Exception {
    assertThat(find(path)).isEqualTo(results);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          .texts[0 => unterminated array
          .texts[a] => invalid array index a
          .list[?(@.ok => unterminated filter
          .list[?(@.ok) => unclosed array expect ]
          ....id => invalid multiple recursive descent
          .texts[3] => array index out of bounds: index 3, length 3
          .id}{.texts[3] => array index out of bounds: index 3, length 3
          .list[?(@.id==1.0)] => incompatible types for comparison
          .list[?(@.name==z)] => unrecognized identifier z
          .id}{end => not in range, nothing to end
          """)
  void failsIfAnyPartIsMalformedOrDoesNotFit(String path, String error) {
    assertThatThrownBy(() -> find(path)).isInstanceOf(JsonPathException.class).hasMessage(error);
  }

  @Test
  void limitsTheWorkOfOneEvaluation() {
    assertThatThrownBy(() -> find(".list[" + "*,".repeat(50_000) + "*]"))
        .hasMessage("too many results");
  }

  @Test
  void rejectsTooManyResultsBeforeCollectingThem() throws Exception {
    Value object = ObjectValue.of("l", new ListValue(Collections.nCopies(300_000, Value.of(1))));
    JsonPath path =
        JsonPath.parse("[" + String.join(",", Collections.nCopies(10_000, "'l'")) + "].*");

    assertThatThrownBy(() -> path.find(object)).hasMessage("too many results");
  }
}
