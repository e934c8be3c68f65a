package io.binnacle.dashboard.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeDescriptionTest {
  private static String describe(String kind, String before, String after) {
    Revision revision = TestRevisions.of(kind, before, after);
    return revision
        .report(Optional.empty(), new Revision.Detail(0, 10, SecretDisplay.AS_STORED))
        .description();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ConfigMap | - | {} | created
          Deployment | - | {spec: {replicas: 3, template: {spec: {containers: [{image: a}]}}}} | created with 3 replicas of image a
          Pod | - | {metadata: {ownerReferences: [{kind: Job, name: j}]}, spec: {containers: [{image: a}]}} | created for Job j
          ConfigMap | {} | - | deleted
          ConfigMap | {metadata: {deletionTimestamp: t, finalizers: [a]}} | - | deleted, finalizer a removed
          Pod | {} | {metadata: {deletionTimestamp: t, deletionGracePeriodSeconds: 30}} | marked for deletion, grace period 30 s
          Widget | {} | {metadata: {deletionTimestamp: t, finalizers: [a, b]}} | marked for deletion, waits for finalizers a, b
          Pod | {} | {metadata: {deletionTimestamp: t}, status: {conditions: [{type: DisruptionTarget, status: 'True', reason: R}]}} | marked for deletion (R)
          Pod | {metadata: {deletionGracePeriodSeconds: 30}} | {metadata: {deletionGracePeriodSeconds: 0}} | grace period ended
          Pod | {spec: {}} | {spec: {nodeName: n1}} | bound to node n1
          Widget | {metadata: {finalizers: [a, b]}} | {metadata: {finalizers: [b]}} | finalizer a removed
          Pod | {metadata: {}} | {metadata: {ownerReferences: [{kind: Job, name: j}]}} | owner Job j added
          Deployment | {metadata: {generation: 1}, spec: {replicas: 3}} | {metadata: {generation: 2}, spec: {replicas: 4}} | scaled from 3 to 4
          Deployment | {spec: {template: {spec: {containers: [{name: c, image: 'a:1'}]}}}} | {spec: {template: {spec: {containers: [{name: c, image: 'a:2'}]}}}} | image a:1 → a:2
          Pod | {spec: {containers: [{name: c, env: [{name: E, value: a}]}]}} | {spec: {containers: [{name: c, env: [{name: E, value: b}]}]}} | env E a → b in container c
          Deployment | {spec: {template: {metadata: {}}}} | {spec: {template: {metadata: {annotations: {kubectl.kubernetes.io/restartedAt: t}}}}} | restart requested
          Node | {spec: {}} | {spec: {unschedulable: true}} | cordoned
          Deployment | {spec: {paused: true}} | {spec: {}} | resumed
          Widget | {spec: {}} | {spec: {suspend: false}} | suspend set to false
          Widget | {spec: {}} | {spec: {paused: always}} | paused set to always
          Widget | {metadata: {labels: {a: b}}} | {metadata: {labels: {c: d}}} | label c set to d, label a removed
          ConfigMap | {} | {data: {a: b, c: "d\\ne"}} | key a set to b, key c added
          Secret | {data: {a: b}} | {data: {a: c, d: e}} | key a changed, key d added
          Secret | {metadata: {annotations: {a: b}}} | {metadata: {annotations: {a: c}}} | annotation a changed
          Widget | {spec: {}} | {spec: {a: 1, b: [], c: 3, d: 4, e: 5}} | a set to 1, b added, c set to 3, d set to 4, and 1 more
          Widget | {} | {status: {phase: Up, url: u}} | now Up, url set to u
          Widget | {status: {conditions: [{type: Ready, status: 'False'}]}} | {status: {conditions: [{type: Ready, status: 'True', reason: R}]}} | Ready became True
          Widget | {} | {status: {conditions: [{type: Ready, status: 'False', reason: R}]}} | Ready became False (R)
          Widget | {status: {conditions: [{type: T, reason: A}]}} | {status: {conditions: [{type: T, reason: B}]}} | T: B
          Widget | {status: {conditions: [{type: T, message: a}]}} | {status: {conditions: [{type: T, message: b}]}} | T: b
          Widget | {status: {conditions: 1}} | {status: {conditions: [2]}} | conditions changed
          Deployment | {status: {replicas: 1, unavailableReplicas: 1}} | {status: {replicas: 2, readyReplicas: 1}} | 2 Pods in total, 1 Pod ready
          Deployment | {status: {observedGeneration: 1}} | {status: {observedGeneration: 2}} | generation 2 observed
          Pod | {status: {containerStatuses: [{name: c, state: {running: {}}}]}} | {status: {containerStatuses: [{name: c, state: {terminated: {exitCode: 137, reason: OOMKilled}}}]}} | container c exited with code 137 (OOMKilled)
          Pod | {status: {containerStatuses: [{name: c, state: {running: {}}}]}} | {status: {containerStatuses: [{name: c, state: {waiting: {reason: W}}, lastState: {terminated: {exitCode: 1}}}]}} | container c exited with code 1 and is waiting (W)
          Pod | {status: {containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]}} | {status: {containerStatuses: [{name: c, restartCount: 2, state: {running: {}}, lastState: {terminated: {exitCode: 1}}}]}} | container c started again (restart 2)
          Node | {status: {conditions: [{type: T, lastHeartbeatTime: a}]}} | {status: {conditions: [{type: T, lastHeartbeatTime: b}]}} | lastHeartbeatTime updated
          Widget | {metadata: {}} | {metadata: {managedFields: [{}]}} | only field managers changed
          Widget | {} | {} | written again without changes
          """)
  void describesAChange(String kind, String before, String after, String expected) {
    assertThat(describe(kind, before, after)).isEqualTo(expected);
  }

  @Test
  void staysShortWhateverTheObjectContains() {
    String huge =
        "{metadata: {finalizers: [%1$s]}, status: {phase: %1$s, conditions: [{type: %1$s, status: %1$s}]}}"
            .formatted("x".repeat(10_000));
    assertThat(describe("Widget", "{metadata: {}}", huge)).hasSizeLessThan(1000);
    assertThat(describe("Widget", huge, "-")).hasSizeLessThan(1000);
  }
}
