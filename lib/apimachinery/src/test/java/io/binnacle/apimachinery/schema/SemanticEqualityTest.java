package io.binnacle.apimachinery.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SemanticEqualityTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "Secret | {'data':{'a':'YWJ=','b':'YQ=='}} | {'data':{'a':'YWI=','b':'Yg=='}} |"
            + " {'data':{'a':'YWI=','b':'YQ=='}}",
        "Secret | {'data':{'a':'Y\\nWI='}} | {'data':{'a':'YWI='}} | {'data':{'a':'YWI='}}",
        "Pod | {'spec':{'containers':[{'resources':{'limits':{'memory':'1Gi','cpu':'1'}}},{}]}} |"
            + " {'spec':{'containers':[{'resources':{'limits':{'memory':'1073741824','cpu':'2'}}}]}}"
            + " | {'spec':{'containers':[{'resources':{'limits':{'memory':'1073741824','cpu':'1'}}},{}]}}",
        "ConfigMap | {'data':{'a':'1Gi'}} | {'data':{'a':'1024Mi'}} | {'data':{'a':'1Gi'}}",
      })
  void equivalentValuesTakeTheFormOfTheNewerObject(
      String kind, String older, String newer, String alike) {
    assertThat(JsonWriter.text(meaning(kind).alignNotation(object(older), object(newer))))
        .isEqualTo(JsonWriter.text(object(alike)));
  }

  @Test
  void anObjectWithNothingToRewriteStaysTheSame() {
    ObjectValue pod = object("{'spec':{'containers':[{'resources':{'limits':{'cpu':'1'}}}]}}");
    ObjectValue other = object("{'spec':{'containers':[{'resources':{'limits':{'cpu':'2'}}}]}}");
    assertThat(meaning("Pod").alignNotation(pod, other)).isSameAs(pod);
  }

  private static SemanticEquality meaning(String kind) {
    return new SemanticEquality(
        BuiltInSchemas.of(
            KubernetesRelease.DEFAULT.version(), new GroupVersionKind("", "v1", kind)));
  }

  private static ObjectValue object(String json) {
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
