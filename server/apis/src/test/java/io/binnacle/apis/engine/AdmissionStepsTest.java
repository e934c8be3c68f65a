package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.admission.AdmissionPatchContext;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.write.AdmissionControl;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What admission is asked, and what becomes of its changes.
class AdmissionStepsTest {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String ENDPOINTS = "/api/v1/namespaces/default/endpoints/mine";

  private final List<AdmissionRequest> validated = new ArrayList<>();
  private String newName = "";
  private EngineFixture engine;

  private final class RecordingAdmission extends EngineClient.OpenAdmission {
    @Override
    public Optional<ObjectValue> mutate(
        AdmissionRequest request, OperationRequest origin, AdmissionPatchContext patches) {
      return newName.isEmpty()
          ? request.object()
          : request.object().map(o -> o.withAt(Value.of(newName), "metadata", "name"));
    }

    @Override
    public void validate(AdmissionRequest request, OperationRequest origin) {
      validated.add(request);
    }
  }

  @BeforeEach
  void start() throws Exception {
    engine = new EngineFixture(new RecordingAdmission());
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  /// Deletes an object as it was last written: a conflict would be admitted twice.
  private int delete(String path, String query) {
    engine.send("GET " + path);
    return engine.send("DELETE " + path + query).code();
  }

  private long deletions() {
    return validated.stream().filter(r -> r.operation() == Operation.DELETE).count();
  }

  @Test
  void aRepeatedDeletionThatChangesNothingIsNotAdmittedAgain() {
    String pod =
        """
        {"metadata":{"name":"p"},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}\
        """;
    assertThat(engine.send("POST " + PODS, pod).code()).isEqualTo(201);
    assertThat(delete(PODS + "/p", "")).isEqualTo(200);
    assertThat(deletions()).isEqualTo(1);

    assertThat(delete(PODS + "/p", "")).isEqualTo(200);
    assertThat(deletions()).isEqualTo(1);
    assertThat(delete(PODS + "/p", "?gracePeriodSeconds=1")).isEqualTo(200);
    assertThat(deletions()).isEqualTo(2);
  }

  @Test
  void theDeletionOfATerminatingNamespaceIsNotAdmittedAgain() {
    engine.send("POST /api/v1/namespaces", "{\"metadata\":{\"name\":\"n\"}}");
    delete("/api/v1/namespaces/n", "");
    assertThat(deletions()).isEqualTo(1);

    delete("/api/v1/namespaces/n", "");
    assertThat(deletions()).isEqualTo(1);
  }

  @Test
  void aDeletionWhosePreconditionsFailIsNotAdmitted() {
    engine.send("PUT " + ENDPOINTS, "{\"metadata\":{\"name\":\"mine\"}}");

    String options = "{\"preconditions\":{\"uid\":\"other\"}}";
    assertThat(engine.send("DELETE " + ENDPOINTS, options).code()).isEqualTo(409);
    assertThat(deletions()).isZero();
  }

  @Test
  void aPluginCannotRenameWhatAPutCreates() {
    newName = "other";
    EngineClient.Answer answer =
        engine.send("PUT " + ENDPOINTS, "{\"metadata\":{\"name\":\"mine\"}}");

    assertThat(answer.code()).isEqualTo(400);
    assertThat(answer.text("message"))
        .isEqualTo("the name of the object (other) does not match the name on the URL (mine)");
    assertThat(engine.send("GET " + ENDPOINTS).code()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "exec?command=ls&command=-l&stdin=true&tty=0&container=c&ports=1 | PodExecOptions"
            + " | ,\"stdin\":true,\"container\":\"c\",\"command\":[\"ls\",\"-l\"]",
        "attach?command=ls&stdout=1&container= | PodAttachOptions | ,\"stdout\":true",
        "portforward?ports=80,443&ports=8080&stdin=1 | PodPortForwardOptions"
            + " | ,\"ports\":[80,443,8080]",
      })
  void connectionsAreAdmittedWithTheOptionsOfTheirKind(String path, String kind, String fields) {
    engine.send("GET " + PODS + "/p/" + path);

    assertThat(JsonWriter.text(validated.getLast().object().orElseThrow()))
        .isEqualTo("{\"kind\":\"" + kind + "\",\"apiVersion\":\"v1\"" + fields + "}");
  }

  @ParameterizedTest
  @CsvSource({
    "a, '\"a\": invalid syntax'",
    "80%2C, '\"\": invalid syntax'",
    "65536, '\"65536\": value out of range'"
  })
  void portsMustBeNumbers(String ports, String error) {
    EngineClient.Answer answer = engine.send("GET " + PODS + "/p/portforward?ports=" + ports);

    assertThat(answer.code()).isEqualTo(400);
    assertThat(answer.text("message"))
        .isEqualTo("cannot convert to []int32: strconv.ParseUint: parsing " + error);
  }

  @Test
  void admissionOfAWriteHasAtMost34Seconds() throws Exception {
    List<Duration> times = new ArrayList<>();
    AdmissionControl timing =
        new EngineClient.OpenAdmission() {
          @Override
          public void validate(AdmissionRequest request, OperationRequest origin) {
            times.add(origin.deadline().remaining());
          }
        };
    try (EngineFixture timed = new EngineFixture(timing)) {
      timed.send("POST /api/v1/namespaces/default/configmaps", "{\"metadata\":{\"name\":\"a\"}}");
    }

    assertThat(times).isNotEmpty().allMatch(time -> time.toSeconds() <= 34);
  }
}
