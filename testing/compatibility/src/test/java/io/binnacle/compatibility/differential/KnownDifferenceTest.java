package io.binnacle.compatibility.differential;

import static io.binnacle.compatibility.differential.Difference.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each known difference explains its own values, and not similar ones.
class KnownDifferenceTest {
  private static final Difference NEW_VERSION =
      new Difference("stored.metadata.resourceVersion", "\"$version1\"", "\"$version2\"");

  @Test
  void idleWriteIsExplainedOnlyAfterAWriteOfNullInsteadOfBytes() {
    String empty = "{data: {a: ''}, binaryData: {b: ''}}";

    assertThat(explain(NEW_VERSION, "secrets", "{data: {a: null}}", empty))
        .contains(KnownDifference.STORED_WITH_NEXT_UPDATE);
    assertThat(explain(NEW_VERSION, "configmaps", "{binaryData: {b: null}}", empty))
        .contains(KnownDifference.STORED_WITH_NEXT_UPDATE);
    assertThat(explain(NEW_VERSION, "secrets", empty, empty)).isEmpty();
    assertThat(explain(NEW_VERSION, "secrets", "{}", "{}")).isEmpty();
    assertThat(explain(NEW_VERSION, "configmaps", "{data: {a: null}}", empty)).isEmpty();
    Difference content = new Difference("stored.data.a", "\"\"", "\"YQ==\"");
    assertThat(explain(content, "secrets", "{data: {a: null}}", empty)).isEmpty();
  }

  @Test
  void idleWriteIsExplainedByAManagedKeyThatJsonEscapes() {
    String managed = "{metadata: {managedFields: [{fieldsV1: {'v:%s': {}}}]}}";

    assertThat(explain(NEW_VERSION, "pods", managed.formatted("<a>")))
        .contains(KnownDifference.ESCAPED_FIELD_KEYS);
    assertThat(explain(NEW_VERSION, "pods", managed.formatted("a"))).isEmpty();
  }

  @Test
  void onlyAStrategicPatchMayNameAnUnknownFieldWithoutTheKeyOfItsMap() {
    String warning = "\"unknown field \\\"spec.counters.%sa\\\"\"";
    Difference path =
        new Difference("warnings.0", warning.formatted("key."), warning.formatted(""));
    Function<String, Optional<KnownDifference>> withPatch =
        type ->
            KnownDifference.explaining(
                path,
                new Sequence(
                    "",
                    new Sequence.Target("/api/v1/pods", "web"),
                    List.of(
                        new Step("PATCH", "", type, Json.parse("{}"), List.of(), false, Client.GO)),
                    List.of(Json.parse("{}"))));

    assertThat(withPatch.apply("application/strategic-merge-patch+json"))
        .contains(KnownDifference.PATH_OF_UNKNOWN_FIELD);
    assertThat(withPatch.apply("application/merge-patch+json")).isEmpty();
  }

  @Test
  void trafficPolicyMayBeMissingOnlyFromAnExternalNameService() {
    Difference missing =
        new Difference("events.0.object.spec.internalTrafficPolicy", ABSENT, "\"Cluster\"");

    assertThat(explain(missing, "services", "{spec: {type: ExternalName}}"))
        .contains(KnownDifference.EXTERNAL_NAME_TRAFFIC_POLICY);
    assertThat(explain(missing, "services", "{spec: {type: ClusterIP}}")).isEmpty();
  }

  @Test
  void onlyAServiceThatBecomesHeadlessMayLackAnError() {
    Difference shorter = new Difference("body.details.causes.1", ABSENT, "{}");
    Function<String, Optional<KnownDifference>> withCauses =
        causes ->
            KnownDifference.explaining(
                shorter,
                new Sequence(
                    "",
                    new Sequence.Target("/api/v1/services", "web"),
                    List.of(),
                    List.of(Json.parse("{body: {details: {causes: [" + causes + "]}}}"))));

    assertThat(
            withCauses.apply(
                "\"'None' must be the first and only value\", 'may not change once set'"))
        .contains(KnownDifference.HEADLESS_WITH_SECOND_ADDRESS);
    assertThat(withCauses.apply("'may not change once set'")).isEmpty();
  }

  @Test
  void messagesMayDifferOnlyInTheNotationOfEmptyValues() {
    assertThat(
            explain(
                new Difference(
                    "response.message", "value: []: is immutable", "value: null: is immutable"),
                "pods"))
        .contains(KnownDifference.EMPTY_VALUE_IN_MESSAGE);
    assertThat(
            explain(
                new Difference(
                    "response.message", "value: []: is immutable", "value: null: is required"),
                "pods"))
        .isEmpty();
    assertThat(explain(new Difference("stored.spec.ports", "[]", "null"), "pods")).isEmpty();
  }

  @Test
  void onlyAnIpAddressMayLackTheSuffixOfItsName() {
    Difference suffix = new Difference("response.details.name", "a-$suffix1", "a-");

    assertThat(explain(suffix, "ipaddresses")).contains(KnownDifference.GENERATED_IP_ADDRESS);
    assertThat(explain(suffix, "pods")).isEmpty();
  }

  @Test
  void onlyTheReasonForAMalformedCertificateMayDiffer() {
    String ours = "\"status.certificate: x509: malformed certificate\"";

    assertThat(
            explain(
                new Difference(
                    "body.message", ours, "\"status.certificate: x509: invalid RDNSequence\""),
                "a"))
        .contains(KnownDifference.MALFORMED_CERTIFICATE);
    assertThat(
            explain(
                new Difference("body.message", ours, "\"spec.request: x509: invalid RDNSequence\""),
                "a"))
        .isEmpty();
  }

  @Test
  void onlyADryRunMayLackItsSelfLink() {
    Difference missing = new Difference("body.metadata.selfLink", Difference.ABSENT, "\"a\"");
    Sequence.Target target = new Sequence.Target("/api/v1/nodes", "web");
    Step update = Step.of("PUT", target.path());

    assertThat(
            KnownDifference.explaining(
                missing,
                new Sequence("", target, List.of(update.withParameter("dryRun=All")), List.of())))
        .contains(KnownDifference.SELF_LINK_IN_DRY_RUN);
    assertThat(
            KnownDifference.explaining(
                missing, new Sequence("", target, List.of(update), List.of())))
        .isEmpty();
  }

  @Test
  void aCrdOnWhichKubernetesPanicsMustBeRejected() {
    Sequence.Target target =
        new Sequence.Target("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "a");
    Sequence panicked =
        new Sequence(
            "",
            target,
            List.of(Step.of("POST", target.collection())),
            List.of(Json.parse("{code: 0}")));

    assertThat(KnownDifference.explaining(new Difference("code", "422", "0"), panicked))
        .contains(KnownDifference.PANIC_ON_INVALID_CRD);
    assertThat(KnownDifference.explaining(new Difference("code", "201", "0"), panicked)).isEmpty();
  }

  @Test
  void onlyAnExternalNameServiceMayLackItsClusterIps() {
    Difference missing = new Difference("body.spec.clusterIPs", Difference.ABSENT, "[]");
    Sequence.Target target = new Sequence.Target("/api/v1/services", "web");
    Function<String, Sequence> ofType =
        type ->
            new Sequence(
                "",
                target,
                List.of(Step.of("PUT", target.path())),
                List.of(Json.parse("{body: {spec: {type: " + type + "}}}")));

    assertThat(KnownDifference.explaining(missing, ofType.apply("ExternalName")))
        .contains(KnownDifference.EXTERNAL_NAME_CLUSTER_IPS);
    assertThat(KnownDifference.explaining(missing, ofType.apply("ClusterIP"))).isEmpty();
  }

  /// @param writes the objects that kube-apiserver admitted and stored, one for each step
  private static Optional<KnownDifference> explain(
      Difference difference, String resource, String... writes) {
    List<JsonElement> observed =
        Stream.of(writes)
            .map(
                object ->
                    Json.parse("{events: [{}], reviews: [{request: {object: " + object + "}}]}"))
            .toList();
    return KnownDifference.explaining(
        difference,
        new Sequence("", new Sequence.Target("/api/v1/" + resource, "web"), List.of(), observed));
  }
}
