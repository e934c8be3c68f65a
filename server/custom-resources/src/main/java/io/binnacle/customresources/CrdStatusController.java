package io.binnacle.customresources;

import io.binnacle.apis.apiextensions.CrdAssessment;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.customresources.CrdConditions.Condition;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.CaBundleCheck;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets the accepted names and the conditions of CustomResourceDefinitions, as upstream's naming,
/// establishing, non-structural schema and API approval controllers do.
public final class CrdStatusController implements ServerController {
  private static final Logger LOG = LoggerFactory.getLogger(CrdStatusController.class);

  /// The time between the assessments of two established definitions.
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final LiveCatalog catalog;
  private final ObjectStore store;
  private final CrdStatusWriter writer;
  private final ServedCrds served;
  private final BooleanSupplier isLeader;
  private final ServerTime time;
  private final ResourceDefinition definitions;

  /// The stored definitions that this controller has read, by name.
  private final Map<String, KnownDefinition> knownDefinitions = new HashMap<>();

  /// The definitions that were served although the write that established them failed, by name and
  /// with that status. Clients may have used them, so they keep their names after a change.
  private final Map<String, ObjectValue> servedAhead = new HashMap<>();

  /// Whether a definition has changed since the current reconciliation began.
  private volatile boolean isRoundOutdated;

  /// A stored definition that this controller has read.
  ///
  /// @param revision the newest revision of the definition
  /// @param withoutSchemas the definition without its schemas
  /// @param assessment the last assessment of its schemas; empty if there was none
  /// @param settled whether the status needs no update at this revision
  private record KnownDefinition(
      long revision,
      ObjectValue withoutSchemas,
      Optional<SchemaAssessment> assessment,
      boolean settled) {
    /// Returns this definition with the status of a changed one.
    ObjectValue withStatusOf(ObjectValue changed) {
      return withoutSchemas.with("status", changed.object("status").orElse(ObjectValue.empty()));
    }

    boolean isEstablished() {
      return CrdStatusController.isEstablished(withoutSchemas);
    }
  }

  /// A definition whose status may need an update.
  private record Unsettled(ObjectVersion version, KnownDefinition known) {}

  /// The result of checking the schemas of a definition.
  ///
  /// @param uid the uid of the definition that was assessed
  /// @param generation its generation
  /// @param nonStructural the condition `NonStructuralSchema`; empty if all schemas are structural
  private record SchemaAssessment(String uid, long generation, Optional<Condition> nonStructural) {}

  /// @param served the definitions that this server serves: only these become established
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
    this.definitions = catalog.get().find(ServedCrds.DEFINITIONS).orElseThrow();
  }

  @Override
  public void subscribe(ReconcileQueue queue) {
    // A definition may become established only once this server serves it.
    served.onChange(
        () -> {
          isRoundOutdated = true;
          queue.add(ALL);
        });
  }

  /// Updates the definitions whose status is outdated. Those that are not established come first.
  @Override
  public Outcome reconcile(ObjectKey key) throws InterruptedException {
    if (!isLeader.getAsBoolean()) {
      return Outcome.DONE;
    }
    isRoundOutdated = false;
    for (Unsettled definition : findUnsettled()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!definition.known().isEstablished()) {
        catalog.establish(() -> updateStatus(definition.version(), definition.known()));
        continue;
      }
      updateStatus(definition.version(), definition.known());
      // After a start, all established definitions are assessed again, slowly: neither new ones nor
      // the server wait for that.
      time.pause(PAUSE);
      if (isRoundOutdated) {
        break;
      }
    }
    return Outcome.DONE;
  }

  /// Reads the definitions that have changed.
  ///
  /// @return the definitions that may need an update
  private List<Unsettled> findUnsettled() {
    List<Unsettled> unsettled = new ArrayList<>();
    Set<String> existing = new HashSet<>();
    for (ObjectVersion version :
        store
            .snapshot(definitions, new ListVersion.Any(), Deadline.usual())
            .in(ObjectStore.ALL_NAMESPACES)) {
      String name = version.key().name();
      existing.add(name);
      KnownDefinition current = knownDefinitions.get(name);
      if (current == null || current.revision() < version.revision()) {
        ObjectValue withoutSchemas =
            served
                .withoutSchemas(name, version.revision())
                .orElseGet(() -> CachedCrd.readWithoutSchemas(version));
        Optional<SchemaAssessment> assessment =
            current == null ? Optional.empty() : current.assessment();
        current =
            new KnownDefinition(
                version.revision(), withoutSchemas, assessment, /* settled= */ false);
        knownDefinitions.put(name, current);
      }
      if (!current.settled()) {
        unsettled.add(new Unsettled(version, current));
      }
    }
    knownDefinitions.keySet().retainAll(existing);
    servedAhead.keySet().retainAll(existing);
    unsettled.sort(Comparator.comparing(definition -> definition.known().isEstablished()));
    return unsettled;
  }

  private static boolean isEstablished(ObjectValue definition) {
    return CrdConditions.isTrue(definition, CrdConditions.NAMES_ACCEPTED)
        && CrdConditions.isTrue(definition, CrdConditions.ESTABLISHED);
  }

  private void updateStatus(ObjectVersion version, KnownDefinition before) {
    if (before.revision() > version.revision()) {
      // This controller has written a newer one, which the cache will have soon.
      return;
    }
    ObjectValue definition = version.value();
    SchemaAssessment assessment = assess(definition, before.assessment());
    Optional<ObjectValue> resumed = withServedStatus(definition);
    ObjectValue updated = withStatus(version, resumed.orElse(definition), assessment);
    if (resumed.isPresent() && !isServed(version, updated)) {
      return;
    }
    OptionalLong written = updated.equals(definition) ? OptionalLong.empty() : update(updated);
    boolean isCurrent = written.isPresent() || updated.equals(definition);
    if (!isCurrent && CrdConditions.isTrue(updated, CrdConditions.ESTABLISHED)) {
      servedAhead.put(version.key().name(), before.withStatusOf(updated));
    } else {
      servedAhead.remove(version.key().name());
    }
    // Remembered at once, so that the next definitions do not get the same names.
    KnownDefinition now =
        new KnownDefinition(
            written.orElse(before.revision()),
            isCurrent ? before.withStatusOf(updated) : before.withoutSchemas(),
            Optional.of(assessment),
            isCurrent && isEstablished(updated));
    knownDefinitions.put(version.key().name(), now);
  }

  /// Updates the status of a definition.
  ///
  /// @return the revision of the update; empty if the definition was changed or deleted meanwhile,
  ///   which starts another round, or if the update failed
  private OptionalLong update(ObjectValue updated) {
    try {
      return writer.update(updated);
    } catch (ApiFailure refused) {
      // Other definitions must get their conditions nevertheless.
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("definition", updated.text("metadata", "name").orElse(""))
          .addKeyValue("cause", refused.getMessage())
          .log("cannot set the conditions of a CustomResourceDefinition");
      return OptionalLong.empty();
    }
  }

  /// Returns a definition with the names and conditions under which it was served before a client's
  /// change overtook its first status; empty if that did not happen.
  private Optional<ObjectValue> withServedStatus(ObjectValue definition) {
    if (CrdConditions.isTrue(definition, CrdConditions.ESTABLISHED)
        || definition.text("metadata", "deletionTimestamp").isPresent()) {
      return Optional.empty();
    }
    String uid = CrdStatusWriter.uid(definition);
    return definition
        .text("metadata", "name")
        .map(servedAhead::get)
        .filter(earlier -> CrdStatusWriter.uid(earlier).equals(uid))
        .flatMap(earlier -> earlier.object("status"))
        .map(
            status ->
                definition
                    .withAt(status.get("acceptedNames").orElseThrow(), "status", "acceptedNames")
                    .withAt(status.get("conditions").orElseThrow(), "status", "conditions"));
  }

  private ObjectValue withStatus(
      ObjectVersion version, ObjectValue definition, SchemaAssessment assessment) {
    Instant now = time.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    ObjectValue checked = withSchemaConditions(definition, assessment, now);
    boolean sameNames =
        definition.object("spec", "names").equals(definition.object("status", "acceptedNames"));
    ObjectValue result = sameNames ? checked : withNames(checked, now);
    return CrdConditions.isTrue(result, CrdConditions.NAMES_ACCEPTED)
            && !CrdConditions.isTrue(result, CrdConditions.ESTABLISHED)
        ? establishedCondition(version, result)
            .map(condition -> CrdConditions.with(result, condition, now))
            .orElse(result)
        : result;
  }

  /// Serves a definition whose names have just been accepted, and returns its condition
  /// `Established`; empty if this server cannot serve it yet.
  ///
  /// @param version the stored definition
  /// @param definition the same with the accepted names
  private Optional<Condition> establishedCondition(ObjectVersion version, ObjectValue definition) {
    Optional<String> bundle =
        definition.text("spec", "conversion", "webhook", "clientConfig", "caBundle");
    if (bundle.flatMap(CaBundleCheck::error).isPresent()) {
      return Optional.of(
          new Condition(
              CrdConditions.ESTABLISHED,
              CrdConditions.FALSE,
              "InvalidCABundle",
              "The conversion webhook CABundle is invalid"));
    }
    return isServed(version, definition)
        ? Optional.of(
            new Condition(
                CrdConditions.ESTABLISHED,
                CrdConditions.TRUE,
                "InitialNamesAccepted",
                "the initial names have been accepted"))
        : Optional.empty();
  }

  private boolean isServed(ObjectVersion version, ObjectValue definition) {
    if (!served.serves(definition)) {
      try {
        served.serveAhead(version, definition.object("status").orElseThrow());
      } catch (StorageException failed) {
        // The next round tries again, when the watch has brought the accepted names.
        return false;
      }
    }
    return served.serves(definition);
  }

  /// Returns the definition with its accepted names, the condition `NamesAccepted`, and
  /// `Established` as false until it is established.
  private ObjectValue withNames(ObjectValue definition, Instant now) {
    AcceptedNames accepted =
        AcceptedNames.of(definition, definitionsOf(definition.text("spec", "group").orElse("")));
    if (definition.object("status", "acceptedNames").equals(Optional.of(accepted.names()))
        && accepted.condition().isSetOn(definition)) {
      return definition;
    }
    ObjectValue named =
        CrdConditions.with(
            definition.withAt(accepted.names(), "status", "acceptedNames"),
            accepted.condition(),
            now);
    if (CrdConditions.isTrue(definition, CrdConditions.ESTABLISHED)) {
      return named;
    }
    boolean allAccepted = accepted.condition().status().equals(CrdConditions.TRUE);
    if (!allAccepted && CrdConditions.has(definition, CrdConditions.ESTABLISHED)) {
      return named;
    }
    return CrdConditions.with(
        named,
        new Condition(
            CrdConditions.ESTABLISHED,
            CrdConditions.FALSE,
            allAccepted ? "Installing" : "NotAccepted",
            allAccepted ? "the initial names have been accepted" : "not all names are accepted"),
        now);
  }

  private static ObjectValue withSchemaConditions(
      ObjectValue definition, SchemaAssessment assessment, Instant now) {
    ObjectValue result = definition;
    for (Condition approval : approvalConditions(definition)) {
      if (!approval.isSetOn(result)) {
        result = CrdConditions.with(result, approval, now);
      }
    }
    Optional<Condition> nonStructural = assessment.nonStructural();
    if (nonStructural.isPresent()) {
      return nonStructural.get().isSetOn(result)
          ? result
          : CrdConditions.with(result, nonStructural.get(), now);
    }
    return CrdConditions.without(result, CrdConditions.NON_STRUCTURAL_SCHEMA);
  }

  /// Returns the known definitions of a group. Their names end with the name of the group.
  private List<ObjectValue> definitionsOf(String group) {
    String end = "." + group;
    List<ObjectValue> found = new ArrayList<>();
    knownDefinitions.forEach(
        (name, definition) -> {
          if (name.endsWith(end)) {
            found.add(definition.withoutSchemas());
          }
        });
    return found;
  }

  private static List<Condition> approvalConditions(ObjectValue definition) {
    return CrdAssessment.apiApproval(definition).stream()
        .map(
            found ->
                new Condition(
                    CrdConditions.API_APPROVAL,
                    found.holds() ? CrdConditions.TRUE : CrdConditions.FALSE,
                    found.reason(),
                    found.message()))
        .toList();
  }

  /// Assesses the schemas of a definition, unless that was done for its generation.
  private static SchemaAssessment assess(
      ObjectValue definition, Optional<SchemaAssessment> before) {
    String uid = CrdStatusWriter.uid(definition);
    long generation = definition.integer("metadata", "generation").orElse(0L);
    return before
        .filter(last -> last.uid().equals(uid) && last.generation() == generation)
        .orElseGet(() -> new SchemaAssessment(uid, generation, nonStructuralCondition(definition)));
  }

  private static Optional<Condition> nonStructuralCondition(ObjectValue definition) {
    return CrdAssessment.nonStructural(definition)
        .map(
            found ->
                new Condition(
                    CrdConditions.NON_STRUCTURAL_SCHEMA,
                    found.holds() ? CrdConditions.TRUE : CrdConditions.UNKNOWN,
                    found.reason(),
                    found.message()));
  }
}
