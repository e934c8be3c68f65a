package io.binnacle.apis.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.apis.golden.FactTables;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Sends the same writes to Kubernetes 1.34, 1.35 and 1.36, and compares their outcomes with those
/// of kube-apiserver. The recorded responses of `GoldenIT` have the messages.
class OlderVersionsTest {
  private final Map<String, EngineFixture> engines = new HashMap<>();

  @BeforeEach
  void start() throws Exception {
    for (String version : List.of("1.34", "1.35", "1.36")) {
      engines.put(version, new EngineFixture(KubernetesRelease.of(version).defaults()));
    }
  }

  @AfterEach
  void stop() {
    engines.values().forEach(EngineFixture::close);
  }

  @TestFactory
  Stream<DynamicContainer> everyRowIsAFact() throws Exception {
    return FactTables.of(OlderVersionsTest.class, "older-versions.yaml", this::rows);
  }

  @Test
  void theWarningAboutAnAcceptedAddressAnnouncesItsRejection() {
    EngineFixture engine = engines.get("1.35");

    engine.send(
        "POST /api/v1/nodes",
        "{\"metadata\":{\"name\":\"a\"},\"spec\":{\"podCIDR\":\"010.0.0.0/8\"}}");

    assertThat(engine.warnings.texts())
        .containsExactly(
            "spec.podCIDRs[0]: non-standard CIDR value \"010.0.0.0/8\" will be considered invalid in a future Kubernetes release: use \"10.0.0.0/8\"");
  }

  private List<DynamicTest> rows(ObjectValue table) {
    List<DynamicTest> tests = new ArrayList<>();
    for (ObjectValue row : table.objects("rows")) {
      ObjectValue outcomes = row.object("outcomes").orElseThrow();
      String name = row.text("create", "metadata", "name").orElse("r" + tests.size());
      for (String version : outcomes.names()) {
        String title = version + ": " + row.text("name").orElseThrow();
        tests.add(
            DynamicTest.dynamicTest(
                title,
                () ->
                    assertThat(outcome(engines.get(version), row, name))
                        .as(title)
                        .isEqualTo(outcomes.text(version).orElseThrow())));
      }
    }
    return tests;
  }

  private static String outcome(EngineFixture engine, ObjectValue row, String name) {
    String path = row.text("path").orElseThrow();
    EngineClient client = clientOf(engine);
    Answer answer = client.send("POST " + path, named(row.object("create").orElseThrow(), name));
    for (ObjectValue step : row.objects("then")) {
      assertThat(answer.code()).as("%s", answer.body()).isLessThan(300);
      String target = path + "/" + name + step.text("subresource").map("/"::concat).orElse("");
      String body = named(step.object("body").orElseThrow(), name);
      client = clientOf(engine);
      answer =
          target.endsWith("/binding")
              ? client.send("POST " + target, body)
              : client.patch(target, body);
    }
    return describe(answer, client.warnings.texts().size(), row.texts("fields"));
  }

  /// Returns a client that has received no warnings.
  private static EngineClient clientOf(EngineFixture engine) {
    return new EngineClient() {
      @Override
      protected OperationDispatcher dispatcher() {
        return engine.operations;
      }
    };
  }

  private static String named(ObjectValue object, String name) {
    return JsonWriter.text(object.withAt(Value.of(name), "metadata", "name"));
  }

  private static String describe(Answer answer, int warnings, List<String> fields) {
    List<String> words = new ArrayList<>(List.of(Integer.toString(answer.code())));
    for (ObjectValue cause : answer.body().objects("details", "causes")) {
      String type = cause.text("reason").orElseThrow().replace("FieldValue", "");
      words.add(type + ":" + cause.text("field").orElse(""));
    }
    if (warnings > 0) {
      words.add("warnings:" + warnings);
    }
    fields.stream().filter(field -> has(answer.body(), field)).forEach(words::add);
    return String.join(" ", words);
  }

  private static boolean has(ObjectValue object, String path) {
    Optional<Value> found = Optional.of(object);
    for (String step : path.split("\\.", -1)) {
      found =
          found.flatMap(
              value ->
                  value instanceof ListValue list
                      ? list.stream().skip(Integer.parseInt(step)).findFirst()
                      : ((ObjectValue) value).get(step));
    }
    return found.isPresent();
  }
}
