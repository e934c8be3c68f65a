package io.binnacle.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.admission.Notation;
import io.binnacle.apimachinery.selector.LabelSelector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelSelectorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                               | {}           | true
          {matchLabels: {a: b}}                                            | {a: b, c: d} | true
          {matchLabels: {a: b}}                                            | {a: c}       | false
          {matchLabels: {a: b, c: d}}                                      | {a: b}       | false
          {matchExpressions: [{key: a, operator: In, values: [b, c]}]}     | {a: c}       | true
          {matchExpressions: [{key: a, operator: In, values: [b, c]}]}     | {}           | false
          {matchExpressions: [{key: a, operator: NotIn, values: [b, c]}]}  | {a: c}       | false
          {matchExpressions: [{key: a, operator: NotIn, values: [b, c]}]}  | {}           | true
          {matchExpressions: [{key: a, operator: Exists}]}                 | {a: ''}      | true
          {matchExpressions: [{key: a, operator: Exists}]}                 | {}           | false
          {matchExpressions: [{key: a, operator: DoesNotExist}]}           | {a: ''}      | false
          {matchExpressions: [{key: a, operator: DoesNotExist}]}           | {}           | true
          """)
  void labelsAreSelected(String selector, String labels, boolean expected) {
    assertThat(
            LabelSelector.of(Notation.object(selector))
                .selects(Notation.object("{metadata: {labels: " + labels + "}}")))
        .isEqualTo(expected);
  }

  @Test
  void anUnknownOperatorIsRejected() {
    assertThatThrownBy(
            () ->
                Webhook.selector(
                    Notation.object(
                        "{objectSelector: {matchExpressions: [{key: a, operator: Near}]}}"),
                    "objectSelector"))
        .hasMessage("objectSelector has an invalid label selector operator");
  }
}
