package io.binnacle.structural;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScaleSubresourceTest {
  private static final ScaleSubresource SCALE =
      ScaleSubresource.of(
              json(
                  "{'group':'example.com','versions':[{'name':'v1','subresources':{'scale':"
                      + "{'specReplicasPath':'.spec.size','statusReplicasPath':'.status.size',"
                      + "'labelSelectorPath':'.status.selector'}}},{'name':'v2','subresources':"
                      + "{'scale':{'specReplicasPath':'.spec.pods.count',"
                      + "'statusReplicasPath':'.status.size'}}},{'name':'v3'}]}"),
              "v1")
          .orElseThrow();

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void theScaleShowsTheFieldsThatTheCrdSpecifies() {
    assertThat(
            SCALE.show(
                json(
                    "{'metadata':{'name':'a','uid':'u','labels':{'b':'c'}},'spec':{'size':3},"
                        + "'status':{'size':2,'selector':'b=c'}}")))
        .isEqualTo(
            json(
                "{'kind':'Scale','apiVersion':'autoscaling/v1','metadata':{'name':'a','uid':'u'},"
                    + "'spec':{'replicas':3},'status':{'replicas':2,'selector':'b=c'}}"));
  }

  @Test
  void anObjectWithoutReplicasHasNoScaleUntilOneIsSet() {
    ObjectValue object = json("{'metadata':{'name':'a'}}");
    assertThatThrownBy(() -> SCALE.show(object))
        .hasMessageContaining("the spec replicas field \".spec.size\" does not exist");
    ObjectValue unset = SCALE.showWithFieldManagers(object);
    assertThatThrownBy(() -> SCALE.merge(unset, object))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("the spec replicas field \".spec.size\" cannot be empty");
    assertThat(
            SCALE
                .merge(unset.withAt(Value.of(4), "spec", "replicas"), object)
                .integer("spec", "size"))
        .contains(4L);
  }

  @Test
  void aWriteRemovesManagersWithoutFields() {
    ObjectValue object =
        json(
            "{'metadata':{'managedFields':[{'manager':'one','operation':'Apply',"
                + "'apiVersion':'example.com/v1','fieldsType':'FieldsV1','fieldsV1':{}}]},"
                + "'spec':{'size':3}}");
    assertThat(managers(SCALE.merge(SCALE.showWithFieldManagers(object), object))).isEmpty();
  }

  @Test
  void fieldsOfTheWrongTypeAreNamed() {
    assertThatThrownBy(() -> SCALE.show(json("{'spec':{'size':'3'}}")))
        .hasMessageContaining(".spec.size accessor error: 3 is of the type string, expected int64");
    assertThatThrownBy(() -> SCALE.merge(json("{'spec':{'replicas':1}}"), json("{'spec':[]}")))
        .hasMessageContaining("value cannot be set because .spec is not a map[string]interface{}");
  }

  @Test
  void theOwnersOfTheReplicasAreTranslatedInEveryVersion() {
    ObjectValue object =
        json(
            "{'metadata':{'name':'a','managedFields':["
                + "{'manager':'one','operation':'Apply','apiVersion':'example.com/v1',"
                + "'fieldsType':'FieldsV1','fieldsV1':{'f:spec':{'f:size':{},'f:b':{}}}},"
                + "{'manager':'two','operation':'Apply','apiVersion':'example.com/v2',"
                + "'fieldsType':'FieldsV1','fieldsV1':{'f:spec':{'f:pods':{'f:count':{}}}}},"
                + "{'manager':'three','operation':'Apply','apiVersion':'example.com/v3',"
                + "'fieldsType':'FieldsV1','fieldsV1':{'f:spec':{'f:size':{}}}}]},"
                + "'spec':{'size':3,'b':1}}");
    ObjectValue scale = SCALE.showWithFieldManagers(object);
    assertThat(managers(scale)).containsExactly("one", "two");
    ObjectValue taken =
        SCALE.merge(
            scale.withAt(
                json("{'all':[{'manager':'new','operation':'Apply','apiVersion':"
                        + "'autoscaling/v1','fieldsType':'FieldsV1','fieldsV1':"
                        + "{'f:spec':{'f:replicas':{}}}}]}")
                    .get("all")
                    .orElseThrow(),
                "metadata",
                "managedFields"),
            object);
    assertThat(managers(taken)).containsExactly("new", "one", "three");
  }

  private static List<String> managers(ObjectValue object) {
    return object.items("metadata", "managedFields").stream()
        .map(entry -> ((ObjectValue) entry).text("manager").orElseThrow())
        .sorted()
        .toList();
  }
}
