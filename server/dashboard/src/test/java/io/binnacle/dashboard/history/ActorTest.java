package io.binnacle.dashboard.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.json.Json;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, a question mark follows an inferred actor, and stands alone for an unknown one.
class ActorTest {
  private static final String OWNED =
      "{metadata: {name: p, uid: p, ownerReferences: [{uid: o, controller: true}]}}";

  private final DeletionActors deletions = new DeletionActors(/* infersGarbageCollection= */ true);

  private static String actor(Revision revision, Optional<DeletionActors.Request> deletion) {
    RevisionReport change =
        revision.report(Optional.empty(), new Revision.Detail(0, 10, SecretDisplay.AS_STORED));
    ObjectValue json = Json.tree(change.attributedTo(deletion));
    boolean isRecorded = json.has("actor") && json.text("actor", "evidence").isEmpty();
    return json.text("actor", "name").orElse("") + (isRecorded ? "" : "?");
  }

  private String add(String kind, String before, String after) {
    Revision revision = TestRevisions.of(kind, expand(before), expand(after));
    return actor(revision, deletions.add(revision));
  }

  private static String expand(String yaml) {
    return yaml.replace("GRACE", "deletionTimestamp: t, deletionGracePeriodSeconds")
        .replace(
            "KUBELET",
            "managedFields: [{manager: kubelet, subresource: status, fieldsV1: {'f:status': {'f:phase': {}}}}]")
        .replace(
            "OPERATOR",
            "managedFields: [{manager: operator, fieldsV1: {'f:metadata': {'f:finalizers': {}}}}]")
        .replace(
            "CONDITIONS",
            """
            managedFields: [
              {manager: a, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"A"}': {}}}}},
              {manager: b, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"B"}': {}}}}}]
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {} | - | ?
          {metadata: {KUBELET}} | {metadata: {KUBELET, GRACE: 30}} | ?
          {spec: {schedulerName: s}} | {spec: {schedulerName: s, nodeName: n1}} | s?
          {metadata: {KUBELET, GRACE: 30}, status: {phase: Succeeded}} | - | kubelet?
          {metadata: {KUBELET, GRACE: 30}, status: {phase: Running}} | - | ?
          {metadata: {KUBELET}, status: {phase: Succeeded}} | - | ?
          {status: {conditions: [{type: DisruptionTarget, status: 'True', reason: DeletionByTaintManager}]}} | - | taint-eviction-controller?
          {status: {conditions: [{type: DisruptionTarget, status: 'False', reason: DeletionByTaintManager}]}} | - | ?
          {status: {conditions: [{type: DisruptionTarget, status: 'True', reason: EvictionByEvictionAPI}]}} | - | ?
          {metadata: {GRACE: 0, finalizers: [foregroundDeletion]}} | - | garbage-collector?
          {metadata: {finalizers: [batch.kubernetes.io/job-tracking]}} | {metadata: {}} | job-controller?
          {metadata: {OPERATOR, GRACE: 0, finalizers: [a]}} | - | ?
          {metadata: {OPERATOR, finalizers: [a, b]}} | {metadata: {OPERATOR, finalizers: [a]}} | ?
          {metadata: {OPERATOR, finalizers: [a]}} | {metadata: {OPERATOR, GRACE: 0, finalizers: [a, orphan]}} | ?
          {metadata: {KUBELET}, status: {reason: r}} | {metadata: {KUBELET}, status: {}} | kubelet?
          {metadata: {CONDITIONS}, status: {conditions: [{type: B, status: c}]}} | {metadata: {CONDITIONS}, status: {conditions: [{type: B, status: d}]}} | b
          """)
  void namesAnActorOnlyWithEvidence(String before, String after, String expected) {
    assertThat(add("Pod", before, after)).isEqualTo(expected);
  }

  @Test
  void anEventDoesNotReplaceAKnownActor() {
    deletions.add(TestRevisions.of("Widget", "{metadata: {uid: o}}", "-"));
    assertThat(add("Pod", OWNED, "-")).isEqualTo("garbage-collector?");
    String event =
        "{reason: SuccessfulDelete, involvedObject: {uid: o}, message: Deleted pod p, reportingComponent: r}";
    assertThat(deletions.addEvent(Bytes.utf8(TestRevisions.object(event).toJson()))).isFalse();
  }

  @Test
  void bothWritesOfOneRequestHaveItsActor() {
    String stopped = "{metadata: {uid: p, KUBELET, GRACE: %d}, status: {phase: Failed}}";
    assertThat(add("Pod", stopped.formatted(30), stopped.formatted(0))).isEqualTo("kubelet?");
    assertThat(add("Pod", stopped.formatted(0), "-")).isEqualTo("kubelet?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          o | - | true | garbage-collector?
          o | - | false | ?
          other | - | true | ?
          o | {metadata: {uid: o, deletionTimestamp: t, finalizers: [foregroundDeletion]}} | true | garbage-collector?
          o | {metadata: {uid: o, deletionTimestamp: t, finalizers: [a]}} | true | ?
          """)
  void theGarbageCollectorFollowsTheOwnersDeletion(
      String uid, String ownerAfter, boolean isNamespaceActive, String expected) {
    DeletionActors actors = new DeletionActors(isNamespaceActive);
    actors.add(TestRevisions.of("Widget", "{metadata: {uid: " + uid + "}}", ownerAfter));
    Revision deletion = TestRevisions.of("Pod", OWNED, "-");
    assertThat(actor(deletion, actors.add(deletion))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "SuccessfulDelete, o, Deleted pod: p, reporter?",
    "SuccessfulDelete, o, (combined from similar events): Deleted pod: p, reporter?",
    "SuccessfulDelete, o, Delete Pod p in StatefulSet s successful, reporter?",
    "SuccessfulDelete, o, Deleted pod: p2, ?",
    "SuccessfulDelete, o, Deleted job p, ?",
    "SuccessfulDelete, other, Deleted pod: p, ?",
    "FailedDelete, o, Delete Pod p in StatefulSet s failed, ?"
  })
  void aLaterEventOfTheOwnerRevealsTheActor(
      String reason, String uid, String message, String expected) {
    Revision deletion = TestRevisions.of("Pod", OWNED, "-");
    Optional<DeletionActors.Request> request = deletions.add(deletion);
    String event =
        "{reason: %s, involvedObject: {uid: %s}, message: '%s', source: {component: reporter}}"
            .formatted(reason, uid, message);
    deletions.addEvent(Bytes.utf8(TestRevisions.object(event).toJson()));
    assertThat(actor(deletion, request)).isEqualTo(expected);
  }
}
