package io.binnacle.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.discovery.DiscoveredGroups.DiscoveredVersion;
import io.binnacle.discovery.RemoteVersion.OpenApi2;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.admission.ScopedResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The place of other servers' APIs in discovery, and their part in OpenAPI 2.
class RemoteApisTest {
  private static final ResourceCatalog CATALOG = BuiltInApis.catalog();

  private static RemoteVersion version(String group, String version, int ofGroup, int ofVersion) {
    return new RemoteVersion(
        group,
        version,
        new ApiPriority(ofGroup, ofVersion),
        List.of(),
        false,
        Optional.empty(),
        Optional.empty());
  }

  private static DiscoveredGroups groups(RemoteVersion... versions) {
    return new DiscoveredGroups(CATALOG, new RemoteApis(1, List.of(versions), Map.of()));
  }

  /// The table of built-in resources has the groups in upstream's order.
  @Test
  void withoutOtherServersTheOrderIsThatOfTheBuiltInGroups() {
    List<String> expected = new ArrayList<>(CATALOG.groups().keySet());
    // Discovery has it first, OpenAPI after the core group.
    expected.remove("apiregistration.k8s.io");
    expected.addFirst("apiregistration.k8s.io");
    assertThat(groups().inServiceOrder()).containsExactlyElementsOf(expected);
    assertThat(groups().inNameOrder()).containsExactlyElementsOf(expected);
    CATALOG
        .groups()
        .forEach(
            (group, versions) ->
                assertThat(groups().versions(group))
                    .extracting(DiscoveredVersion::version)
                    .containsExactlyElementsOf(versions));
  }

  @Test
  void prioritiesPutGroupsAndVersionsInOrder() {
    DiscoveredGroups groups =
        groups(
            version("low.example.com", "v1", 100, 5),
            version("b.example.com", "v1", 2000, 5),
            version("b.example.com", "v2", 10, 5),
            version("b.example.com", "v1beta1", 10, 9),
            version("a.example.com", "v2", 2000, 5),
            version("first.example.com", "v1", 17801, 5));
    assertThat(groups.inServiceOrder())
        .containsSubsequence("first.example.com", "apps", "b.example.com", "a.example.com")
        .endsWith("low.example.com");
    assertThat(groups.inNameOrder())
        .containsSubsequence("first.example.com", "apps", "a.example.com", "b.example.com")
        .endsWith("low.example.com");
    assertThat(groups.versions("b.example.com"))
        .extracting(DiscoveredVersion::version)
        .containsExactly("v1beta1", "v2", "v1");
  }

  @Test
  void anotherServerCanTakeOverAVersionOfAGroup() {
    List<DiscoveredVersion> versions = groups(version("apps", "v1", 17800, 15)).versions("apps");
    assertThat(versions).singleElement().matches(one -> one.remote().isPresent());
  }

  @Test
  void findsTheResourceOfAKindInItsVersion() {
    List<Value> resources =
        List.of(
            json("{'resource':'toys','responseKind':{'kind':'Toy'},'scope':'Namespaced'}"),
            json("{'resource':'shops','responseKind':{'kind':'Shop'},'scope':'Cluster'}"));
    RemoteVersion version =
        new RemoteVersion(
            "a.example",
            "v1",
            new ApiPriority(1, 1),
            resources,
            false,
            Optional.empty(),
            Optional.empty());
    RemoteApis apis = new RemoteApis(1, List.of(version), Map.of());

    assertThat(apis.findResource(GroupVersionKind.of("a.example/v1", "Toy")))
        .contains(new ScopedResource(new GroupVersionResource("a.example", "v1", "toys"), true));
    assertThat(apis.findResource(GroupVersionKind.of("a.example/v1", "Shop")))
        .contains(new ScopedResource(new GroupVersionResource("a.example", "v1", "shops"), false));
    assertThat(apis.findResource(GroupVersionKind.of("a.example/v2", "Toy"))).isEmpty();
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static OpenApi2 document(String text) {
    return OpenApi2.of(json(text)).orElseThrow();
  }

  @Test
  void definitionsOfOneNameAndOtherContentsAreKeptApart() {
    OpenApi2Merger merge =
        new OpenApi2Merger(
            json(
                "{'Same':{'type':'string','x-kubernetes-group-version-kind':[1]},"
                    + "'Other':{'type':'string'},'Other_v2':{'type':'integer'}}"),
            ObjectValue.empty());
    merge.add(
        document(
            "{'paths':{'/a':{'get':{'parameters':[{'$ref':'#/parameters/p'}],"
                + "'responses':{'200':{'description':'','schema':{'$ref':'#/definitions/Other'}}}}}},"
                + "'parameters':{'p':{'name':'p','in':'query','type':'string'}},"
                + "'definitions':{'Same':{'type':'string'},'Other':{'type':'object',"
                + "'properties':{'self':{'$ref':'#/definitions/Other'}}}}}"));
    assertThat(merge.definitions())
        .isEqualTo(
            json(
                "{'Other_v3':{'type':'object',"
                    + "'properties':{'self':{'$ref':'#/definitions/Other_v3'}}}}"));
    assertThat(merge.paths().text("/a", "get", "responses", "200", "schema", "$ref"))
        .contains("#/definitions/Other_v3");
    assertThat(merge.parameters().names()).containsExactly("p");
  }

  @Test
  void convertsOpenApi2ToOpenApi3() {
    ObjectValue converted =
        OpenApi2Converter.toOpenApi3(
            document(
                """
                {'info':{'title':'Toys','version':'1'},
                 'paths':{'/a':{'parameters':[{'$ref':'#/parameters/p'}],
                   'put':{'operationId':'put','consumes':['*/*'],'produces':['a/b'],'x-action':'put',
                     'parameters':[{'name':'body','in':'body','schema':{'$ref':'#/definitions/Toy'}}],
                     'responses':{'200':{'description':'OK','schema':{'$ref':'#/definitions/Toy'}},
                                  '401':{'description':'No'}}}}},
                 'parameters':{'p':{'name':'p','in':'query','type':'string','uniqueItems':true}},
                 'definitions':{'Toy':{'type':'object','properties':{
                   'box':{'description':'Its box.','$ref':'#/definitions/Toy'},
                   'parts':{'type':'array','items':{'$ref':'#/definitions/Toy'}}}}}}
                """));
    assertThat(converted)
        .isEqualTo(
            json(
                """
                {'openapi':'3.0.0','info':{'title':'Toys','version':'1'},
                 'paths':{'/a':{
                   'parameters':[{'name':'p','in':'query','schema':{'type':'string','uniqueItems':true}}],
                   'put':{'operationId':'put','x-action':'put',
                     'requestBody':{'content':{'*/*':{'schema':TOY}}},
                     'responses':{'200':{'description':'OK','content':{'a/b':{'schema':TOY}}},
                                  '401':{'description':'No'}}}}},
                 'components':{'schemas':{'Toy':{'type':'object','properties':{
                   'box':{'description':'Its box.','allOf':[TOY]},
                   'parts':{'type':'array','items':TOY}}}}}}
                """
                    .replace("TOY", "{'$ref':'#/components/schemas/Toy'}")));
    assertThat(OpenApi3Protobuf.encode(converted)).isNotEmpty();
  }

  @Test
  void aConversionCannotRepeatAParameterWithoutLimit() {
    OpenApi2 source =
        document(
            "{'paths':{'/a':{'parameters':[%s]}},'parameters':{'p':{'description':'%s'}}}"
                .formatted(
                    String.join(",", Collections.nCopies(10_000, "{'$ref':'#/parameters/p'}")),
                    "x".repeat(1 << 20)));
    assertThatThrownBy(() -> OpenApi2Converter.toOpenApi3(source))
        .hasMessageContaining("too large");
  }

  /// It would spoil the document for the clients of all groups.
  @Test
  void aMalformedDocumentIsLeftOut() {
    assertThat(OpenApi2.of(json("{'paths':{'/a':'text'}}"))).isEmpty();
    assertThat(OpenApi2.of(json("{'definitions':{'A':{'properties':[1]}}}"))).isEmpty();
  }
}
