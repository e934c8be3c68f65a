package io.binnacle.apis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apimachinery.schema.JsonPresence;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class BuiltInApisTest {
  private final ResourceCatalog catalog = BuiltInApis.catalog();

  @Test
  void servesTheGenerallyAvailableGroups() {
    assertThat(catalog.groups()).hasSize(22);
    assertThat(catalog.groups().get("autoscaling")).containsExactly("v2", "v1");
    assertThat(catalog.all()).hasSizeGreaterThan(60);
  }

  @Test
  void knowsAResourceWhole() {
    ResourceDefinition deployments =
        catalog.find(new GroupVersionResource("apps", "v1", "deployments")).orElseThrow();
    assertThat(deployments.kind()).isEqualTo(new GroupVersionKind("apps", "v1", "Deployment"));
    assertThat(deployments.namespaced()).isTrue();
    assertThat(deployments.shortNames()).containsExactly("deploy");
    assertThat(deployments.categories()).containsExactly("all");
    assertThat(deployments.subresources())
        .extracting(SubresourceDefinition::name)
        .containsExactly("scale", "status");
    assertThat(deployments.subresource("scale").orElseThrow().kind())
        .isEqualTo(new GroupVersionKind("autoscaling", "v1", "Scale"));
    assertThat(catalog.ofKind(deployments.kind())).contains(deployments);
  }

  @Test
  void schemasCarryTheFactsOfTheApi() {
    StructSchema container = catalog.schemas().get("io.k8s.api.core.v1.Container");
    assertThat(container.goQualifiedName()).isEqualTo("v1.Container");
    assertThat(container.field("name").orElseThrow().required()).isTrue();
    assertThat(container.field("name").orElseThrow().presence()).isEqualTo(JsonPresence.ALWAYS);
    assertThat(container.field("ports").orElseThrow().patchMergeKey()).isEqualTo("containerPort");
    assertThat(container.field("ports").orElseThrow().schema())
        .isInstanceOfSatisfying(
            ListSchema.class,
            ports -> {
              assertThat(ports.type()).isEqualTo(ListSchema.ListType.MAP);
              assertThat(ports.mapKeys()).isEqualTo(List.of("containerPort", "protocol"));
            });
    StructSchema volume = catalog.schemas().get("io.k8s.api.core.v1.Volume");
    assertThat(volume.field("emptyDir").orElseThrow().protoPath()).containsExactly(2, 2);
    assertThat(catalog.schemas().get("io.k8s.api.core.v1.Pod").field("apiVersion")).isPresent();
  }

  @Test
  void everyKindHasItsColumns() {
    assertThat(catalog.allServed())
        .allSatisfy(resource -> assertThat(resource.tablePrinter().columns()).isNotEmpty());
  }

  @Test
  void everyResourceThatFlagsCanEnableIsServed() {
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      KubernetesFeatures all = OptionalApis.allOf(release);

      assertThat(BuiltInApis.of(all).catalog().all())
          .map(ResourceDefinition::address)
          .containsExactlyInAnyOrderElementsOf(all.resources());
    }
  }

  @Test
  void allVersionsStoreTheSameResources() {
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      List<ResourceDefinition> stored = BuiltInApis.of(release.defaults()).completeCatalog().all();

      assertThat(stored)
          .allMatch(resource -> resource.schema().field("metadata").isPresent())
          .map(ResourceDefinition::address)
          .isEqualTo(
              BuiltInApis.defaults().kinds().stream()
                  .map(kind -> kind.resource().address())
                  .toList());
    }
  }

  @Test
  void theErrorsOfDeclaredRulesHaveThePathsOfTheBetaVersion() throws Exception {
    ServedResource claims =
        KubernetesApi.withOptionalApis(KubernetesRelease.of("1.37"))
            .catalog()
            .findServed(new GroupVersionResource("resource.k8s.io", "v1beta1", "resourceclaims"))
            .orElseThrow();
    String yaml =
        "{metadata: {name: a, namespace: a},"
            + " spec: {devices: {requests: [{name: a, deviceClassName: a, selectors: ["
            + "{cel: {expression: 'true'}}, ".repeat(33)
            + "]}]}}}";
    ObjectValue claim = claims.withDefaults((ObjectValue) YamlReader.parse(yaml).value());

    assertThat(claims.validateCreate(claim, claim, List.of()))
        .map(FieldError::path)
        .containsExactly("spec.devices.requests[0].selectors");
  }
}
