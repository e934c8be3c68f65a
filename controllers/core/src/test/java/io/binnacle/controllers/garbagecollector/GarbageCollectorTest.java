package io.binnacle.controllers.garbagecollector;

import static io.binnacle.controllers.cluster.TestCluster.call;
import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GarbageCollectorTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource EVENTS = GroupVersionResource.core("events");
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");
  private static final GroupVersionResource CLUSTER_ROLES =
      new GroupVersionResource("rbac.authorization.k8s.io", "v1", "clusterroles");
  private static final GroupVersionResource DEFINITIONS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "garbage-collector-controller");
    cluster.create(NAMESPACES, "metadata: {name: other}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Returns a reference to a ConfigMap that blocks its deletion.
  private static String ownedBy(ObjectValue owner) {
    return ownedBy(AnyObject.of(owner).name(), AnyObject.of(owner).uid());
  }

  private static String ownedBy(String name, String uid) {
    return "{apiVersion: v1, kind: ConfigMap, name: %s, uid: %s, blockOwnerDeletion: true}"
        .formatted(name, uid);
  }

  private static String metadata(String name, String... owners) {
    return "{name: %s, ownerReferences: [%s]}"
        .formatted(name, Stream.of(owners).collect(Collectors.joining(",")));
  }

  private static ObjectValue create(String name, String... owners) {
    return cluster.create(CONFIG_MAPS, "metadata: " + metadata(name, owners));
  }

  private static GraphNode nodeOf(ObjectValue configMap) {
    return GraphNode.of(
        new Kind(
            "ConfigMap", new GroupVersionKind("", "v1", "ConfigMap"), CONFIG_MAPS, true, false),
        AnyObject.of(configMap).key(),
        configMap);
  }

  private static boolean exists(String name) {
    return cluster.find(CONFIG_MAPS, name).isPresent();
  }

  private static boolean isBeingDeleted(String name) {
    return cluster
        .find(CONFIG_MAPS, name)
        .filter(each -> AnyObject.of(each).isBeingDeleted())
        .isPresent();
  }

  @Test
  void deletesTheDependentsOfADeletedOwner() {
    ObjectValue owner = create("bg-owner");
    ObjectValue child = create("bg-child", ownedBy(owner));
    create("bg-grandchild", ownedBy(child));
    create("bg-stranger");
    cluster.remains("all exist", () -> exists("bg-child") && exists("bg-grandchild"));

    cluster.delete(CONFIG_MAPS, "bg-owner", "");
    eventually("the dependents are gone", () -> !exists("bg-child") && !exists("bg-grandchild"));
    assertThat(exists("bg-stranger")).isTrue();
  }

  @Test
  void deletesDependentsFirstInTheForeground() {
    ObjectValue owner = create("fg-owner");
    ObjectValue child = create("fg-child", ownedBy(owner));
    create("fg-grandchild", ownedBy(child));
    cluster.patch(CONFIG_MAPS, "fg-grandchild", "", "metadata: {finalizers: [example.com/wait]}");

    cluster.delete(CONFIG_MAPS, "fg-owner", "propagationPolicy: Foreground");
    eventually("the last one is being deleted", () -> isBeingDeleted("fg-grandchild"));
    cluster.remains(
        "its owners wait", () -> isBeingDeleted("fg-owner") && isBeingDeleted("fg-child"));

    cluster.patch(CONFIG_MAPS, "fg-grandchild", "", "metadata: {finalizers: null}");
    eventually("all are gone", () -> !exists("fg-owner") && !exists("fg-child"));
  }

  @Test
  void foregroundDeletionWaitsOnlyForBlockingDependents() {
    ObjectValue owner = create("nb-owner");
    create("nb-child", ownedBy(owner).replace("true", "false"));
    cluster.patch(CONFIG_MAPS, "nb-child", "", "metadata: {finalizers: [example.com/wait]}");
    cluster.delete(CONFIG_MAPS, "nb-owner", "propagationPolicy: Foreground");
    eventually("the owner is gone", () -> !exists("nb-owner"));
    eventually("the dependent is being deleted", () -> isBeingDeleted("nb-child"));
    cluster.patch(CONFIG_MAPS, "nb-child", "", "metadata: {finalizers: null}");
  }

  @Test
  void releasesOrphans() {
    ObjectValue owner = create("or-owner");
    ObjectValue child = create("or-child", ownedBy(owner));
    create("or-grandchild", ownedBy(child));
    cluster.delete(CONFIG_MAPS, "or-owner", "propagationPolicy: Orphan");
    eventually("the owner is gone", () -> !exists("or-owner"));
    assertThat(OwnerRef.of(AnyObject.of(cluster.get(CONFIG_MAPS, "or-child")))).isEmpty();
    cluster.remains("the others stay", () -> exists("or-child") && exists("or-grandchild"));
  }

  @Test
  void deletesObjectsWhoseOwnerNeverExisted() {
    ObjectValue owner = create("ab-owner");
    create("ab-no-such-name", ownedBy("ab-nobody", AnyObject.of(owner).uid()));
    create("ab-no-such-uid", ownedBy("ab-owner", "11111111-1111-1111-1111-111111111111"));
    eventually("they are gone", () -> !exists("ab-no-such-name") && !exists("ab-no-such-uid"));
    assertThat(exists("ab-owner")).isTrue();
  }

  @Test
  void keepsObjectsWithOneExistingOwner() {
    ObjectValue first = create("two-first");
    ObjectValue second = create("two-second");
    create("two-child", ownedBy(first), ownedBy(second));
    cluster.delete(CONFIG_MAPS, "two-first", "propagationPolicy: Foreground");
    eventually("the first owner is gone", () -> !exists("two-first"));
    eventually(
        "the reference to it too",
        () ->
            OwnerRef.of(AnyObject.of(cluster.get(CONFIG_MAPS, "two-child"))).stream()
                .map(OwnerRef::name)
                .toList()
                .equals(List.of("two-second")));
    cluster.delete(CONFIG_MAPS, "two-second", "");
    eventually("the dependent is gone", () -> !exists("two-child"));
  }

  @Test
  void anOwnerIsNoLongerKnownToBeAbsentWhenItGetsADependent() {
    AbsentOwners absent = new AbsentOwners();
    ObjectValue dependent = create("of-undeleted", ownedBy(create("undeleted")));
    GraphNode node = nodeOf(dependent);
    ObjectKey owner = new ObjectKey(node.key().namespace(), "undeleted");
    String uid = node.owners().getFirst().uid();
    ResourceObserver observer =
        new ResourceObserver(node.kind(), new OwnerGraph(_ -> {}, _ -> false), absent);

    absent.add("ConfigMap", owner, uid, /* isElsewhere= */ false);
    observer.changed(node.key(), dependent);
    assertThat(absent.find("ConfigMap", owner, uid)).isEmpty();

    absent.add("ConfigMap", owner, uid, /* isElsewhere= */ false);
    observer.changed(node.key(), dependent);
    assertThat(absent.find("ConfigMap", owner, uid)).as("after an update").isPresent();
  }

  @Test
  void checksTheOwnersAgainWhenAnObjectHasChanged() throws Exception {
    ObjectValue owner = create("adopted-owner");
    ObjectValue before = create("adopted");
    GraphNode outdated = nodeOf(before);
    ObjectWrites writes = new ObjectWrites(cluster.client());

    cluster.patch(CONFIG_MAPS, "adopted", "", "metadata: " + metadata("adopted", ownedBy(owner)));
    assertThatThrownBy(() -> writes.delete(outdated, "Background")).isInstanceOf(ApiFailure.class);
    assertThat(exists("adopted")).isTrue();

    cluster.patch(CONFIG_MAPS, "adopted", "", "{metadata: {ownerReferences: null}, data: {a: b}}");
    writes.delete(outdated, "Background");
    assertThat(exists("adopted")).isFalse();
  }

  @Test
  void usesTheNewestVersionOnlyIfItHasTheSameOwners() throws Exception {
    ObjectValue owner = create("updated-owner");
    GraphNode node = nodeOf(create("updated"));
    ObjectWrites writes = new ObjectWrites(cluster.client());

    ObjectValue updated = cluster.patch(CONFIG_MAPS, "updated", "", "data: {a: b}");
    assertThat(writes.withNewestVersion(node).resourceVersion())
        .isEqualTo(AnyObject.of(updated).metadata().resourceVersion());

    cluster.patch(CONFIG_MAPS, "updated", "", "metadata: " + metadata("updated", ownedBy(owner)));
    assertThat(writes.withNewestVersion(node)).isSameAs(node);
  }

  @Test
  void keepsAnOrphanFinalizerThatTheGraphHasNotReceived() throws Exception {
    GraphNode outdated = nodeOf(create("orphaning"));
    ObjectWrites writes = new ObjectWrites(cluster.client());

    cluster.patch(CONFIG_MAPS, "orphaning", "", "metadata: {finalizers: [orphan]}");

    assertThatThrownBy(() -> writes.delete(writes.withNewestVersion(outdated), "Background"))
        .isInstanceOfSatisfying(
            ApiFailure.class, failure -> assertThat(failure.status().code()).isEqualTo(409));
    assertThat(exists("orphaning")).isTrue();
  }

  @Test
  void endsCycles() {
    ObjectValue first = create("cy-first");
    ObjectValue second = create("cy-second", ownedBy(first));
    cluster.patch(
        CONFIG_MAPS, "cy-first", "", "metadata: " + metadata("cy-first", ownedBy(second)));
    cluster.delete(CONFIG_MAPS, "cy-first", "propagationPolicy: Foreground");
    eventually("both are gone", () -> !exists("cy-first") && !exists("cy-second"));
  }

  @Test
  void deletesObjectsWithOwnersInOtherNamespaces() {
    ObjectValue owner = cluster.create(CONFIG_MAPS, "metadata: {name: ns-owner, namespace: other}");
    create("ns-child", ownedBy(owner));
    eventually("the object is gone", () -> !exists("ns-child"));
    eventually(
        "an Event says why",
        () ->
            cluster.list(EVENTS).stream()
                .anyMatch(
                    event ->
                        event
                                .text("message")
                                .equals(
                                    Optional.of(
                                        "ownerRef [v1/ConfigMap, namespace: default, name:"
                                            + " ns-owner, uid: "
                                            + AnyObject.of(owner).uid()
                                            + "] does not exist in namespace \"default\""))
                            && event
                                .text("reason")
                                .equals(Optional.of("OwnerRefInvalidNamespace"))));
  }

  @Test
  void keepsObjectsWhoseOwnerHasAnInvalidName() {
    create("invalid-child", ownedBy("owner/proxy/x", "x"));
    eventually(
        "an Event says why",
        () ->
            cluster.list(EVENTS).stream()
                .anyMatch(
                    event -> event.text("reason").equals(Optional.of("OwnerRefInvalidName"))));
    cluster.remains("the object", () -> exists("invalid-child"));
  }

  @Test
  void deletesObjectsWhoseOwnerHadAnUnusualName() {
    String owner =
        "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: 'a:b c?d#e', uid: x}";
    cluster.create(CLUSTER_ROLES, "metadata: " + metadata("'f:g h?i#j'", owner));
    eventually(
        "the role is gone",
        () ->
            cluster.list(CLUSTER_ROLES).stream()
                .noneMatch(role -> AnyObject.of(role).name().startsWith("f:g")));
  }

  @Test
  void keepsClusterScopedObjectsWithNamespacedOwners() {
    ObjectValue owner = create("cs-owner");
    cluster.create(CLUSTER_ROLES, "metadata: " + metadata("cs-child", ownedBy(owner)));
    cluster.delete(CONFIG_MAPS, "cs-owner", "");
    cluster.remains("the role", () -> cluster.find(CLUSTER_ROLES, "cs-child").isPresent());
  }

  @Test
  void knowsCustomKindsThatComeAndGo() {
    GroupVersionResource ships = new GroupVersionResource("example.com", "v1", "ships");
    String definition =
        """
        metadata: {name: ships.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: ships, singular: ship, kind: Ship}
          versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object}}
        """;
    create(
        "cr-early",
        "{apiVersion: example.com/v1, kind: Ship, name: ghost,"
            + " uid: 22222222-2222-2222-2222-222222222222}");
    cluster.remains("an object with an owner of an unknown kind", () -> exists("cr-early"));

    cluster.create(DEFINITIONS, definition);
    eventually("it is garbage when the kind is known", () -> !exists("cr-early"));

    ObjectValue ship =
        call(
            () ->
                cluster
                    .client()
                    .create(
                        ships,
                        "default",
                        TestCluster.parse(
                            "{apiVersion: example.com/v1, kind: Ship, metadata: {name: argo}}")));
    create("cr-cargo", ownedBy(ship).replace("v1", "example.com/v1").replace("ConfigMap", "Ship"));
    cluster.remains("the dependent of a custom resource", () -> exists("cr-cargo"));

    cluster.delete(DEFINITIONS, "ships.example.com", "");
    eventually("it is deleted with the kind", () -> !exists("cr-cargo"));
  }

  @Test
  void orphaningWaitsForDependentsThatCannotBeRead() {
    cluster.create(
        DEFINITIONS,
        """
            metadata: {name: boats.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: boats, singular: boat, kind: Boat}
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
              - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
            """);
    GroupVersionResource boats = new GroupVersionResource("example.com", "v1", "boats");
    ObjectValue owner = create("harbor");
    createBoat(boats, metadata("garbage", ownedBy("absent", "gone")));
    eventually("the collector follows the kind", () -> cluster.list(boats).isEmpty());
    setBoatConversion(
        """
        strategy: Webhook, webhook: {conversionReviewVersions: [v1],
        clientConfig: {service: {namespace: default, name: missing}}}\
        """);
    // The server is never idle while it retries a conversion.
    cluster.withoutWaiting(
        () -> {
          createBoat(boats, metadata("dinghy", ownedBy(owner)));
          cluster.delete(CONFIG_MAPS, "harbor", "propagationPolicy: Orphan");
          eventually("the deletion is handled", () -> !exists("harbor") || isOrphaningDelayed());
          boolean hasWaited = exists("harbor");
          setBoatConversion("strategy: None, webhook: null");
          assertThat(hasWaited).as("the owner waits").isTrue();
          eventually("the owner is gone", () -> !exists("harbor"));
        });
    assertThat(OwnerRef.of(AnyObject.of(cluster.get(boats, "dinghy")))).isEmpty();
    cluster.delete(DEFINITIONS, "boats.example.com", "");
  }

  private static void createBoat(GroupVersionResource boats, String metadata) {
    ObjectValue boat =
        TestCluster.parse("{apiVersion: example.com/v1, kind: Boat, metadata: " + metadata + "}");
    call(() -> cluster.client().create(boats, "default", boat));
  }

  private static void setBoatConversion(String conversion) {
    cluster.patch(DEFINITIONS, "boats.example.com", "", "spec: {conversion: {" + conversion + "}}");
  }

  private static boolean isOrphaningDelayed() {
    return cluster.list(EVENTS).stream()
        .anyMatch(event -> event.text("reason").orElse("").equals("OrphaningDelayed"));
  }

  @Test
  void becomesIdleWhenACrdServesNoVersion() {
    cluster.create(
        DEFINITIONS,
        """
            metadata: {name: rafts.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: rafts, singular: raft, kind: Raft}
              versions:
              - name: v1
                served: false
                storage: true
                schema: {openAPIV3Schema: {type: object}}
            """);
    eventually(
        "the definition is established",
        () ->
            Conditions.isTrue(
                AnyObject.of(cluster.get(DEFINITIONS, "rafts.example.com")), "Established"));
    eventually(
        "nothing is reconciled for a while",
        () -> {
          String before = reconciliations();
          LockSupport.parkNanos(300_000_000);
          return reconciliations().equals(before);
        });
    cluster.delete(DEFINITIONS, "rafts.example.com", "");
  }

  /// Returns how often the controller has reconciled anything.
  private static String reconciliations() {
    RawRequest request =
        RawRequest.loopback(
            "GET", "/metrics", Query.none(), "application/json", RequestBody.none());
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    body.writeBytes(((Response.Content) cluster.handle(request)).body().toArray());
    return body.toString(StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith("workqueue_work_duration_seconds_count"))
        .filter(line -> line.contains("garbage-collector-controller"))
        .collect(Collectors.joining());
  }

  @Test
  void deletesManyObjectsQuickly() {
    ObjectValue owner = create("many-owner");
    for (int i = 0; i < 300; i++) {
      create("many-" + i, ownedBy(owner));
    }
    cluster.withoutWaiting(
        () -> {
          cluster.delete(CONFIG_MAPS, "many-owner", "propagationPolicy: Foreground");
          eventually("the owner is gone", () -> !exists("many-owner"));
          assertThat(
                  call(
                      () ->
                          cluster.client().fetchAll(CONFIG_MAPS, "default", "").stream()
                              .map(each -> AnyObject.of(each).name())
                              .filter(name -> name.startsWith("many-"))
                              .toList()))
              .isEmpty();
        });
  }

  @Test
  void releasesAnObjectThatIsDeletedWhileItsOwnerWaits() {
    ObjectValue owner = create("fin-owner");
    create("fin-child", ownedBy(owner));
    cluster.patch(CONFIG_MAPS, "fin-child", "", "metadata: {finalizers: [example.com/wait]}");
    cluster.delete(CONFIG_MAPS, "fin-owner", "propagationPolicy: Foreground");
    eventually("the dependent is being deleted", () -> isBeingDeleted("fin-child"));
    assertThat(cluster.get(CONFIG_MAPS, "fin-owner").texts("metadata", "finalizers"))
        .containsExactly("foregroundDeletion");
    cluster.patch(CONFIG_MAPS, "fin-child", "", "metadata: {ownerReferences: null}");
    eventually("the owner is gone", () -> !exists("fin-owner"));
    cluster.patch(CONFIG_MAPS, "fin-child", "", "metadata: {finalizers: null}");
  }

  @Test
  void acceptsAnOwnerKindInLowercaseOnly() {
    String reference = ownedBy(create("case-owner"));
    create("case-lower", reference.replace("ConfigMap", "configmap"));
    create("case-upper", reference.replace("ConfigMap", "CONFIGMAP"));
    assertThat(exists("case-lower")).isTrue();

    cluster.delete(CONFIG_MAPS, "case-owner", "");

    assertThat(exists("case-lower")).isFalse();
    assertThat(exists("case-upper")).isTrue();
  }

  private static void setFinalizers(String name, String finalizers) {
    cluster.patch(CONFIG_MAPS, name, "", "metadata: {finalizers: " + finalizers + "}");
  }

  private static void setOwners(String name, String... owners) {
    cluster.patch(CONFIG_MAPS, name, "", "metadata: " + metadata(name, owners));
  }

  @Test
  void deletesALateDependentOnlyWhenTheForegroundDeletionGoesOn() {
    ObjectValue owner = create("late-owner");
    create("late-first", ownedBy(owner));
    setFinalizers("late-first", "[example.com/wait]");
    cluster.delete(CONFIG_MAPS, "late-owner", "propagationPolicy: Foreground");

    create("late-blocking", ownedBy(owner));
    create("late-other", ownedBy(owner).replace("true", "false"));
    assertThat(List.of("late-blocking", "late-other")).allMatch(GarbageCollectorTest::exists);

    setFinalizers("late-first", "null");
    assertThat(List.of("late-owner", "late-blocking", "late-other"))
        .noneMatch(GarbageCollectorTest::exists);
  }

  @Test
  void deletesALateDependentAtOnceIfItSpellsTheKindDifferently() {
    ObjectValue owner = create("spelled-owner");
    create("spelled-first", ownedBy(owner));
    setFinalizers("spelled-first", "[example.com/wait]");
    cluster.delete(CONFIG_MAPS, "spelled-owner", "propagationPolicy: Foreground");

    create("spelled-late", ownedBy(owner).replace("ConfigMap", "configmap"));

    assertThat(exists("spelled-late")).isFalse();
    assertThat(exists("spelled-owner")).isTrue();
  }

  @Test
  void keepsADependentWhoseReferenceChangesToAWrongName() {
    ObjectValue owner = create("renamed-owner");
    create("renamed-child", ownedBy(owner));

    setOwners("renamed-child", ownedBy("wrong", AnyObject.of(owner).uid()));
    assertThat(exists("renamed-child")).isTrue();

    cluster.delete(CONFIG_MAPS, "renamed-owner", "");
    assertThat(exists("renamed-child")).isFalse();
  }

  @Test
  void deletesADependentWhenAnUnknownKindIsCorrected() {
    String absent = ownedBy("typo-owner", "typo");
    create("typo-child", absent.replace("ConfigMap", "ConfigMop"));
    assertThat(exists("typo-child")).isTrue();

    setOwners("typo-child", absent);
    assertThat(exists("typo-child")).isFalse();
  }

  @Test
  void breaksACycleWithoutChangingReferencesThatDoNotBlock() {
    ObjectValue object =
        TestCluster.parse(
            "metadata: {ownerReferences: [{uid: a, blockOwnerDeletion: true}, {uid: b}]}");

    assertThat(MetadataPatch.unblockingOwners(AnyObject.of(object)))
        .isEqualTo(
            Patch.merge(
                TestCluster.parse(
                    "metadata: {ownerReferences: [{uid: a, blockOwnerDeletion: false}, {uid: b}]}")));
  }

  @Test
  void warnsOfANamespacedOwnerOfAClusterScopedObjectThatIsBeingDeleted() {
    ObjectValue owner = create("ending-owner");
    cluster.create(CLUSTER_ROLES, "metadata: {name: ending, finalizers: [example.com/a]}");
    cluster.delete(CLUSTER_ROLES, "ending", "");

    cluster.patch(CLUSTER_ROLES, "ending", "", "metadata: " + metadata("ending", ownedBy(owner)));

    assertThat(cluster.list(EVENTS))
        .filteredOn(event -> event.hasTextAt("ending", "involvedObject", "name"))
        .map(event -> event.text("reason").orElseThrow())
        .containsExactly("OwnerRefInvalidNamespace");
  }

  @ParameterizedTest
  @CsvSource({"autoscaling/v2, false", "autoscaling/v1, false", "autoscaling/v2beta2, true"})
  void keepsADependentWhoseReferenceHasAVersionThatIsNotServed(String apiVersion, boolean isKept) {
    String owner =
        "{apiVersion: %s, kind: HorizontalPodAutoscaler, name: gone, uid: gone}"
            .formatted(apiVersion);

    create("version-child", owner);
    assertThat(exists("version-child")).isEqualTo(isKept);

    cluster.delete(CONFIG_MAPS, "version-child", "");
  }

  @Test
  void aForegroundDeletionWaitsUntilTheVersionOfAReferenceIsCorrected() {
    String reference = ownedBy(create("beta-owner"));
    create("beta-child", reference.replace("apiVersion: v1", "apiVersion: v1beta1"));

    cluster.delete(CONFIG_MAPS, "beta-owner", "propagationPolicy: Foreground");
    assertThat(List.of("beta-owner", "beta-child")).allMatch(GarbageCollectorTest::exists);

    setOwners("beta-child", reference);
    assertThat(List.of("beta-owner", "beta-child")).noneMatch(GarbageCollectorTest::exists);
  }
}
