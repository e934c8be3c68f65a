package io.binnacle.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.model.UserInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditPolicyTest {
  private static final UserInfo JANE = UserInfo.of("jane", "dev", "all");

  @TempDir private Path folder;

  private AuditPolicy read(String text) throws Exception {
    String policy = "apiVersion: audit.k8s.io/v1\nkind: Policy\n" + text;
    return AuditPolicyReader.read(Files.writeString(folder.resolve("policy.yaml"), policy));
  }

  /// A rule, a request (`VERB GROUP/RESOURCE[/SUBRESOURCE] NAMESPACE NAME`, or `VERB PATH`), and
  /// whether the rule matches it.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "                                                     | get /pods ns a         | true",
        "users: [jane]                                        | get /pods ns a         | true",
        "users: [joe]                                         | get /pods ns a         | false",
        "userGroups: [other, dev]                             | get /pods ns a         | true",
        "userGroups: [other]                                  | get /pods ns a         | false",
        "verbs: [list]                                        | get /pods ns a         | false",
        "namespaces: [ns]                                     | get /pods ns a         | true",
        "namespaces: ['']                                     | get /pods ns a         | false",
        "namespaces: ['']                                     | get /nodes - a         | true",
        "namespaces: [ns]                                     | get /metrics           | false",
        "resources: [{group: ''}]                             | get /pods ns a         | true",
        "resources: [{group: apps}]                           | get /pods ns a         | false",
        "resources: [{group: '*', resources: ['*/scale']}]    | get apps/x/scale ns a  | true",
        "resources: [{resources: [pods]}]                     | get /pods/log ns a     | false",
        "resources: [{resources: [pods/log]}]                 | get /pods/log ns a     | true",
        "resources: [{resources: [pods/*]}]                   | get /pods/log ns a     | true",
        "resources: [{resources: [pods/*]}]                   | get /pods ns a         | true",
        "resources: [{resources: ['*']}]                      | get /pods/log ns a     | true",
        "resources: [{resources: [pods], resourceNames: [b]}] | get /pods ns a         | false",
        "resources: [{resources: [pods], resourceNames: [a]}] | get /pods ns a         | true",
        "resources: [{resources: [pods]}]                     | get /metrics           | false",
        "nonResourceURLs: [/metrics]                          | get /metrics           | true",
        "nonResourceURLs: [/metrics]                          | get /metrics/slis      | false",
        "nonResourceURLs: ['/metrics*']                       | get /metrics/slis      | true",
        "nonResourceURLs: ['*']                               | get /metrics           | true",
        "nonResourceURLs: ['*']                               | get /pods ns a         | false"
      })
  void rulesMatchAsUpstream(String rule, String request, boolean matches) throws Exception {
    AuditPolicy policy =
        read("rules:\n- level: Metadata\n" + (rule == null ? "" : "  " + rule + "\n"));
    assertThat(policy.decide(JANE, access(request)).level())
        .isEqualTo(matches ? AuditLevel.METADATA : AuditLevel.NONE);
  }

  private static AccessRequest access(String request) {
    String[] words = request.split(" ", -1);
    if (words.length == 2) {
      return new AccessRequest.PathAccess(JANE, words[0], words[1]);
    }
    String[] resource = words[1].split("/", -1);
    return new AccessRequest.ResourceAccess(
        JANE,
        words[0],
        resource[0],
        "v1",
        resource[1],
        resource.length > 2 ? resource[2] : "",
        words[2].equals("-") ? "" : words[2],
        words[3]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rules: []                          | loaded illegal policy with 0 rules",
        "rules: [{}]                        | rules[0].level: Required value",
        "rules: [{level: All}]              | rules[0].level: Unsupported value: \"All\"",
        "rules: [{level: None, nonResourceURLs: [a]}] | rules[0].nonResourceURLs[0]: Invalid value:"
            + " \"a\": non-resource URL rules must begin",
        "rules: [{level: None, nonResourceURLs: ['/*a']}]"
            + " | non-resource URL wildcards '*' must be the final character of the rule",
        "rules: [{level: None, nonResourceURLs: [/a], namespaces: [b]}]"
            + " | rules cannot apply to both regular resources and non-resource URLs",
        "rules: [{level: None, resources: [{group: apps/v1}]}] | rules[0].resources.group: Invalid",
        "rules: [{level: None, resources: [{resourceNames: [a]}]}]"
            + " | using resourceNames requires at least one resource",
        "omitStages: [Never]                | omitStages[0]: Invalid value: \"Never\": allowed"
            + " stages",
        "rules: {}                          | rules must be a list",
        "rules: [{level: [None]}]           | rules[0].level must be a string"
      })
  void errorsAreNamed(String policy, String error) {
    assertThatThrownBy(() -> read(policy))
        .isInstanceOf(SpiException.class)
        .hasMessageStartingWith("loading audit policy file: " + folder)
        .hasMessageContaining(error);
  }
}
