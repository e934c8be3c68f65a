package io.binnacle.cel;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpressionCostEstimatorTest {
  private static final String SCHEMA =
      """
      type: object
      properties:
        i: {type: integer}
        s: {type: string, maxLength: 70}
        t: {type: string, maxLength: 3}
        o: {type: object, properties: {s: {type: string, maxLength: 200}}}
        l: {type: array, maxItems: 7, items: {type: string, maxLength: 50}}
        m: {type: object, maxProperties: 6, additionalProperties: {type: string, maxLength: 120}}
        ll:
          type: array
          maxItems: 5
          items: {type: array, maxItems: 11, items: {type: string, maxLength: 90}}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          1 + 2 => 1
          self.o.s => 3
          has(self.o.s) => 2
          self.i > 0 && self.i < 9 => 6
          self.s == self.t => 6
          self.s.contains(self.o.s) => 2245
          self.s.matches('^[a-z]+$') => 60
          self.i > 0 ? self.s.trim() : self.o.s.trim() => 86
          (self.s + self.o.s).lowerAscii() => 221
          (dyn(self.s) + dyn(self.t)).trim() => 66
          self.s in self.l => 11
          self.l.all(x, x.contains(x)) => 2838
          self.m.all(k, self.m[k].trim() != '') => 333
          self.m.all(k, v, v.trim() != '') => 315
          self.ll.all(l, l.exists(x, x.trim() == '')) => 2283
          self.l.map(x, x + x).all(y, y.trim() != '') => 420
          ['a', self.s][0].trim() => 41
          {'a': self.s}.a.trim() => 33
          self.l.join(', ').trim() => 286
          self.l.isSorted() => 149
          self.l.sort() => 116
          self.l.sortBy(x, size(x)) => 232
          self.l.slice(1, 3) => 15
          sets.equivalent(self.l, self.l) => 103
          self.s.split(',', 3).all(x, true) => 68
          self.s.replace('', 'ab').trim() => 143
          self.s.replace('ab', 'c').trim() => 86
          self.s.replace('ab', 'cdefg').trim() => 128
          string(bytes(self.s)).trim() => 254
          cidr(self.s).containsCIDR(self.t) => 41
          url(self.s) == url(self.o.s) => 193
          cel.bind(x, self.s + self.s, x.trim()) => 127
          cel.bind(x, self.s + self.s, x).trim() => 1844674407370955335
          lists.range(self.i).all(i, i > 0) => 18446744073709551615
          """)
  void estimatesTheHighestCostFromTheLimitsOfTheSchema(String expression, String cost)
      throws Exception {
    assertThat(Long.toUnsignedString(compile(expression).validationRuleCost())).isEqualTo(cost);
  }

  @Test
  void onlyTheDeviceHasLimitsInADeviceSelector() throws Exception {
    assertThat(compile("device.s.trim()").deviceSelectorCost()).isEqualTo(30);
    assertThat(compile("self.s.trim()").deviceSelectorCost()).isEqualTo(1844674407370955266L);
  }

  private static Program compile(String expression) throws Exception {
    ObjectValue schema = (ObjectValue) YamlReader.parse(SCHEMA).value();
    DeclaredType type =
        SchemaTypes.of(KubernetesRelease.DEFAULT.version(), schema, false)
            .orElseThrow()
            .withTypeNames("Root");
    Environment environment =
        Environment.of(
            KubernetesRelease.DEFAULT.version(),
            Map.of("self", type, "device", type),
            Environment.Extra.BIND_MACRO);
    return ((Compilation.Compiled) environment.compile(expression)).program();
  }
}
