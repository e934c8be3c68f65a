package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.Kinds;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "events | a/b | x/ | | name, generateName",
        "poddisruptionbudgets.policy | a/b | x/ | | name, generateName",
        "ipaddresses.networking.k8s.io | a/b | x | | name",
        "certificatesigningrequests.certificates.k8s.io | a%b | x | | name",
        "roles.rbac.authorization.k8s.io | a/b | x | name |",
        "replicationcontrollers | a_b | X_ | name |",
        "deviceclasses.resource.k8s.io | a_b | X_ | name |",
        "deviceclasses.resource.k8s.io | a_b | x/ | name | generateName",
        "pods | a_b | X_ | generateName, name |",
      })
  void someKindsLookAtMetadataOnlyWhenNothingElseIsWrong(
      String resource, String name, String prefix, String first, String last) {
    ResourceDefinition definition = definition(resource);
    String namespace = definition.namespaced() ? ",'namespace':'n'" : "";
    ObjectValue object =
        object("{'name':'" + name + "','generateName':'" + prefix + "'" + namespace + "}");
    assertThat(Kinds.of(definition).metadata().validateCreate(object, ObjectValue.empty()))
        .extracting(FieldError::path)
        .containsExactlyInAnyOrderElementsOf(paths(first));
    assertThat(Kinds.of(definition).metadata().checkLast(object))
        .extracting(FieldError::path)
        .containsExactlyInAnyOrderElementsOf(paths(last));
  }

  private static List<String> paths(@Nullable String names) {
    return names == null
        ? List.of()
        : Arrays.stream(names.split(", ", -1)).map(name -> "metadata." + name).toList();
  }

  private static ResourceDefinition definition(String resource) {
    return BuiltInApis.catalog().all().stream()
        .filter(one -> one.address().qualifiedResource().equals(resource))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectValue object(String metadata) {
    String json = "{'metadata':" + metadata + "}";
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
