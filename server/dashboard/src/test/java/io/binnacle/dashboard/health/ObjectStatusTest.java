package io.binnacle.dashboard.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectStatusTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          pods | {'status': {'phase': 'Succeeded'}} | OK | Completed | ``
          pods | {'status': {'phase': 'Failed', 'reason': 'Evicted', 'message': 'no disk'}} | ERROR | Evicted | no disk
          pods | {'status': {'phase': 'Pending'}} | WARNING | Pending | waiting for a scheduler
          pods | {'status': {'conditions': [{'type': 'PodScheduled', 'status': 'False', 'reason': 'Unschedulable', 'message': '0/1'}]}} | ERROR | Unschedulable | 0/1
          pods | {'status': {'conditions': [{'type': 'PodScheduled', 'status': 'False', 'reason': 'SchedulingGated'}]}} | WARNING | SchedulingGated | ``
          pods | {'spec': {'nodeName': 'n'}, 'status': {'containerStatuses': [{'state': {'waiting': {'reason': 'ContainerCreating'}}}]}} | WARNING | ContainerCreating | ``
          pods | {'status': {'initContainerStatuses': [{'name': 'i', 'state': {'waiting': {'reason': 'CrashLoopBackOff', 'message': 'back-off 10s restarting failed container=i'}}, 'lastState': {'terminated': {'exitCode': 137, 'reason': 'OOMKilled'}}}]}} | ERROR | CrashLoopBackOff | container i exited with code 137 (OOMKilled); back-off 10s
          pods | {'spec': {'nodeName': 'n'}, 'status': {'phase': 'Running'}} | WARNING | NotReady | ``
          pods | {'status': {'phase': 'Running', 'conditions': [{'type': 'Ready', 'status': 'True'}], 'containerStatuses': [{'name': 'c', 'lastState': {'terminated': {'exitCode': 1, 'finishedAt': '2026-01-01T11:58:00Z'}}}]}} | WARNING | Restarted | container c exited with code 1
          pods | {'status': {'phase': 'Running', 'conditions': [{'type': 'Ready', 'status': 'True'}], 'containerStatuses': [{'name': 'c', 'lastState': {'terminated': {'exitCode': 1, 'finishedAt': '2026-01-01T11:50:00Z'}}}]}} | OK | Running | ``
          pods | {'metadata': {'deletionTimestamp': '2026-01-01T11:59:30Z'}} | OK | Terminating | ``
          pods | {'metadata': {'deletionTimestamp': '2026-01-01T11:58:00Z'}, 'spec': {'nodeName': 'n'}} | ERROR | Terminating | waiting for the kubelet of n
          configmaps | {'metadata': {'deletionTimestamp': '2026-01-01T11:58:00Z', 'finalizers': ['a/b']}} | ERROR | Terminating | waiting for finalizers: a/b
          deployments.apps | {'spec': {'replicas': 0}} | OK | 0/0 ready | ``
          statefulsets.apps | {'spec': {'replicas': 3}, 'status': {'readyReplicas': 2}} | WARNING | 2/3 ready | ``
          deployments.apps | {'spec': {'replicas': 1}, 'status': {'conditions': [{'type': 'ReplicaFailure', 'status': 'True', 'message': 'quota'}]}} | ERROR | 0/1 ready | quota
          daemonsets.apps | {'status': {'desiredNumberScheduled': 2, 'numberReady': 1}} | WARNING | 1/2 ready | ``
          jobs.batch | {'status': {'conditions': [{'type': 'Failed', 'status': 'True', 'reason': 'BackoffLimitExceeded'}]}} | ERROR | BackoffLimitExceeded | ``
          nodes | {'status': {'conditions': [{'type': 'Ready', 'status': 'Unknown', 'message': 'silent'}]}} | ERROR | NotReady | silent
          nodes | {'status': {'conditions': [{'type': 'Ready', 'status': 'True'}, {'type': 'DiskPressure', 'status': 'True'}]}} | WARNING | DiskPressure | ``
          persistentvolumeclaims | {'status': {'phase': 'Lost'}} | ERROR | Lost | ``
          dbs.example.com | {'status': {'conditions': [{'type': 'Ready', 'status': 'False'}]}} | WARNING | NotReady | ``
          dbs.example.com | {'status': {'conditions': [1, null, {'type': 2}], 'phase': []}} | OK | `` | ``
          """)
  void judgesAnObject(
      String resource, String object, Health.Level level, String reason, String message) {
    byte[] json = object.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    ObjectValue whole = JsonReader.readStored(json);
    ObjectValue part =
        PartialJsonReader.only(ObjectStatus.FIELDS.toArray(String[]::new)).read(json);
    assertThat(ObjectStatus.of(resource, whole).at(NOW))
        .isEqualTo(new Health(level, reason, message, 0))
        .isEqualTo(ObjectStatus.of(resource, part).at(NOW));
  }

  @Test
  void longTextIsCut() {
    String object =
        """
        {"status": {"conditions": [{"type": "Ready", "reason": "%1$s", "message": "%1$s"}]}}
        """
            .formatted("x".repeat(100_000));
    Health health =
        ObjectStatus.of(
                "dbs.example.com", JsonReader.readStored(object.getBytes(StandardCharsets.UTF_8)))
            .at(NOW);
    assertThat(health.reason()).hasSize(101).endsWith("x…");
    assertThat(health.message()).hasSize(2001);
  }
}
