package io.binnacle.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.FakeAdmission;
import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.WebhookClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidatingAdmissionWebhookTest {
  private final FakeWebhooks webhooks = new FakeWebhooks();
  private final FakeAdmission admission = new FakeAdmission();
  private final ValidatingAdmissionWebhook plugin =
      new ValidatingAdmissionWebhook(
          new WebhookSettings(Optional.empty(), Optional.empty(), Optional.empty()), webhooks);

  @BeforeEach
  void start() throws Exception {
    plugin.start();
    webhooks.observer().synced();
  }

  private Verdict validate() {
    return plugin.validate(
        Requests.create(
                GroupVersionResource.core("configmaps"),
                Notation.object("{metadata: {name: m, namespace: team}}"))
            .withContext(admission));
  }

  private static Status denied(Verdict verdict) {
    return ((Verdict.Denied) verdict).status();
  }

  /// Answers when so many webhooks are being called at once.
  private static FakeWebhooks.Answer together(CyclicBarrier all, FakeWebhooks.Answer answer) {
    return review -> {
      try {
        all.await(60, TimeUnit.SECONDS);
      } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
        throw new AssertionError("the others were not called meanwhile", e);
      }
      return answer.to(review);
    };
  }

  private static FakeWebhooks.Answer response(String response) {
    return review ->
        review.with(
            "response",
            Notation.object(response).with("uid", review.at("request", "uid").orElseThrow()));
  }

  @Test
  void webhooksAreCalledAtTheSameTimeAndTheFirstRejectionCounts() {
    webhooks.store("a", "{url: one}", "{url: two}");
    webhooks.store("b", "{url: three}");
    CyclicBarrier all = new CyclicBarrier(3);
    webhooks.answer("one", together(all, response("{allowed: true, warnings: [careful]}")));
    webhooks.answer(
        "two", together(all, response("{allowed: false, status: {message: no, code: 403}}")));
    webhooks.answer("three", together(all, response("{allowed: false}")));
    assertThat(denied(validate()))
        .isEqualTo(
            Status.failure(
                403, "", "admission webhook \"two.example.com\" denied the request: no"));
    assertThat(admission.warnings).containsExactly("careful");
  }

  @ParameterizedTest
  @CsvSource({"0, 400", "200, 400", "422, 422", "999, 999", "1000, 500", "99999, 500"})
  void theStatusOfARejectionIsAnErrorOfHttp(int given, int sent) {
    webhooks.store("a", "{url: it}");
    webhooks.answer("it", "{allowed: false, status: {code: " + given + "}}");
    assertThat(denied(validate()).code()).isEqualTo(sent);
  }

  @Test
  void onlyFailuresOfCallsAreIgnored() {
    webhooks.store("a", "{url: dead, failurePolicy: Ignore}");
    webhooks.answer(
        "dead",
        _ -> {
          throw new WebhookClient.CallFailure("failed to call webhook: no", 503, new Exception());
        });
    assertThat(validate()).isEqualTo(Verdict.allowed());
    assertThat(admission.annotations)
        .containsEntry(
            "failed-open.validating.webhook.admission.k8s.io/round_0_index_0", "dead.example.com");

    webhooks.answer("dead", "{allowed: false}");
    assertThat(denied(validate()).message())
        .isEqualTo("admission webhook \"dead.example.com\" denied the request without explanation");
  }

  @Test
  void aFailedCallFailsTheRequest() {
    webhooks.store("a", "{url: dead, failurePolicy: Fail}");
    webhooks.answer(
        "dead",
        _ -> {
          throw new WebhookClient.CallFailure(
              "failed to call webhook: Post \"https://dead\": EOF", 503, new Exception());
        });
    String cause =
        "failed calling webhook \"dead.example.com\": failed to call webhook: Post"
            + " \"https://dead\": EOF";
    assertThat(denied(validate()))
        .isEqualTo(
            new Status(
                500,
                "InternalError",
                "Internal error occurred: " + cause,
                Optional.of(
                    new Status.Details(
                        "", "", "", "", List.of(new Status.Cause("", cause, "")), 0))));
  }

  @Test
  void noWebhookIsCalledWhenTheClientsTimeIsUp() {
    webhooks.store("a", "{url: any}");
    admission.remaining = Duration.ZERO;
    assertThat(denied(validate()).code()).isEqualTo(504);
    assertThat(webhooks.called).isEmpty();
  }

  @Test
  void annotationsOfWebhooksBearTheirName() {
    webhooks.store("a", "{url: it}");
    webhooks.answer("it", "{allowed: true, auditAnnotations: {why: because, 'a/b': dropped}}");
    assertThat(validate()).isEqualTo(Verdict.allowed());
    assertThat(admission.annotations).isEqualTo(Map.of("it.example.com/why", "because"));
  }

  private ValidatingAdmissionWebhook startWithManifests() throws Exception {
    var started =
        new ValidatingAdmissionWebhook(
            new WebhookSettings(
                Optional.empty(), Optional.of(Path.of("manifests")), Optional.empty()),
            webhooks);
    started.start();
    webhooks.observer().synced();
    return started;
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void theFeatureGateExemptsReviews(boolean isEnabled) throws Exception {
    webhooks.features =
        KubernetesRelease.of("1.37")
            .with(FeatureGate.EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES, isEnabled);
    var reviews = new GroupVersionResource("authentication.k8s.io", "v1", "tokenreviews");
    assertThat(startWithManifests().handles(Operation.CREATE, reviews, "")).isEqualTo(!isEnabled);
  }

  @Test
  void staticWebhooksComeFirstAndOnlyTheyInterceptConfigurations() throws Exception {
    ValidatingAdmissionWebhook started = startWithManifests();
    String rules =
        "rules: [{operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*']}]";
    webhooks.store("a", "{url: api, " + rules + "}");
    webhooks.storeInFile("z", "{url: file, " + rules + "}");
    webhooks.answer("api", "{allowed: false}").answer("file", "{allowed: false}");
    ObjectValue object = Notation.object("{metadata: {name: m}}");
    var configurations =
        new GroupVersionResource(
            WebhookExemptions.REGISTRATION, "v1", "validatingwebhookconfigurations");

    assertThat(started.handles(Operation.CREATE, configurations, "")).isTrue();
    assertThat(started.validate(Requests.create(configurations, object).withContext(admission)))
        .isInstanceOf(Verdict.Denied.class);
    assertThat(webhooks.called).containsExactly("file");

    Verdict ofNode =
        started.validate(
            Requests.create(GroupVersionResource.core("nodes"), object).withContext(admission));
    assertThat(denied(ofNode).message()).contains("file.example.com");
    assertThat(webhooks.called).containsExactlyInAnyOrder("file", "file", "api");
  }

  @Test
  void onlyStaticWebhooksJudgeARestoredObject() throws Exception {
    ValidatingAdmissionWebhook started = startWithManifests();
    webhooks.store("a", "{url: api}");
    webhooks.storeInFile("z", "{url: file}");
    webhooks.answer("api", "{allowed: false}").answer("file", "{allowed: false}");

    Verdict verdict =
        started.validateRestored(
            Requests.create(
                    GroupVersionResource.core("configmaps"),
                    Notation.object("{metadata: {name: m, namespace: team}}"))
                .withContext(admission));

    assertThat(denied(verdict).message()).contains("file.example.com");
    assertThat(webhooks.called).containsExactly("file");
  }
}
