package io.binnacle.cel.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.expression.ExpressionType.ListOf;
import io.binnacle.spi.expression.ExpressionType.MapOf;
import io.binnacle.spi.expression.ExpressionType.ObjectOf;
import io.binnacle.spi.expression.ExpressionType.Scalar;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginExpressionCompilerTest {
  private static final ExpressionType USER =
      new ObjectOf(
          "kubernetes.UserInfo",
          Map.of(
              "username",
              Scalar.STRING,
              "groups",
              new ListOf(Scalar.STRING),
              "namespace",
              Scalar.STRING,
              "extra",
              new MapOf(new ListOf(Scalar.STRING))));

  private final PluginExpressionCompiler compiler =
      new PluginExpressionCompiler(
          KubernetesRelease.DEFAULT.version(),
          Map.of("claims", new MapOf(Scalar.ANY), "user", USER));

  private static Value json(String text) throws Exception {
    return JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          claims.sub                       | google.protobuf.Any  | "jane"
          'oidc:' + claims.sub                     | string       | "oidc:jane"
          claims.?missing.orValue('none')  | google.protobuf.Any | "none"
          claims.roles.split(',')                  | list(string) | ["a","b"]
          user.username.startsWith('system:')      | bool         | true
          user.namespace                           | string       | "west"
          user.groups.exists(g, g == 'b')          | bool         | true
          user.extra['example.com/k']              | list(string) | ["v"]
          claims.exp - 1                           | int          | 4
          claims.a__dot__b[0].c__slash__d  | dyn | 7
          {'a': [1, 2]}     | map(string, list(int)) | {"a":[1,2]}
          """)
  void evaluates(String text, String type, String result) throws Exception {
    Expression expression = compiler.compile(text);
    Value value =
        expression.evaluate(
            Map.of(
                "claims",
                json("{\"sub\":\"jane\",\"roles\":\"a,b\",\"exp\":5,\"a.b\":[{\"c/d\":7}]}"),
                "user",
                json(
                    "{\"username\":\"system:x\",\"groups\":[\"a\",\"b\"],\"namespace\":\"west\","
                        + "\"extra\":{\"example.com/k\":[\"v\"]}}")));

    assertThat(expression.resultType()).isEqualTo(type);
    assertThat(value).isEqualTo(json(result));
  }

  /// The messages are those of upstream's `TestCompileClaimsExpressionError`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other.name           | compilation failed: ERROR: <input>:1:1: undeclared reference to 'other' (in container '')
          claims + 1           | compilation failed: ERROR: <input>:1:8: found no matching overload for '_+_' applied to '(map(string, any), int)'
          user.unknown == 'a'  | compilation failed: ERROR: <input>:1:5: undefined field 'unknown'
          """)
  void rejectsWithUpstreamsMessage(String text, String message) {
    assertThatThrownBy(() -> compiler.compile(text))
        .isInstanceOf(SpiException.class)
        .hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          claims.hd               | no such key: hd
          timestamp(claims.at)    | a result of type google.protobuf.Timestamp cannot be converted to JSON
          claims.?hd              | a result of type optional_type cannot be converted to JSON
          dyn(claims.l).all(a, dyn(claims.l).all(b, dyn(claims.l).all(c, a + b + c > 0))) | operation cancelled: actual cost limit exceeded
          """)
  void failsToEvaluate(String text, String reason) throws Exception {
    Expression expression = compiler.compile(text);
    String list = "1,".repeat(99) + "1";
    Value claims = json("{\"at\":\"2026-01-01T00:00:00Z\",\"l\":[" + list + "]}");

    assertThatThrownBy(() -> expression.evaluate(Map.of("claims", claims)))
        .isInstanceOf(SpiException.class)
        .hasMessage("expression '" + text + "' resulted in error: " + reason);
  }

  @Test
  void reportsWhichFieldsAreRead() throws Exception {
    Expression expression =
        compiler.compile("claims.email + string(claims.?verified.orValue(claims.a.b))");

    assertThat(expression.reads("claims", "email")).isTrue();
    assertThat(expression.reads("claims", "verified")).isTrue();
    assertThat(expression.reads("claims", "a")).isTrue();
    assertThat(expression.reads("claims", "b")).isFalse();
    assertThat(expression.reads("user", "email")).isFalse();
  }
}
