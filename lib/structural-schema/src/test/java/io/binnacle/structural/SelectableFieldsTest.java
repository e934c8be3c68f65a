package io.binnacle.structural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SelectableFieldsTest {
  private static final ObjectValue VERSION =
      json("{'selectableFields':[{'jsonPath':'.spec.color'},{'jsonPath':'.spec.size'}]}");

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void declaredFieldsHaveTheirValuesAsText() {
    SelectableFields fields = SelectableFields.of(VERSION, true);
    ObjectValue object = json("{'spec':{'size':5}}");
    assertThat(fields.value(object, "spec.size")).contains("5");
    assertThat(fields.value(object, "spec.color")).contains("");
    assertThat(fields.value(object, "metadata.name")).isEmpty();
  }

  @Test
  void otherLabelsAreRejected() {
    SelectableFields cluster = SelectableFields.of(VERSION, false);
    assertThatCode(() -> cluster.checkSelectable("spec.color")).doesNotThrowAnyException();
    assertThatCode(() -> cluster.checkSelectable("metadata.name")).doesNotThrowAnyException();
    assertThatThrownBy(() -> cluster.checkSelectable("metadata.namespace"))
        .hasMessageContaining("field label not supported: metadata.namespace");
    assertThatThrownBy(() -> SelectableFields.of(VERSION, true).checkSelectable("spec.other"))
        .hasMessageContaining("field label not supported: spec.other");
  }
}
