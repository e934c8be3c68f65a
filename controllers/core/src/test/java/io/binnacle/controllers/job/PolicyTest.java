package io.binnacle.controllers.job;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.job.PodFailurePolicy.Action;
import io.binnacle.controllers.job.PodFailurePolicy.Decision;
import io.binnacle.views.batch.v1.PodFailurePolicyRule;
import io.binnacle.views.batch.v1.SuccessPolicyRule;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTest {
  private static final PodFailurePolicy FAILURES =
      new PodFailurePolicy(
          parse(
                  """
                  rules:
                  - action: Ignore
                    onPodConditions: [{type: DisruptionTarget, status: "True"}]
                  - action: FailJob
                    onExitCodes: {containerName: main, operator: In, values: [42, 43]}
                  - action: FailIndex
                    onExitCodes: {operator: In, values: [7]}
                  - action: FailJob
                    onPodConditions: [{type: ConfigIssue, status: "True"}]
                  - action: Count
                    onExitCodes: {operator: NotIn, values: [1]}
                  """)
              .objects("rules")
              .stream()
              .map(PodFailurePolicyRule::of)
              .toList());

  private static Decision decide(String container, int exitCode, String condition) {
    return FAILURES.decide(
        Pod.of(
            parse(
                """
            metadata: {namespace: default, name: a}
            status:
              conditions: [{type: %s, status: "True"}]
              containerStatuses:
              - {name: other, state: {running: {}}}
              - {name: %s, state: {terminated: {exitCode: %d}}}
            """
                    .formatted(condition, container, exitCode))));
  }

  @ParameterizedTest
  @CsvSource({
    "main, 42, Ready, FAIL_JOB",
    "side, 42, Ready, COUNT",
    "side, 7, Ready, FAIL_INDEX",
    "main, 1, Ready, COUNT",
    "main, 0, Ready, COUNT",
    "main, 42, DisruptionTarget, IGNORE",
    "main, 1, ConfigIssue, FAIL_JOB"
  })
  void firstRuleThatMatchesDecides(String container, int code, String condition, Action action) {
    assertThat(decide(container, code, condition).action()).isEqualTo(action);
  }

  @Test
  void ruleWithUnknownOperatorMatchesNothing() {
    PodFailurePolicyRule rule =
        PodFailurePolicyRule.of(
            parse("{action: FailJob, onExitCodes: {operator: Gt, values: [100]}}"));
    Pod pod = Pod.of(parse("status: {containerStatuses: [{state: {terminated: {exitCode: 1}}}]}"));
    assertThat(new PodFailurePolicy(List.of(rule)).decide(pod).action()).isEqualTo(Action.COUNT);
  }

  @Test
  void reportsWhyTheJobFails() {
    assertThat(decide("main", 43, "Ready").message())
        .isEqualTo(
            "Container main for pod default/a failed with exit code 43 matching FailJob rule at"
                + " index 1");
    assertThat(decide("main", 1, "ConfigIssue").message())
        .isEqualTo("Pod default/a has condition ConfigIssue matching FailJob rule at index 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{succeededIndexes: '0-2'}                    | 0-2 | true",
        "{succeededIndexes: '0-2'}                    | 0,1 | false",
        "{succeededIndexes: '0-2', succeededCount: 1} | 2,5 | true",
        "{succeededIndexes: '0-2', succeededCount: 2} | 2,5 | false",
        "{succeededCount: 2}                          | 2,5 | true",
        "{succeededCount: 3}                          | 2,5 | false",
        "{succeededIndexes: '20-30'}                  | 0-9 | false",
        "{succeededCount: 0}                          | ''  | false"
      })
  void successPolicyNeedsOneRule(String rule, String succeeded, boolean isMet) {
    SuccessPolicy policy =
        new SuccessPolicy(
            List.of(
                new SuccessPolicyRule().withSucceededCount(99), SuccessPolicyRule.of(parse(rule))));
    assertThat(policy.firstMet(IndexRanges.parse(succeeded, 10), 10))
        .isEqualTo(isMet ? Optional.of(1) : Optional.empty());
  }

  private static Pod ended(int second) {
    return Pod.of(
        parse(
            """
        status:
          containerStatuses:
          - state: {terminated: {exitCode: 1, finishedAt: "2024-01-01T00:00:%02dZ"}}
        """
                .formatted(second)));
  }

  @Test
  void eachFailureDoublesTheDelay() {
    Instant now = Instant.parse("2024-01-01T00:00:10Z");
    Backoff one = Backoff.NONE.after(List.of(), List.of(ended(5)));
    assertThat(one.remaining(now)).isEqualTo(Duration.ofSeconds(5));
    Backoff three = one.after(List.of(), List.of(ended(9), ended(7)));
    assertThat(three.remaining(now)).isEqualTo(Duration.ofSeconds(39));
    assertThat(three.after(List.of(ended(8)), List.of()).remaining(now)).isZero();
    assertThat(three.after(List.of(ended(8)), List.of(ended(7), ended(9))))
        .as("failures before the last success do not count")
        .isEqualTo(new Backoff(1, Instant.parse("2024-01-01T00:00:09Z")));
    assertThat(new Backoff(100, now).remaining(now)).isEqualTo(Duration.ofMinutes(10));
  }
}
