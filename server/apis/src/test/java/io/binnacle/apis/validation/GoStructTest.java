package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.junit.jupiter.api.Test;

class GoStructTest {
  @Test
  void theGeneratedTableHasEveryStruct() {
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      assertThat(GoStruct.values())
          .allSatisfy(
              struct ->
                  assertThat(struct.of(ObjectValue.empty(), release.version()).names())
                      .isNotEmpty());
    }
  }

  @Test
  void aStructHasOnlyTheFieldsOfItsVersion() {
    ObjectValue attribute = ObjectValue.of("int", Value.of(1));

    assertThat(print(GoStruct.DEVICE_ATTRIBUTE, attribute, "1.35"))
        .isEqualTo("{'IntValue':1,'BoolValue':null,'StringValue':null,'VersionValue':null}");
    assertThat(print(GoStruct.DEVICE_ATTRIBUTE, attribute, "1.36")).contains("'IntValues':null");
  }

  @Test
  void anAbsentFieldIsNullOnlyIfItIsAPointer() {
    ObjectValue strategy = ObjectValue.of("rollingUpdate", ObjectValue.empty());

    assertThat(print(GoStruct.STATEFUL_SET_UPDATE_STRATEGY, strategy, "1.36"))
        .isEqualTo("{'Type':'','RollingUpdate':{'Partition':0,'MaxUnavailable':null}}");
  }

  @Test
  void aUnionHasAFieldForEachAlternative() {
    ObjectValue schema =
        ObjectValue.of("additionalItems", BoolValue.FALSE)
            .with("additionalProperties", ObjectValue.empty());

    assertThat(print(GoStruct.SCHEMA, schema, "1.36"))
        .contains("'AdditionalItems':{'Allows':false,'Schema':null}")
        .contains("'AdditionalProperties':{'Allows':true,'Schema':{'ID':''");
  }

  private static String print(GoStruct struct, ObjectValue object, String version) {
    return JsonWriter.text(struct.of(object, KubernetesRelease.of(version).version()))
        .replace('"', '\'');
  }
}
