package io.binnacle.cel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.cel.step.Evaluation;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.cel.value.ValueSchema;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Evaluates the expressions of `expressions.txt` and compares results, errors and costs with those
/// that cel-go gave in kube-apiserver's environment (see `recorder/main.go`).
class ExpressionsTest {
  private static final long LIMIT = 1_000_000;

  private final Evaluations usual = new Evaluations(KubernetesRelease.DEFAULT.version());

  ExpressionsTest() throws Exception {}

  static String text(String resource) throws IOException {
    try (InputStream in = ExpressionsTest.class.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @TestFactory
  List<DynamicTest> expressions() throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (String release : List.of("1.36", "1.37")) {
      KubernetesVersion version = KubernetesRelease.of(release).version();
      Evaluations evaluations = new Evaluations(version);
      answers(version)
          .forEach(
              (expression, answer) ->
                  tests.add(
                      DynamicTest.dynamicTest(
                          release + " " + expression,
                          () -> assertEquals(answer, evaluations.answer(expression), expression))));
    }
    return tests;
  }

  /// Returns the last answer to each expression that applies to a version.
  private static Map<String, String> answers(KubernetesVersion version) throws IOException {
    Map<String, String> answers = new LinkedHashMap<>();
    String expression = "";
    for (String line : text("expressions.txt").lines().toList()) {
      if (!line.startsWith(" ")) {
        expression = line;
      } else if (VersionRange.includes(line, version)) {
        answers.put(expression, line.strip().replaceFirst("^since=\\S+ ", ""));
      }
    }
    return answers;
  }

  /// cel-go has the same results, but loses the cost of the fields after `.self`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [1].map(self, .self.spec.int + self) | 18 [8]
          [1].all(i, self, .self.spec.int > self) | 9 true
          self.spec.numbers.map(self, [self].map(self, self + .self.spec.int)) | 168 [[10], [8], [9], [8]]
          """)
  void since137ALeadingDotSkipsTheVariablesOfMacros(String expression, String answer)
      throws Exception {
    assertThat(new Evaluations(KubernetesRelease.of("1.37").version()).answer(expression))
        .isEqualTo(answer);
  }

  @Test
  void since138AnUndeclaredReferenceHasNoContainer() throws Exception {
    assertThat(new Evaluations(KubernetesRelease.of("1.38").version()).answer("other"))
        .contains("undeclared reference to 'other'")
        .doesNotContain("container");
  }

  /// Earlier versions of Kubernetes panic.
  @ParameterizedTest
  @CsvSource({"==", "+"})
  void since137ASetOfListsHasNoOperators(String operator) throws Exception {
    Evaluations evaluations = new Evaluations(KubernetesRelease.of("1.37").version());

    assertThat(evaluations.answer("self.spec.listSet " + operator + " self.spec.listSet"))
        .endsWith("error: listSet operations are only supported on lists of scalar values");
  }

  @Test
  void onlyStoredExpressionsCanCallTheFunctionsThatAVersionIntroduces() throws Exception {
    Environment environment = new Evaluations(KubernetesRelease.of("1.37").version()).environment;

    assertThat(environment.compileSubmitted("[1].includes(1)", _ -> true))
        .isInstanceOf(Compilation.Compiled.class);
    assertThat(environment.compileSubmitted("[1].includes(1)", _ -> false))
        .isInstanceOf(Compilation.Refused.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[2, 1].sort()",
        "[2, 1].sortBy(n, -n)",
        "[1].distinct()",
        "[[1]].flatten()",
        "[1].reverse()",
        "[1].slice(0, 1)",
        "lists.range(2)"
      })
  void newExpressionsCanUseTheListExtensionSince135(String expression) throws Exception {
    Environment older = new Evaluations(KubernetesRelease.of("1.34").version()).environment;
    Environment newer = new Evaluations(KubernetesRelease.of("1.35").version()).environment;

    assertThat(older.compileSubmitted(expression, _ -> false))
        .isInstanceOf(Compilation.Refused.class);
    assertThat(older.compileSubmitted(expression, _ -> true))
        .isInstanceOf(Compilation.Compiled.class);
    assertThat(newer.compileSubmitted(expression, _ -> false))
        .isInstanceOf(Compilation.Compiled.class);
  }

  @ParameterizedTest
  @CsvSource({"EST, 7", "MST, 5", "HST, 2", "ROC, 20", "GMT+0, 12", "GMT-0, 12", "Factory, 12"})
  void acceptsTimeZoneNamesThatTheJdkOmits(String zone, int hours) {
    assertThat(usual.answer("timestamp('2024-07-01T12:00:00Z').getHours('%s')".formatted(zone)))
        .endsWith(" " + hours);
  }

  @Test
  void usesTheTimeZoneOfTheServerForLocal() {
    int hours = Instant.EPOCH.atZone(ZoneId.systemDefault()).getHour();

    assertThat(usual.answer("timestamp('1970-01-01T00:00:00Z').getHours('Local')"))
        .endsWith(" " + hours);
  }

  /// As upstream, which looks once in a hundred turns whether the request is cancelled.
  @Test
  void loopsEndWhenInterrupted() {
    Program program =
        ((Compilation.Compiled) usual.environment.compile("lists.range(1000).map(i, i).size()"))
            .program();
    Evaluator evaluator = ((Program.Instantiation.Ready) program.instantiate()).evaluator();
    AtomicInteger questions = new AtomicInteger();
    Evaluation evaluation =
        evaluator.evaluate(_ -> Optional.empty(), LIMIT, () -> questions.incrementAndGet() == 3);
    assertEquals(new CelError("operation interrupted"), evaluation.value());
    assertEquals(3, questions.get());
  }

  /// Upstream would make the text, however long it is.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {"replace; t.replace('', t)", "join; t.split('').join(t)"})
  void rejectsAResultOfQuadraticLength(String function, String call) {
    assertThat(usual.answer("['" + "a".repeat(60_000) + "'].map(t, " + call + ")"))
        .endsWith("error: " + function + ": the result is longer than 16777216 characters");
  }

  /// The variables of `expressions.yaml` in one Kubernetes version.
  private static final class Evaluations {
    private final Map<String, CelValue> variables;
    private final Environment environment;

    Evaluations(KubernetesVersion version) throws Exception {
      ObjectValue data = (ObjectValue) YamlReader.parse(text("expressions.yaml")).value();
      ObjectValue schema = data.object("schema").orElseThrow();
      ValueSchema values = ValueSchema.of(version, schema, true);
      CelValue old = values.toCelValue(data.get("oldSelf").orElseThrow());
      variables =
          Map.of(
              "self",
              values.toCelValue(data.get("self").orElseThrow()),
              "oldSelf",
              old,
              "maybe",
              CelOptional.of(old),
              "any",
              JsonValues.of(data.get("any").orElseThrow()));
      DeclaredType self =
          SchemaTypes.of(version, schema, true).orElseThrow().withTypeNames("selfType0");
      environment =
          Environment.of(
              version,
              Map.of(
                  "self",
                  self,
                  "oldSelf",
                  self,
                  "maybe",
                  new DeclaredType.OptionalType(self),
                  "any",
                  ScalarTypes.DYN),
              Environment.Extra.NONE);
    }

    String answer(String line) {
      long limit = LIMIT;
      String text = line;
      if (line.startsWith("limit ")) {
        int colon = line.indexOf(": ");
        limit = Long.parseLong(line.substring("limit ".length(), colon));
        text = line.substring(colon + 2);
      }
      return switch (environment.compile(text)) {
        case Compilation.Refused(String listing) ->
            listing.lines().findFirst().orElseThrow().replace("ERROR: <input>:", "refused ");
        case Compilation.Compiled(Program program) ->
            switch (program.instantiate()) {
              case Program.Instantiation.Failed(String error) -> "no program: " + error;
              case Program.Instantiation.Ready(Evaluator evaluator) ->
                  shown(
                      evaluator.evaluate(name -> Optional.ofNullable(variables.get(name)), limit));
            };
      };
    }
  }

  private static String shown(Evaluation evaluation) {
    return evaluation.cost()
        + " "
        + (evaluation.value() instanceof CelError(String message)
            ? "error: " + message.replace("\n", "\\n")
            : Literals.of(evaluation.value()));
  }
}
