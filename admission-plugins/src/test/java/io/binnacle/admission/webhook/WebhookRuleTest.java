package io.binnacle.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.Notation;
import io.binnacle.kinds.admission.MatchRule;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cases of upstream's `rules_test.go`.
class WebhookRuleTest {

  /// @param request operation, group (`core` for the core group), version, resource with its
  ///   subresource, and `cluster` or `namespaced`
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {apiGroups: ['*']}              | CREATE g v r namespaced                   | true
          {apiGroups: [g1, g2]}           | CREATE g2 v r namespaced                  | true
          {apiGroups: [g1, g2]}           | CREATE g3 v r namespaced                  | false
          {apiGroups: ['']}               | CREATE core v r namespaced                | true
          {apiGroups: ['']}               | CREATE g v r namespaced                   | false
          {apiVersions: ['*']}            | CREATE g v r namespaced                   | true
          {apiVersions: [v1, v2]}         | CREATE g v2 r namespaced                  | true
          {apiVersions: [v1, v2]}         | CREATE g v3 r namespaced                  | false
          {operations: ['*']}             | CREATE g v r namespaced                   | true
          {operations: ['*']}             | CONNECT g v r namespaced                  | true
          {operations: [CREATE]}          | CREATE g v r namespaced                   | true
          {operations: [CREATE]}          | UPDATE g v r namespaced                   | false
          {operations: [UPDATE, DELETE]}  | DELETE g v r namespaced                   | true
          {operations: [UPDATE, DELETE]}  | CONNECT g v r namespaced                  | false
          {resources: ['*']}              | CREATE g v r namespaced                   | true
          {resources: ['*']}              | CREATE g v r/exec namespaced              | false
          {resources: [r/*]}              | CREATE g v r namespaced                   | true
          {resources: [r/*]}              | CREATE g v r/exec namespaced              | true
          {resources: [r/*]}              | CREATE g v r2 namespaced                  | false
          {resources: [r/*]}              | CREATE g v r2/proxy namespaced            | false
          {resources: [r/*, r2]}          | CREATE g v r2 namespaced                  | true
          {resources: [r/*, r2]}          | CREATE g v r2/proxy namespaced            | false
          {resources: ['*/proxy', '*/e']} | CREATE g v r2/proxy namespaced            | true
          {resources: ['*/proxy', '*/e']} | CREATE g v r2 namespaced                  | false
          {resources: ['*/proxy', '*/e']} | CREATE g v r4/scale namespaced            | false
          {resources: ['*/*']}            | CREATE g v r4/scale namespaced            | true
          {scope: Cluster}                | CREATE g v r cluster                      | true
          {scope: Cluster}                | CREATE core v1 namespaces cluster         | true
          {scope: Cluster}                | CREATE g v r namespaced                   | false
          {scope: Namespaced}             | CREATE g v r namespaced                   | true
          {scope: Namespaced}             | CREATE g v r cluster                      | false
          {scope: Namespaced}             | CREATE core v1 namespaces cluster         | false
          {scope: '*'}                    | CREATE g v r cluster                      | true
          {scope: '*'}                    | CREATE g v r namespaced                   | true
          """)
  void rulesMatchAsUpstreams(String rule, String request, boolean expected) {
    String[] words = request.split(" ", -1);
    String[] path = words[3].split("/", -1);
    GroupVersionResource resource =
        new GroupVersionResource(words[1].equals("core") ? "" : words[1], words[2], path[0]);
    RequestAttributes attributes =
        new RequestAttributes(
            Operation.valueOf(words[0]),
            resource,
            path.length == 1 ? "" : path[1],
            words[4].equals("cluster"),
            List.of());
    String wide =
        "{operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*', '*/*']}";
    var parsed =
        MatchRule.of(
            ObjectValue.builder()
                .putAll(Notation.object(wide))
                .putAll(Notation.object(rule))
                .build());
    assertThat(attributes.match(parsed, resource)).isEqualTo(expected);
  }
}
