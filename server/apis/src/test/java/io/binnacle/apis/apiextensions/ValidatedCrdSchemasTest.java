package io.binnacle.apis.apiextensions;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.StoredExpressions;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValidatedCrdSchemasTest {
  private static final KubernetesFeatures FEATURES = KubernetesRelease.DEFAULT.defaults();
  private static final SchemaValidationOptions OPTIONS = SchemaValidationOptions.forCreate();

  @Test
  void aSchemaIsRememberedOnlyWhereItWasValid() throws Exception {
    ObjectValue schema = parse("{type: object, minProperties: 1}");

    assertThat(errors(schema, /* hasStatus= */ false)).isEmpty();
    assertThat(
            ValidatedCrdSchemas.contains(
                ValidatedCrdSchemas.Key.of(FEATURES, OPTIONS, /* hasStatus= */ false, schema)))
        .isTrue();
    assertThat(errors(schema, /* hasStatus= */ true)).hasSize(1);
  }

  @Test
  void anInvalidSchemaIsRejectedEachTime() throws Exception {
    ObjectValue schema = parse("{type: object, x-kubernetes-validations: [{rule: self.absent}]}");
    List<FieldError> first = errors(schema, /* hasStatus= */ false);

    assertThat(errors(schema, /* hasStatus= */ false)).isNotEmpty().isEqualTo(first);
  }

  private static List<FieldError> errors(ObjectValue schema, boolean hasStatus) {
    List<FieldError> errors = new ArrayList<>();
    new SchemaRules(
            OPTIONS,
            new RuleCompilations(FEATURES.version(), StoredExpressions.NONE),
            /* isNewCrd= */ true)
        .check(
            ValidatedField.root(ObjectValue.of("openAPIV3Schema", schema), errors).in(FEATURES),
            hasStatus,
            /* unchanged= */ false);
    return errors;
  }

  private static ObjectValue parse(String yaml) throws Exception {
    return (ObjectValue) YamlReader.parse(yaml).value();
  }
}
