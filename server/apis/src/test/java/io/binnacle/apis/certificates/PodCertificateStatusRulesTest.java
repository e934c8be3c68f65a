package io.binnacle.apis.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.golden.FactTables;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class PodCertificateStatusRulesTest {
  @TestFactory
  Stream<DynamicContainer> statusUpdatesHaveTheErrorsOfKubernetes() throws Exception {
    return FactTables.of(
        PodCertificateStatusRulesTest.class,
        "status-updates.yaml",
        table -> table.items("rows").stream().map(row -> test(table, (ObjectValue) row)).toList());
  }

  private static DynamicTest test(ObjectValue table, ObjectValue row) {
    ObjectValue pending = ObjectValue.of("spec", table.object("spec").orElseThrow());
    ObjectValue old = pending.with("status", row.object("stored").orElse(ObjectValue.empty()));
    ObjectValue request = pending.with("status", row.object("status").orElseThrow());
    String chain = FieldError.quote(request.text("status", "certificateChain").orElse("-"));
    List<String> expected =
        row.items("errors").stream().map(error -> ((TextValue) error).text()).toList();
    return DynamicTest.dynamicTest(
        expected.isEmpty() ? "valid" : expected.getFirst(),
        () -> {
          List<FieldError> errors = new ArrayList<>();
          PodCertificateStatusRules.check(
              ValidatedField.root(request, errors).in(KubernetesRelease.of("1.37").defaults()),
              old,
              Instant.parse(table.text("now").orElseThrow()));

          assertThat(errors.stream().map(error -> error.toString().replace(chain, "CHAIN")))
              .containsExactlyElementsOf(expected);
        });
  }
}
