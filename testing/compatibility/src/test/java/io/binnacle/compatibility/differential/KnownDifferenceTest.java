package io.binnacle.compatibility.differential;

import static io.binnacle.compatibility.differential.Difference.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Optional;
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
  void trafficPolicyMayBeMissingOnlyFromAnExternalNameService() {
    Difference missing =
        new Difference("events.0.object.spec.internalTrafficPolicy", ABSENT, "\"Cluster\"");

    assertThat(explain(missing, "services", "{spec: {type: ExternalName}}"))
        .contains(KnownDifference.EXTERNAL_NAME_TRAFFIC_POLICY);
    assertThat(explain(missing, "services", "{spec: {type: ClusterIP}}")).isEmpty();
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
