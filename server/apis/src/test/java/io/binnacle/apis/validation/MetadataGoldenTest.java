package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.golden.RecordedAnswers;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Checks the metadata of every kind that kube-apiserver was seen to refuse, and compares the
/// errors.
class MetadataGoldenTest {
  private final ResourceCatalog catalog = BuiltInApis.of(Kinds.RECORDED.defaults()).catalog();

  /// A creation that was refused, and the errors of its metadata.
  private record Refused(String request, ObjectValue body, List<String> errors) {}

  @TestFactory
  Stream<DynamicTest> rejectsWhatKubeApiserverRejects() throws IOException {
    return RecordedAnswers.of("strict.jsonl")
        .flatMap(recorded -> recorded.items("steps").stream())
        .map(ObjectValue.class::cast)
        .filter(step -> step.integer("status").orElse(0L) == 422 && step.has("body"))
        .map(MetadataGoldenTest::refused)
        .filter(refused -> !refused.errors().isEmpty())
        .map(refused -> DynamicTest.dynamicTest(name(refused), () -> check(refused)));
  }

  private static Refused refused(ObjectValue step) {
    List<String> errors =
        step.items("answer", "details", "causes").stream()
            .map(ObjectValue.class::cast)
            .filter(cause -> cause.text("field").orElse("").startsWith("metadata."))
            .map(
                cause ->
                    cause.text("field").orElseThrow() + ": " + cause.text("message").orElseThrow())
            .toList();
    return new Refused(step.text("do").orElseThrow(), step.object("body").orElseThrow(), errors);
  }

  private static String name(Refused refused) {
    return refused.request() + " " + refused.body().object("metadata").orElseThrow();
  }

  /// Namespaces are labelled with their own names before they are checked.
  private static ObjectValue labelled(ObjectValue namespace) {
    return namespace
        .text("metadata", "name")
        .map(
            name ->
                namespace.withAt(
                    Value.of(name), "metadata", "labels", "kubernetes.io/metadata.name"))
        .orElse(namespace);
  }

  private void check(Refused refused) {
    String path = refused.request().split(" ", -1)[1];
    String[] parts = path.substring(0, (path + "?").indexOf('?')).split("/", -1);
    String resource = parts[parts.length - 1];
    GroupVersionResource address =
        parts[1].equals("api")
            ? GroupVersionResource.core(resource)
            : new GroupVersionResource(parts[2], parts[3], resource);
    ResourceDefinition definition = catalog.find(address).orElseThrow();
    ObjectValue object =
        definition.namespaced()
            ? refused.body().withAt(Value.of("n"), "metadata", "namespace")
            : resource.equals("namespaces") ? labelled(refused.body()) : refused.body();
    List<FieldError> errors =
        new ArrayList<>(
            Kinds.of(definition).metadata().validateCreate(object, ObjectValue.empty()));
    errors.addAll(Kinds.of(definition).metadata().checkFinalizers(object));
    if (errors.isEmpty()) {
      errors.addAll(Kinds.of(definition).metadata().checkLast(object));
    }
    assertThat(errors).extracting(FieldError::toString).isEqualTo(refused.errors());
  }
}
