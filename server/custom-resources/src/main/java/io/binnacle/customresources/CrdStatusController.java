package io.binnacle.customresources;

import io.binnacle.apis.apiextensions.CrdAssessment;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.x509.CaBundleCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets the accepted names and the conditions of CustomResourceDefinitions, as upstream's naming,
/// establishing, non-structural schema and API approval controllers do.
public final class CrdStatusController implements ServerController {
  static final String ESTABLISHED = "Established";
  private static final String NON_STRUCTURAL_SCHEMA = "NonStructuralSchema";
  private static final String API_APPROVAL = "KubernetesAPIApprovalPolicyConformant";

  private static final Logger LOG = LoggerFactory.getLogger(CrdStatusController.class);

  /// The time between the assessments of two established CRDs.
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final LiveCatalog catalog;
  private final ObjectStore store;
  private final CrdStatusWriter writer;
  private final ServedCrds served;
  private final BooleanSupplier isLeader;
  private final ServerTime time;
  private final ResourceDefinition crdResource;

  /// The stored CRDs that this controller has read, by name.
  private final NavigableMap<GroupResource, KnownCrd> knownCrds = new TreeMap<>();

  /// The names of the CRDs that have changed or are not settled.
  private final Set<String> pending = ConcurrentHashMap.newKeySet();

  /// Whether `pending` has been kept since all CRDs were last read.
  private boolean isPendingComplete;

  /// The CRDs that were served although the write that established them failed, by name and with
  /// that status. Clients may have used them, so they keep their names after a change.
  private final Map<String, ObjectValue> servedAhead = new HashMap<>();

  /// Whether a CRD has changed since the current reconciliation began.
  private volatile boolean isRoundOutdated;

  /// A stored CRD that this controller has read.
  ///
  /// @param revision the newest revision of the CRD
  /// @param withoutSchemas the CRD without its schemas
  /// @param assessment the last assessment of its schemas; empty if there was none
  /// @param settled whether the status needs no update at this revision
  private record KnownCrd(
      long revision,
      ObjectValue withoutSchemas,
      Optional<SchemaAssessment> assessment,
      boolean settled) {
    /// Returns this CRD with the status of a changed one.
    ObjectValue withStatusOf(ObjectValue changed) {
      return withoutSchemas.with("status", changed.object("status").orElse(ObjectValue.empty()));
    }

    boolean isEstablished() {
      return CrdStatusController.isEstablished(withoutSchemas);
    }
  }

  /// A CRD whose status may need an update.
  private record Unsettled(ObjectVersion version, KnownCrd known) {}

  /// The result of checking the schemas of a CRD.
  ///
  /// @param uid the uid of the CRD that was assessed
  /// @param generation its generation
  /// @param nonStructural the condition `NonStructuralSchema`; empty if all schemas are structural
  private record SchemaAssessment(String uid, long generation, Optional<Condition> nonStructural) {}

  /// @param served the CRDs that this server serves: only these become established
  /// @param isLeader whether this server is the leader, which does the work
  public CrdStatusController(
      LiveCatalog catalog,
      ObjectStore store,
      LoopbackClient client,
      ServedCrds served,
      BooleanSupplier isLeader,
      ServerTime time) {
    this.catalog = catalog;
    this.store = store;
    this.writer = new CrdStatusWriter(client);
    this.served = served;
    this.isLeader = isLeader;
    this.time = time;
    this.crdResource = catalog.get().find(ServedCrds.CRDS).orElseThrow();
  }

  @Override
  public void subscribe(ReconcileQueue queue) {
    // A CRD may become established only once this server serves it.
    served.onChange(
        changed -> {
          pending.addAll(changed);
          isRoundOutdated = true;
          queue.add(ALL);
        });
  }

  /// Updates the CRDs whose status is outdated. Those that are not established come first.
  @Override
  public Outcome reconcile(ObjectKey key) throws InterruptedException {
    if (!isLeader.getAsBoolean()) {
      isPendingComplete = false;
      pending.clear();
      return Outcome.DONE;
    }
    isRoundOutdated = false;
    for (Unsettled crd : findUnsettled()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!crd.known().isEstablished()) {
        catalog.establish(() -> updateStatus(crd.version(), crd.known()));
        continue;
      }
      updateStatus(crd.version(), crd.known());
      // After a start, all established CRDs are assessed again, slowly: neither new ones nor
      // the server wait for that.
      time.pause(PAUSE);
      if (isRoundOutdated) {
        break;
      }
    }
    return Outcome.DONE;
  }

  /// Reads the CRDs that have changed.
  ///
  /// @return the CRDs that may need an update
  private List<Unsettled> findUnsettled() {
    if (!isPendingComplete) {
      storedCrds().in(ObjectStore.ALL_NAMESPACES).forEach(crd -> pending.add(crd.key().name()));
      knownCrds.values().forEach(crd -> pending.add(Metadata.name(crd.withoutSchemas())));
      isPendingComplete = true;
    }
    List<String> names = pending.stream().sorted().toList();
    // Before the snapshot, so that a later change adds its name again.
    names.forEach(pending::remove);
    List<Unsettled> unsettled = new ArrayList<>();
    try {
      ResourceSnapshot stored = storedCrds();
      for (String name : names) {
        read(name, stored).filter(crd -> !crd.known().settled()).ifPresent(unsettled::add);
      }
    } catch (RuntimeException unavailable) {
      pending.addAll(names);
      throw unavailable;
    }
    unsettled.forEach(crd -> pending.add(crd.version().key().name()));
    unsettled.sort(Comparator.comparing(crd -> crd.known().isEstablished()));
    return unsettled;
  }

  private ResourceSnapshot storedCrds() {
    return store.snapshot(crdResource, new ListVersion.Any(), Deadline.usual());
  }

  /// Updates what is known of a CRD, and returns it unless it was deleted.
  private Optional<Unsettled> read(String name, ResourceSnapshot stored) {
    GroupResource resource = GroupResource.parse(name);
    ObjectVersion version = stored.get(new ObjectKey("", name)).orElse(null);
    if (version == null) {
      knownCrds.remove(resource);
      servedAhead.remove(name);
      return Optional.empty();
    }
    KnownCrd current = knownCrds.get(resource);
    if (current == null || current.revision() < version.revision()) {
      ObjectValue withoutSchemas =
          served
              .withoutSchemas(name, version.revision())
              .orElseGet(() -> CachedCrd.readWithoutSchemas(version));
      Optional<SchemaAssessment> assessment =
          current == null ? Optional.empty() : current.assessment();
      current = new KnownCrd(version.revision(), withoutSchemas, assessment, /* settled= */ false);
      knownCrds.put(resource, current);
    }
    return Optional.of(new Unsettled(version, current));
  }

  private static boolean isEstablished(ObjectValue crd) {
    return Conditions.isTrue(AnyObject.of(crd), AcceptedNames.CONDITION)
        && Conditions.isTrue(AnyObject.of(crd), ESTABLISHED);
  }

  private void updateStatus(ObjectVersion version, KnownCrd before) {
    if (before.revision() > version.revision()) {
      // This controller has written a newer one, which the cache will have soon.
      return;
    }
    ObjectValue crd = version.value();
    SchemaAssessment assessment = assess(version, crd, before.assessment());
    Optional<ObjectValue> resumed = withServedStatus(crd);
    ObjectValue updated = withStatus(version, resumed.orElse(crd), assessment).json();
    if (resumed.isPresent() && !isServed(version, updated)) {
      return;
    }
    OptionalLong written = updated.equals(crd) ? OptionalLong.empty() : update(updated);
    boolean isCurrent = written.isPresent() || updated.equals(crd);
    if (!isCurrent && Conditions.isTrue(AnyObject.of(updated), ESTABLISHED)) {
      servedAhead.put(version.key().name(), before.withStatusOf(updated));
    } else {
      servedAhead.remove(version.key().name());
    }
    // Remembered at once, so that the next CRDs do not get the same names.
    KnownCrd now =
        new KnownCrd(
            written.orElse(before.revision()),
            isCurrent ? before.withStatusOf(updated) : before.withoutSchemas(),
            Optional.of(assessment),
            isCurrent && isEstablished(updated));
    knownCrds.put(GroupResource.parse(version.key().name()), now);
  }

  /// Updates the status of a CRD.
  ///
  /// @return the revision of the update; empty if the CRD was changed or deleted meanwhile, which
  ///   starts another round, or if the update failed
  private OptionalLong update(ObjectValue updated) {
    try {
      return writer.update(updated);
    } catch (ApiFailure refused) {
      // Other CRDs must get their conditions nevertheless.
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("definition", updated.text("metadata", "name").orElse(""))
          .addKeyValue("cause", refused.getMessage())
          .log("cannot set the conditions of a CustomResourceDefinition");
      return OptionalLong.empty();
    }
  }

  /// Returns a CRD with the names and conditions under which it was served before a client's change
  /// overtook its first status; empty if that did not happen.
  private Optional<ObjectValue> withServedStatus(ObjectValue crd) {
    if (Conditions.isTrue(AnyObject.of(crd), ESTABLISHED) || Metadata.isBeingDeleted(crd)) {
      return Optional.empty();
    }
    String uid = Metadata.uid(crd);
    return crd.text("metadata", "name")
        .map(servedAhead::get)
        .filter(earlier -> Metadata.uid(earlier).equals(uid))
        .flatMap(earlier -> earlier.object("status"))
        .map(status -> withOwnStatus(crd, status));
  }

  /// Restores the names and this controller's conditions. Other conditions may be a client's, and
  /// newer than the given status.
  private static ObjectValue withOwnStatus(ObjectValue crd, ObjectValue status) {
    List<Value> conditions = new ArrayList<>(crd.items("status", "conditions"));
    conditions.removeIf(CrdStatusController::isAboutNames);
    status.items("conditions").stream()
        .filter(CrdStatusController::isAboutNames)
        .forEach(conditions::add);
    return crd.withAt(status.get("acceptedNames").orElseThrow(), "status", "acceptedNames")
        .withAt(new ListValue(conditions), "status", "conditions");
  }

  private static boolean isAboutNames(Value condition) {
    return condition instanceof ObjectValue object
        && Set.of(AcceptedNames.CONDITION, ESTABLISHED).contains(object.text("type").orElse(""));
  }

  private AnyObject withStatus(
      ObjectVersion version, ObjectValue crd, SchemaAssessment assessment) {
    Instant now = time.clock().instant();
    AnyObject checked = withSchemaConditions(AnyObject.of(crd), assessment, now);
    boolean sameNames = crd.object("spec", "names").equals(crd.object("status", "acceptedNames"));
    AnyObject result = sameNames ? checked : withNames(checked, now);
    return Conditions.isTrue(result, AcceptedNames.CONDITION)
            && !Conditions.isTrue(result, ESTABLISHED)
        ? establishedCondition(version, result.json())
            .map(condition -> Conditions.with(result, condition, now))
            .orElse(result)
        : result;
  }

  /// Serves a CRD whose names have just been accepted, and returns its condition `Established`;
  /// empty if this server cannot serve it yet.
  ///
  /// @param version the stored CRD
  /// @param crd the same with the accepted names
  private Optional<Condition> establishedCondition(ObjectVersion version, ObjectValue crd) {
    Optional<String> bundle = crd.text("spec", "conversion", "webhook", "clientConfig", "caBundle");
    if (bundle.flatMap(CaBundleCheck::error).isPresent()) {
      return Optional.of(
          Conditions.of(
              ESTABLISHED,
              Conditions.FALSE,
              "InvalidCABundle",
              "The conversion webhook CABundle is invalid"));
    }
    return isServed(version, crd)
        ? Optional.of(
            Conditions.of(
                ESTABLISHED,
                Conditions.TRUE,
                "InitialNamesAccepted",
                "the initial names have been accepted"))
        : Optional.empty();
  }

  private boolean isServed(ObjectVersion version, ObjectValue crd) {
    if (!served.serves(crd)) {
      try {
        served.serveAhead(version, crd.object("status").orElseThrow());
      } catch (StorageException failed) {
        // The next round tries again, when the watch has brought the accepted names.
        return false;
      }
    }
    return served.serves(crd);
  }

  /// Returns the CRD with its accepted names, the condition `NamesAccepted`, and `Established` as
  /// false until it is established.
  private AnyObject withNames(AnyObject crd, Instant now) {
    ObjectValue json = crd.json();
    AcceptedNames accepted = AcceptedNames.of(json, crdsOf(json.text("spec", "group").orElse("")));
    if (json.object("status", "acceptedNames").equals(Optional.of(accepted.names()))
        && Conditions.has(crd, accepted.condition())) {
      return crd;
    }
    AnyObject renamed = AnyObject.of(json.withAt(accepted.names(), "status", "acceptedNames"));
    AnyObject named = Conditions.with(renamed, accepted.condition(), now);
    if (Conditions.isTrue(crd, ESTABLISHED)) {
      return named;
    }
    boolean allAccepted = accepted.condition().status().equals(Conditions.TRUE);
    if (!allAccepted && Conditions.find(crd, ESTABLISHED).isPresent()) {
      return named;
    }
    return Conditions.with(
        named,
        Conditions.of(
            ESTABLISHED,
            Conditions.FALSE,
            allAccepted ? "Installing" : "NotAccepted",
            allAccepted ? "the initial names have been accepted" : "not all names are accepted"),
        now);
  }

  private static AnyObject withSchemaConditions(
      AnyObject crd, SchemaAssessment assessment, Instant now) {
    AnyObject approved =
        approvalCondition(crd).map(condition -> withUnlessSet(crd, condition, now)).orElse(crd);
    return assessment
        .nonStructural()
        .map(condition -> withUnlessSet(approved, condition, now))
        .orElseGet(() -> Conditions.without(approved, NON_STRUCTURAL_SCHEMA));
  }

  private static AnyObject withUnlessSet(AnyObject crd, Condition condition, Instant now) {
    return Conditions.has(crd, condition) ? crd : Conditions.with(crd, condition, now);
  }

  private List<ObjectValue> crdsOf(String group) {
    return knownCrds
        .subMap(GroupResource.startOf(group), GroupResource.endOf(group))
        .values()
        .stream()
        .map(KnownCrd::withoutSchemas)
        .toList();
  }

  private static Optional<Condition> approvalCondition(AnyObject crd) {
    return CrdAssessment.apiApproval(crd.json())
        .map(found -> Conditions.of(API_APPROVAL, found.holds(), found.reason(), found.message()));
  }

  /// Assesses the schemas of a CRD, unless that was done for its generation.
  private static SchemaAssessment assess(
      ObjectVersion version, ObjectValue crd, Optional<SchemaAssessment> before) {
    String uid = Metadata.uid(crd);
    long generation = crd.integer("metadata", "generation").orElse(0L);
    return before
        .filter(last -> last.uid().equals(uid) && last.generation() == generation)
        .orElseGet(
            () ->
                version
                    .parsedCache()
                    .derive(
                        SchemaAssessment.class,
                        () -> new SchemaAssessment(uid, generation, nonStructuralCondition(crd))));
  }

  private static Optional<Condition> nonStructuralCondition(ObjectValue crd) {
    return CrdAssessment.nonStructural(crd)
        .map(
            found ->
                Conditions.of(
                    NON_STRUCTURAL_SCHEMA,
                    found.holds() ? Conditions.TRUE : Conditions.UNKNOWN,
                    found.reason(),
                    found.message()));
  }
}
