package io.binnacle.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.admission.FakeAdmission;
import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.WebhookCall;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutatingAdmissionWebhookTest {
  private static final GroupVersionResource CONFIGMAPS = GroupVersionResource.core("configmaps");
  private static final ObjectValue OBJECT =
      Notation.object(
          "{apiVersion: v1, metadata: {name: m, namespace: team, labels: {tier: web}}}");

  private final FakeWebhooks webhooks = new FakeWebhooks();
  private final FakeAdmission admission = new FakeAdmission();
  private final MutatingAdmissionWebhook plugin =
      new MutatingAdmissionWebhook(
          new WebhookSettings(Optional.empty(), Optional.empty(), Optional.empty()), webhooks);

  @BeforeEach
  void start() throws Exception {
    plugin.start();
    webhooks.observer().synced();
  }

  private static AdmissionRequest creation() {
    return Requests.create(CONFIGMAPS, OBJECT);
  }

  private Mutation mutate() {
    return plugin.mutate(creation().withContext(admission));
  }

  private static ObjectValue changed(Mutation mutation) {
    return ((Mutation.Changed) mutation).object();
  }

  private static Status denied(Mutation mutation) {
    return ((Mutation.Denied) mutation).status();
  }

  @Test
  void webhooksSeeWhatThoseBeforeThemHaveChanged() {
    webhooks.store("b", "{url: third}");
    webhooks.store("a", "{url: first}", "{url: second}");
    webhooks.answer("first", FakeWebhooks.patch("{one: 1}"));
    webhooks.answer("second", "{allowed: true}");
    webhooks.answer("third", FakeWebhooks.patch("{three: 3}"));

    assertThat(changed(mutate()))
        .isEqualTo(OBJECT.with("one", Value.of(1)).with("three", Value.of(3)));

    assertThat(webhooks.called).containsExactly("first", "second", "third");
    assertThat(webhooks.received.get(2).object("request", "object"))
        .contains(OBJECT.with("one", Value.of(1)));
    assertThat(admission.reinvocationRequested).isTrue();
    assertThat(admission.annotations)
        .isEqualTo(
            Map.of(
                "mutation.webhook.admission.k8s.io/round_0_index_0",
                "{\"configuration\":\"a\",\"webhook\":\"first.example.com\",\"mutated\":true}",
                "mutation.webhook.admission.k8s.io/round_0_index_1",
                "{\"configuration\":\"a\",\"webhook\":\"second.example.com\",\"mutated\":false}",
                "mutation.webhook.admission.k8s.io/round_0_index_2",
                "{\"configuration\":\"b\",\"webhook\":\"third.example.com\",\"mutated\":true}",
                "patch.webhook.admission.k8s.io/round_0_index_0",
                "{\"configuration\":\"a\",\"webhook\":\"first.example.com\",\"patch\":"
                    + "[{\"op\":\"add\",\"path\":\"/one\",\"value\":1}],"
                    + "\"patchType\":\"JSONPatch\"}",
                "patch.webhook.admission.k8s.io/round_0_index_2",
                "{\"configuration\":\"b\",\"webhook\":\"third.example.com\",\"patch\":"
                    + "[{\"op\":\"add\",\"path\":\"/three\",\"value\":3}],"
                    + "\"patchType\":\"JSONPatch\"}"));
    assertThat(admission.calls)
        .extracting(call -> call.webhook() + " " + call.result() + " " + call.code())
        .containsExactly(
            "first.example.com ALLOWED 200",
            "second.example.com ALLOWED 200",
            "third.example.com ALLOWED 200");
  }

  @Test
  void anEmptyPatchIsNotRecorded() {
    webhooks.store("a", "{url: it}");
    webhooks.answer("it", FakeWebhooks.patch("[]"));

    assertThat(mutate()).isInstanceOf(Mutation.Unchanged.class);

    assertThat(admission.annotations)
        .containsOnlyKeys("mutation.webhook.admission.k8s.io/round_0_index_0");
  }

  @Test
  void theReviewContainsTheWholeRequest() {
    webhooks.store("a", "{url: it}");
    webhooks.answer("it", "{allowed: true}");
    AdmissionRequest request =
        new AdmissionRequest(
            Operation.UPDATE,
            new GroupVersionKind("", "v1", "ConfigMap"),
            CONFIGMAPS,
            "",
            new ObjectKey("team", "m"),
            new UserInfo("ann", "u1", List.of("g1"), Map.of("k", List.of("v"))),
            Optional.of(OBJECT),
            Optional.of(ObjectValue.empty()),
            Notation.object("{kind: UpdateOptions}"),
            true);

    assertThat(plugin.mutate(request.withContext(admission)))
        .isInstanceOf(Mutation.Unchanged.class);

    ObjectValue review = webhooks.received.getFirst();
    String uid = review.text("request", "uid").orElseThrow();
    assertThat(uid).hasSize(36);
    assertThat(review)
        .isEqualTo(
            Notation.object(
                    """
                    {kind: AdmissionReview, apiVersion: admission.k8s.io/v1, request: {
                      kind: {group: '', version: v1, kind: ConfigMap},
                      resource: {group: '', version: v1, resource: configmaps},
                      requestKind: {group: '', version: v1, kind: ConfigMap},
                      requestResource: {group: '', version: v1, resource: configmaps},
                      name: m, namespace: team, operation: UPDATE,
                      userInfo: {username: ann, uid: u1, groups: [g1], extra: {k: [v]}},
                      oldObject: {}, dryRun: true, options: {kind: UpdateOptions}}}
                    """)
                .withAt(Value.of(uid), "request", "uid")
                .withAt(OBJECT, "request", "object"));
  }

  @Test
  void aNamespaceIsInItself() {
    webhooks.store(
        "a",
        "{url: it, rules: [{operations: ['*'], apiGroups: ['*'], apiVersions: ['*'],"
            + " resources: ['*'], scope: Cluster}], namespaceSelector: {matchLabels: {a: b}}}");
    webhooks.answer("it", "{allowed: true}");
    for (String label : List.of("a", "c")) {
      ObjectValue namespace =
          Notation.object("{metadata: {name: team, labels: {" + label + ": b}}}");
      plugin.mutate(
          Requests.create(GroupVersionResource.core("namespaces"), namespace)
              .withContext(admission));
    }
    assertThat(webhooks.received).hasSize(1);
    assertThat(webhooks.received.getFirst().text("request", "namespace")).contains("team");
  }

  @Test
  void theSecondRoundCallsWebhooksWhoseObjectHasChangedSince() {
    webhooks.store(
        "a",
        "{url: again, reinvocationPolicy: IfNeeded}",
        "{url: once}",
        "{url: last, reinvocationPolicy: IfNeeded}");
    webhooks.answer("again", "{allowed: true}");
    webhooks.answer("once", FakeWebhooks.patch("{one: 1}"));
    webhooks.answer("last", "{allowed: true}");
    ObjectValue afterFirstRound = changed(mutate());
    webhooks.called.clear();

    admission.isSecondRound = true;
    plugin.mutate(creation().withObject(afterFirstRound).withContext(admission));

    assertThat(webhooks.called).containsExactly("again");
    assertThat(admission.annotations)
        .containsKey("mutation.webhook.admission.k8s.io/round_1_index_0");
  }

  @Test
  void reinvokesAllIfNeededWebhooksAfterAnotherPluginsChange() {
    webhooks.store("a", "{url: again, reinvocationPolicy: IfNeeded}", "{url: once}");
    webhooks.answer("again", "{allowed: true}");
    webhooks.answer("once", "{allowed: true}");
    mutate();
    webhooks.called.clear();

    admission.isSecondRound = true;
    plugin.mutate(creation().withObject(OBJECT.with("x", Value.of(1))).withContext(admission));

    assertThat(webhooks.called).containsExactly("again");
  }

  @Test
  void aWebhookForAnotherVersionGetsTheObjectInThatVersion() {
    GroupVersionKind other = new GroupVersionKind("", "v2", "ConfigMap");
    GroupVersionResource otherResource = new GroupVersionResource("", "v2", "configmaps");
    admission.equivalents = List.of(new EquivalentResource(otherResource, other));
    String rules =
        ", rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v2], resources:"
            + " [configmaps]}]}";
    webhooks.store(
        "a",
        "{url: equivalent, matchPolicy: Equivalent" + rules,
        "{url: exact, matchPolicy: Exact" + rules);
    webhooks.answer("equivalent", FakeWebhooks.patch("{one: 1}"));

    assertThat(changed(mutate())).isEqualTo(OBJECT.with("one", Value.of(1)));

    assertThat(webhooks.called).containsExactly("equivalent");
    ObjectValue request = webhooks.received.getFirst().object("request").orElseThrow();
    assertThat(request.text("kind", "version")).contains("v2");
    assertThat(request.text("resource", "version")).contains("v2");
    assertThat(request.text("requestKind", "version")).contains("v1");
    assertThat(request.text("requestResource", "version")).contains("v1");
    assertThat(request.text("object", "apiVersion")).contains("v2");
  }

  @Test
  void theOldObjectStaysAsItWasWhenAWebhookForAnotherVersionChangesTheNewOne() {
    admission.equivalents =
        List.of(
            new EquivalentResource(
                new GroupVersionResource("", "v2", "configmaps"),
                new GroupVersionKind("", "v2", "ConfigMap")));
    String rules = "matchPolicy: Equivalent, rules: [{operations: [UPDATE], apiGroups: ['']";
    webhooks.store(
        "a",
        "{url: newer, " + rules + ", apiVersions: [v2], resources: [configmaps]}]}",
        "{url: older, " + rules + ", apiVersions: [v1], resources: [configmaps]}]}");
    webhooks.answer("newer", FakeWebhooks.patch("{one: 1}"));
    webhooks.answer("older", "{allowed: true}");
    // A conversion to another version and back adds an apiVersion.
    ObjectValue old = OBJECT.without("apiVersion");

    plugin.mutate(Requests.update(CONFIGMAPS, OBJECT, old).withContext(admission));

    assertThat(webhooks.called).containsExactly("newer", "older");
    assertThat(webhooks.received.get(1).object("request", "object"))
        .contains(OBJECT.with("one", Value.of(1)));
    assertThat(webhooks.received.get(1).object("request", "oldObject")).contains(old);
  }

  @Test
  void selectorsAndConditionsDecide() {
    webhooks.conditions.put("never", (_, _) -> false);
    admission.namespace = Optional.of(Notation.object("{metadata: {labels: {env: prod}}}"));
    webhooks.store(
        "a",
        "{url: yes, objectSelector: {matchLabels: {tier: web}},"
            + " namespaceSelector: {matchLabels: {env: prod}}}",
        "{url: object, objectSelector: {matchLabels: {tier: db}}}",
        "{url: namespace, namespaceSelector: {matchLabels: {env: dev}}}",
        "{url: condition, matchConditions: [{name: n, expression: never}]}");
    webhooks.answer("yes", "{allowed: true}");
    assertThat(mutate()).isInstanceOf(Mutation.Unchanged.class);
    assertThat(webhooks.called).containsExactly("yes");
  }

  @Test
  void aConditionThatCannotBeEvaluatedIsLikeAFailure() {
    webhooks.conditions.put(
        "broken",
        (_, _) -> {
          throw new WebhookClient.CallFailure("no such key: x", 0, new AssertionError());
        });
    webhooks.store(
        "a",
        "{url: open, failurePolicy: Ignore, matchConditions: [{name: n, expression: broken}]}");
    assertThat(mutate()).isInstanceOf(Mutation.Unchanged.class);
    webhooks.store(
        "b",
        "{url: closed, failurePolicy: Fail, matchConditions: [{name: n, expression: broken}]}");
    assertThat(denied(mutate()).message())
        .isEqualTo("configmaps \"m\" is forbidden: no such key: x");
  }

  @Test
  void aMissingNamespaceIsAnErrorOnlyForWebhooksThatSelectNamespaces() {
    webhooks.store(
        "a",
        "{url: other, objectSelector: {matchLabels: {tier: db}},"
            + " namespaceSelector: {matchLabels: {env: prod}}}");
    assertThat(mutate()).isInstanceOf(Mutation.Unchanged.class);
    webhooks.store("b", "{url: it, namespaceSelector: {matchLabels: {env: prod}}}");
    assertThat(denied(mutate()))
        .isEqualTo(
            new Status(
                404,
                "NotFound",
                "namespaces \"team\" not found",
                Optional.of(Status.Details.of("team", "", "namespaces"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          malformed | 500 | Internal error occurred: failed calling webhook "it.example.com": received undecodable patch in webhook response: no patch | FAILED_CLOSED 503
          failing   | 500 | Internal error occurred: the path is missing | SERVER_ERROR 0
          """)
  void aPatchThatCannotBeAppliedFailsTheRequest(
      String patch, int code, String message, String call) {
    webhooks.store("a", "{url: it, failurePolicy: Fail}");
    webhooks.answer("it", FakeWebhooks.patch(patch));
    assertThat(denied(mutate()))
        .extracting(Status::code, Status::message)
        .containsExactly(code, message);
    assertThat(admission.calls)
        .extracting(recorded -> recorded.result() + " " + recorded.code())
        .containsExactly(call);
  }

  @Test
  void aPatchForADeletionFailsTheRequestWhateverTheFailurePolicy() {
    webhooks.store("a", "{url: it, failurePolicy: Ignore}");
    webhooks.answer("it", FakeWebhooks.patch("{one: 1}"));
    AdmissionRequest deletion =
        new AdmissionRequest(
            Operation.DELETE,
            new GroupVersionKind("", "v1", "ConfigMap"),
            CONFIGMAPS,
            "",
            new ObjectKey("team", "m"),
            UserInfo.of("ann"),
            Optional.empty(),
            Optional.of(OBJECT),
            ObjectValue.empty(),
            false);
    assertThat(denied(plugin.mutate(deletion.withContext(admission))).message())
        .isEqualTo(
            "Internal error occurred: admission webhook \"it.example.com\" attempted to modify the"
                + " object, which is not supported for this operation");
  }

  @Test
  void aWebhookThatFailsOpenIsSkipped() {
    webhooks.store("a", "{url: dead, failurePolicy: Ignore}", "{url: next}");
    webhooks.answer(
        "dead",
        _ -> {
          throw new WebhookClient.CallFailure("failed to call webhook: no", 404, new Exception());
        });
    webhooks.answer("next", FakeWebhooks.patch("{one: 1}"));
    assertThat(changed(mutate())).isEqualTo(OBJECT.with("one", Value.of(1)));
    assertThat(admission.annotations)
        .containsEntry(
            "failed-open.mutation.webhook.admission.k8s.io/round_0_index_0", "dead.example.com");
    assertThat(admission.calls.getFirst())
        .extracting(WebhookCall::result, WebhookCall::code)
        .containsExactly(WebhookCall.Result.FAILED_OPEN, 404);
  }

  @Test
  void aRequestWhoseTimeIsUpFailsEvenIfTheWebhookFailsOpen() {
    webhooks.store("a", "{url: slow, failurePolicy: Ignore}");
    webhooks.answer(
        "slow",
        _ -> {
          admission.remaining = Duration.ZERO;
          throw new WebhookClient.CallFailure("failed to call webhook", 503, new Exception());
        });
    assertThat(denied(mutate()))
        .extracting(Status::code, Status::reason)
        .containsExactly(504, "Timeout");
  }

  @Test
  void aCallLastsNoLongerThanTheWebhooksTimeoutAndTheRequest() {
    webhooks.store("a", "{url: five, timeoutSeconds: 5}", "{url: usual}");
    webhooks.answer("five", "{allowed: true}");
    webhooks.answer("usual", "{allowed: true}");
    mutate();
    admission.remaining = Duration.ofSeconds(3);
    mutate();
    assertThat(webhooks.timeouts)
        .containsExactly(
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            Duration.ofSeconds(3),
            Duration.ofSeconds(3));
  }

  @Test
  void aDryRunIsRejectedByWebhooksWithSideEffects() {
    webhooks.store("a", "{url: none}", "{url: some, sideEffects: Some}");
    webhooks.answer("none", "{allowed: true}");
    assertThat(denied(plugin.mutate(Requests.dry(creation()).withContext(admission))))
        .isEqualTo(
            Status.failure(
                400,
                "BadRequest",
                "admission webhook \"some.example.com\" does not support dry run"));
    assertThat(webhooks.called).containsExactly("none");
  }

  @Test
  void changesOfConfigurationsAreInForceAtOnce() {
    webhooks.store("a", "{url: old}");
    webhooks.answer("old", "{allowed: true}");
    webhooks.answer("new", "{allowed: true}");
    mutate();
    webhooks.store("a", "{url: new}");
    mutate();
    webhooks.observer().removed(new ObjectKey("", "a"));
    mutate();
    assertThat(webhooks.called).containsExactly("old", "new");
  }

  @Test
  void configurationsAreInForceWhileTheyAreLoadedAgain() {
    webhooks.store("a", "{url: kept}");
    webhooks.store("b", "{url: gone}");
    webhooks.answer("kept", "{allowed: true}");
    webhooks.answer("gone", "{allowed: true}");
    webhooks.observer().restarted();
    mutate();
    webhooks.store("a", "{url: kept}");
    webhooks.observer().synced();
    mutate();
    assertThat(webhooks.called).containsExactly("kept", "gone", "kept");
  }

  @Test
  void configurationsOfAdmissionAreExempt() {
    assertThat(
            plugin.handles(
                Operation.CREATE,
                new GroupVersionResource(
                    "admissionregistration.k8s.io", "v1", "mutatingwebhookconfigurations"),
                ""))
        .isFalse();
    assertThat(plugin.handles(Operation.CONNECT, GroupVersionResource.core("pods"), "exec"))
        .isTrue();
  }

  @Test
  void aKubeconfigThatCannotBeUsedIsFoundBeforeStartup() {
    MutatingAdmissionWebhook misconfigured =
        new MutatingAdmissionWebhook(
            new WebhookSettings(Optional.of(Path.of("none")), Optional.empty(), Optional.empty()),
            webhooks);
    assertThatThrownBy(misconfigured::check).hasMessage("none: cannot be read");
  }

  private MutatingAdmissionWebhook withOrder(Optional<Path> directory, String order) {
    return new MutatingAdmissionWebhook(
        new WebhookSettings(Optional.empty(), directory, Optional.of(order)), webhooks);
  }

  @ParameterizedTest
  @CsvSource({"'', b a c", "StaticFirst, b a c", "StaticLast, a c b", "ByName, a b c"})
  void webhooksFromFilesAreCalledInTheConfiguredOrder(String order, String calls) throws Exception {
    MutatingAdmissionWebhook ordered = withOrder(Optional.of(Path.of("manifests")), order);
    ordered.start();
    webhooks.observer().synced();
    webhooks.store("a", "{url: a}");
    webhooks.storeInFile("b", "{url: b}");
    webhooks.store("c", "{url: c}");
    List.of("a", "b", "c").forEach(url -> webhooks.answer(url, "{allowed: true}"));

    ordered.mutate(creation().withContext(admission));

    assertThat(webhooks.called).containsExactly(calls.split(" ", -1));
  }

  @Test
  void anOrderMustBeKnownAndNeedsFiles() {
    assertThatThrownBy(withOrder(Optional.of(Path.of("manifests")), "last")::start)
        .hasMessageContaining("must be ByName, StaticFirst or StaticLast");
    assertThatThrownBy(withOrder(Optional.empty(), "StaticLast")::start)
        .hasMessageContaining("may only be set with staticManifestsDir");
  }
}
