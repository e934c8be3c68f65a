package io.binnacle.apimachinery.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OmittedEmptyFieldsTest {
  private static final StructSchema POD =
      KubernetesRelease.DEFAULT.schemas().get("io.k8s.api.core.v1.Pod");

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static String again(ObjectValue object) {
    return JsonWriter.text(object).replace('"', '\'');
  }

  @Test
  void droppedFieldsAreRestoredInSchemaOrder() throws IllTypedException {
    ObjectValue sent =
        json(
            "{'metadata':{'labels':{},'finalizers':[]},'spec':{'containers':[{'name':'a'},"
                + "{'args':[],'name':'b','resources':{'limits':{}}}],'nodeSelector':{}}}");
    ObjectValue formed = ObjectNormalizer.normalize(sent, POD).object();
    OmittedEmptyFields lost = OmittedEmptyFields.of(sent, POD);
    assertThat(again(lost.restoreIn(formed)))
        .isEqualTo(
            "{'metadata':{'labels':{},'finalizers':[]},'spec':{'containers':[{'name':'a',"
                + "'resources':{}},{'name':'b','args':[],'resources':{'limits':{}}}],"
                + "'nodeSelector':{}},'status':{}}");
  }

  @Test
  void presentFieldsAndFieldsWithoutAParentAreNotRestored() {
    OmittedEmptyFields lost =
        OmittedEmptyFields.of(
            json("{'metadata':{'labels':{}},'spec':{'containers':[{},{'args':[]}]}}"), POD);
    ObjectValue changed = json("{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{}]}}");
    assertThat(lost.restoreIn(changed)).isEqualTo(changed);
  }

  @Test
  void structsAndNullsAreNoSuchMembers() {
    assertThat(
            OmittedEmptyFields.of(
                    json(
                        "{'metadata':{},'spec':{'containers':[],'securityContext':{},"
                            + "'tolerations':null}}"),
                    POD)
                .isEmpty())
        .isTrue();
  }

  @Test
  void selectorsAreShownAsTheyAreWritten() {
    OmittedEmptyFields lost =
        OmittedEmptyFields.of(
            json(
                "{'spec':{'containers':[],'topologySpreadConstraints':[{'labelSelector':"
                    + "{'matchLabels':{}},'matchLabelKeys':[]}]}}"),
            POD);
    ObjectValue formed =
        json("{'spec':{'containers':[],'topologySpreadConstraints':[{'labelSelector':{}}]}}");
    assertThat(again(lost.restoreForMessages(formed)))
        .contains("'labelSelector':{},'matchLabelKeys':[]");
    assertThat(again(lost.restoreIn(formed)))
        .contains("'labelSelector':{'matchLabels':{}},'matchLabelKeys':[]");
  }
}
