package io.binnacle.authz.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.authz.TestContext;
import io.binnacle.authz.webhook.WebhookAuthorizer.Configuration;
import io.binnacle.authz.webhook.WebhookAuthorizer.FailurePolicy;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.EvaluationException;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookAuthorizerTest {
  private static final AccessRequest PODS =
      new AccessRequest.ResourceAccess(
          new UserInfo("u", "7", List.of("g"), Map.of("k", List.of("v"))),
          "list",
          "",
          "v1",
          "pods",
          "",
          "a",
          "",
          new SelectorRequirements(
              List.of(
                  new SelectorRequirements.Requirement(
                      "spec.nodeName", SelectorRequirements.Operator.IN, List.of("n"))),
              List.of()));

  private final List<ObjectValue> sent = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private Optional<ObjectValue> status = Optional.of(status(true, false));
  private final TestContext context =
      new TestContext(
          ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
          (review, timeout) -> {
            sent.add(review);
            return review.with(
                "status", status.orElseThrow(() -> new CallFailure("no answer", 503)));
          },
          (text, variables) -> evaluate(text, variables),
          new ConcurrentHashMap<>());

  private static ObjectValue status(boolean allowed, boolean denied) {
    return ObjectValue.builder()
        .put("allowed", allowed)
        .put("denied", denied)
        .put("reason", "because")
        .build();
  }

  private static Value evaluate(String text, Map<String, Value> variables) throws SpiException {
    assertThat(variables).containsKey("request");
    return switch (text) {
      case "true" -> BoolValue.TRUE;
      case "false" -> BoolValue.FALSE;
      default -> throw SpiException.misconfigured("expression '" + text + "' resulted in error: x");
    };
  }

  private WebhookAuthorizer authorizer(FailurePolicy policy, String... conditions)
      throws Exception {
    WebhookAuthorizer authorizer =
        new WebhookAuthorizer(
            new Configuration(
                "w",
                Optional.empty(),
                "v1",
                Duration.ofSeconds(1),
                Duration.ofMinutes(5),
                Duration.ofSeconds(30),
                policy,
                List.of(conditions)),
            Path.of("unused"),
            context);
    authorizer.start();
    return authorizer;
  }

  @Test
  void reviewContainsRequestAttributes() throws Exception {
    assertThat(authorizer(FailurePolicy.DENY).authorize(PODS))
        .isEqualTo(new Decision.Allow("because"));
    ObjectValue expected =
        context.parseObject(
            "",
            """
            {"resourceAttributes": {"namespace": "a", "verb": "list", "version": "v1",
              "resource": "pods", "fieldSelector": {"requirements":
                [{"key": "spec.nodeName", "operator": "In", "values": ["n"]}]}},
             "user": "u", "groups": ["g"], "extra": {"k": ["v"]}, "uid": "7"}
            """);
    assertThat(sent.getFirst().object("spec")).contains(expected);
    assertThat(sent.getFirst().text("apiVersion")).contains("authorization.k8s.io/v1");
  }

  @ParameterizedTest
  @CsvSource({"true, 300", "false, 30"})
  void cachesDecisions(boolean allowed, int seconds) throws Exception {
    status = Optional.of(status(allowed, !allowed));
    WebhookAuthorizer authorizer = authorizer(FailurePolicy.DENY);
    Decision first = authorizer.authorize(PODS);
    now = now.plusSeconds(seconds - 1);
    assertThat(authorizer.authorize(PODS)).isEqualTo(first);
    assertThat(sent).hasSize(1);
    now = now.plusSeconds(1);
    assertThat(authorizer.authorize(PODS)).isEqualTo(first);
    assertThat(sent).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"DENY, true", "NO_OPINION, false"})
  void appliesFailurePolicy(FailurePolicy policy, boolean denied) throws Exception {
    status = Optional.empty();
    WebhookAuthorizer authorizer = authorizer(policy);
    for (int i = 0; i < 2; i++) {
      EvaluationException failure =
          catchThrowableOfType(EvaluationException.class, () -> authorizer.authorize(PODS));
      assertThat(failure).hasMessage("no answer");
      assertThat(failure.isDenial()).isEqualTo(denied);
    }
    assertThat(sent).as("failures are not remembered").hasSize(2);
    assertThat(context.counters())
        .containsKey("apiserver_authorization_webhook_evaluations name w result error");
    assertThat(
            context
                .counters()
                .containsKey(
                    "apiserver_authorization_webhook_evaluations_fail_open name w result error"))
        .isEqualTo(!denied);
  }

  @Test
  void callsWebhookWhenAllConditionsMatch() throws Exception {
    authorizer(FailurePolicy.DENY, "true", "true").authorize(PODS);
    assertThat(sent).hasSize(1);
    assertThat(authorizer(FailurePolicy.DENY, "broken", "false").authorize(PODS))
        .as("one is false, whatever the other is")
        .isEqualTo(Decision.noOpinion());
    WebhookAuthorizer broken = authorizer(FailurePolicy.DENY, "true", "broken");
    assertThat(catchThrowableOfType(EvaluationException.class, () -> broken.authorize(PODS)))
        .hasMessage("cel evaluation error: expression 'broken' resulted in error: x");
    assertThat(sent).hasSize(1);
    assertThat(
            catchThrowableOfType(
                SpiException.class, () -> authorizer(FailurePolicy.DENY, "true", "1")))
        .hasMessage(
            "matchConditions[1].expression: Invalid value: \"1\": must evaluate to bool but got"
                + " int");
  }
}
