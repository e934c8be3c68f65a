package io.binnacle.structural;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Allocations;
import java.util.List;
import org.junit.jupiter.api.Test;

class RulesSpeedTest {
  private static final int OBJECT_BYTES = 4096;
  private static final long MAX_ALLOCATED_BYTES = 50_000;

  private static final String PROPERTIES =
      """
      replicas: {type: integer}
      minReplicas: {type: integer}
      maxReplicas: {type: integer}
      paused: {type: boolean}
      strategy: {type: string}
      maxSurge: {x-kubernetes-int-or-string: true}
      host: {type: string}
      timeout: {type: string, format: duration}
      storage: {type: string}
      endpoint: {type: string}
      secretRef: {type: object, properties: {name: {type: string}}}
      configMapRef: {type: object, properties: {name: {type: string}}}
      labels: {type: object, additionalProperties: {type: string}}
      ports:
        type: array
        items: {type: object, properties: {name: {type: string}, port: {type: integer}, protocol: {type: string}}}
      description: {type: string}
      """;

  private static final List<String> RULES =
      List.of(
          "self.minReplicas <= self.replicas",
          "self.replicas <= self.maxReplicas",
          "self.maxReplicas - self.minReplicas < 100",
          "!has(self.paused) || !self.paused || self.replicas == 0",
          "self.strategy in ['RollingUpdate', 'Recreate', 'OnDelete']",
          "self.strategy == 'RollingUpdate' ? has(self.maxSurge) : !has(self.maxSurge)",
          "type(self.maxSurge) == int ? self.maxSurge > 0 : self.maxSurge.endsWith('%')",
          "self.host.matches('^[a-z0-9.-]+$')",
          "self.host.size() < 254 && !self.host.startsWith('-')",
          "self.timeout <= duration('1h')",
          "quantity(self.storage).isGreaterThan(quantity('100Mi'))",
          "self.endpoint.startsWith('https://') && isURL(self.endpoint)",
          "has(self.secretRef) != has(self.configMapRef)",
          "!has(self.secretRef) || self.secretRef.name != ''",
          "self.labels.all(k, self.labels[k].size() < 64)",
          "'app' in self.labels",
          "self.ports.all(p, p.port > 0 && p.port < 65536)",
          "self.ports.exists(p, p.name == 'http')",
          "self.ports.filter(p, has(p.protocol) && p.protocol == 'UDP').size() < 3",
          "self.description.size() > 10");

  private static final String SPEC =
      """
      replicas: 3
      minReplicas: 1
      maxReplicas: 5
      paused: false
      strategy: RollingUpdate
      maxSurge: 25%
      host: www.example.com
      timeout: 30s
      storage: 10Gi
      endpoint: https://www.example.com/status
      secretRef: {name: credentials}
      labels: {app: web, tier: front, environment: production, team: shop}
      ports:
      - {name: http, port: 80}
      - {name: https, port: 443}
      - {name: metrics, port: 9090, protocol: TCP}
      - {name: dns, port: 53, protocol: UDP}
      """;

  private static ObjectValue yaml(String text) throws Exception {
    return (ObjectValue) YamlReader.parse(text).value();
  }

  @Test
  void twentyCompiledRulesAllocateLittle() throws Exception {
    List<Value> rules =
        RULES.stream().<Value>map(rule -> ObjectValue.of("rule", Value.of(rule))).toList();
    ObjectValue spec =
        ObjectValue.of("type", Value.of("object"))
            .with("properties", yaml(PROPERTIES))
            .with("x-kubernetes-validations", new ListValue(rules));
    StructuralSchema schema =
        StructuralSchema.of(
            KubernetesRelease.DEFAULT.version(),
            ObjectValue.of("type", Value.of("object"))
                .with("properties", ObjectValue.of("spec", spec)),
            false);
    ObjectValue object = ObjectValue.of("spec", yaml(SPEC));
    int missing = OBJECT_BYTES - JsonWriter.text(object).length();
    ObjectValue padded =
        object.withAt(Value.of("word ".repeat(missing / 5)), "spec", "description");

    assertThat(schema.validate(padded)).isEmpty();
    assertThat(Allocations.of(() -> schema.validate(padded))).isLessThan(MAX_ALLOCATED_BYTES);
  }
}
