package io.binnacle.kernel.write;

import io.binnacle.apimachinery.apply.FieldManager;
import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.RandomUuids;
import io.binnacle.apimachinery.rawextension.EmbeddedJson;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.apimachinery.schema.QuantityNotation;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.kernel.admission.AdmissionPatchContext;
import io.binnacle.kernel.catalog.ObjectUpdate;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.KnownGoodObject;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.kernel.strategy.KindTraits.StrategyOption;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.threads.ClientThreadLimit;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/// The steps of a write between decoding and the store. [ObjectWriter] calls them in the order of
/// kube-apiserver. Thread-safe.
public final class WriteSteps {
  private final AdmissionControl admission;
  private final Set<EngineOption> engineOptions;
  private final Clock clock;
  private final RandomGenerator random;

  public WriteSteps(
      AdmissionControl admission,
      Set<EngineOption> engineOptions,
      Clock clock,
      RandomGenerator random) {
    this.admission = admission;
    this.engineOptions = HashTables.setOf(engineOptions);
    this.clock = clock;
    this.random = random;
  }

  public Set<EngineOption> options() {
    return engineOptions;
  }

  boolean has(EngineOption option) {
    return engineOptions.contains(option);
  }

  /// Returns the current time, truncated to seconds like the timestamps of objects.
  public Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  /// @param old the stored object; empty when there is none
  WriteRequest writeRequest(
      RequestTarget target,
      WriteOptions options,
      SubmittedObject submitted,
      ObjectValue old,
      KnownGoodObject known) {
    NormalizationPasses passes =
        new NormalizationPasses(target.resource(), known, old, submitted.decoded());
    return new WriteRequest(target, options, submitted, old, now(), passes, EmbeddedJson.NONE);
  }

  /// Sets the defaults of the submitted object and normalizes it. Leaves an object of another type
  /// than the stored one, such as a Scale, as it is.
  ObjectValue withDefaults(WriteRequest write) {
    RequestTarget target = write.target();
    ObjectValue object = write.submitted().object();
    ObjectValue complete =
        target.view().isWholeObject() && !isUnchangedByApply(write)
            ? target.strategy().normalize(applyDefaults(write, object))
            : object;
    ObjectMemory.reserveFor(complete, write.old());
    LabelLimit.check(complete, write.old());
    return complete;
  }

  /// Whether server-side apply changed nothing but field managers of a custom resource. Such an
  /// object gets no defaults: it may lack some because it is stored in another version, and would
  /// then change with every apply.
  private static boolean isUnchangedByApply(WriteRequest write) {
    return write.submitted().hasNewManagedFields()
        && isCustomResource(write)
        && ManagedFields.withoutEntries(write.submitted().object())
            .equals(ManagedFields.withoutEntries(write.old()));
  }

  private static boolean isCustomResource(WriteRequest write) {
    return write.resource().goType().isEmpty();
  }

  /// Records in `managedFields` what the client's field manager changes. After server-side apply
  /// this is already done.
  ///
  /// @param shown the new object as the path shows it, such as its Scale
  ObjectValue withFieldManagers(WriteRequest write, ObjectValue shown) {
    if (write.submitted().hasNewManagedFields()) {
      return shown;
    }
    RequestTarget target = write.target();
    FieldManager manager =
        target.view().fieldManager(target.resource(), target.request().subresource());
    ObjectValue live =
        write.creates() ? manager.zero() : target.view().showWithFieldManagers(write.old());
    String name = write.options().effectiveFieldManager(target.request().headers());
    List<Value> afterFailure =
        has(EngineOption.KEEPS_MANAGERS_AFTER_FAILURE) ? ManagedFields.entries(live) : List.of();
    return manager
        .tryUpdate(live, shown, object -> asSent(write, object), name, write.now())
        .map(this::withKeysOfVersion)
        .orElseGet(() -> ManagedFields.withEntries(shown, new ListValue(afterFailure)));
  }

  private ObjectValue withKeysOfVersion(ObjectValue object) {
    return has(EngineOption.WRITES_PLAIN_FIELD_KEYS) ? PlainFieldKeys.in(object) : object;
  }

  /// Restores what normalizing has changed inside atomic lists, where upstream sees a difference.
  private static ObjectValue asSent(WriteRequest write, ObjectValue object) {
    SubmittedObject submitted = write.submitted();
    ObjectValue withTexts = write.embedded().forFieldManager(object, write.old());
    ObjectValue withEmptyFields = submitted.emptyFields().restoreInAtomicLists(withTexts);
    return write.creates() || write.resource().hasOneNotation()
        ? withEmptyFields
        : QuantityNotation.restoreInAtomicLists(
            withEmptyFields, submitted.original(), write.target().view().schema());
  }

  /// Performs a server-side apply: merges the applied configuration into the object as the path
  /// shows it.
  ///
  /// @param old the stored object; empty when there is none
  ObjectValue serverSideApply(
      RequestTarget target, WriteOptions options, ObjectValue old, ObjectValue configuration) {
    FieldManager manager =
        target.view().fieldManager(target.resource(), target.request().subresource());
    ObjectValue live = old.isEmpty() ? manager.zero() : target.view().showWithFieldManagers(old);
    ObjectValue applied =
        manager.apply(live, configuration, options.fieldManager(), options.force(), now());
    if (target.resource().goType().isEmpty()
        && !target.view().isWholeObject()
        && !ManagedFields.withoutEntries(applied).equals(ManagedFields.withoutEntries(live))) {
      // Upstream converts the changed Scale with the converter of the custom resource.
      throw ApiErrors.withoutReason(
          "failed to convert new object (%s/%s; autoscaling/v1, Kind=Scale) to proper version: request to convert CR to an invalid group/version: autoscaling/v1"
              .formatted(target.key().namespace(), target.key().name()));
    }
    return withKeysOfVersion(applied);
  }

  /// An object after mutating admission, with the write that continues from it.
  record Admitted(WriteRequest write, ObjectValue object) {}

  /// Lets the mutating admission plugins change the object. Sets the defaults of fields that they
  /// added, and removes duplicate owners.
  ///
  /// @param written the new object in the type of the path, such as Scale
  Admitted afterMutatingAdmission(WriteRequest write, ObjectValue written) {
    RequestTarget target = write.target();
    ObjectValue object =
        Metadata.inNamespace(Metadata.withoutSelfLink(written), target.key().namespace());
    if (!write.creates() && target.view().isWholeObject()) {
      Metadata.checkName(object, target.key().name());
    }
    AtomicReference<WriteRequest> patched = new AtomicReference<>(write);
    AdmissionPatchContext patches =
        new AdmissionPatchContext(
            write.now(),
            (result, emptyFields) -> patched.set(write.afterPatch(result, emptyFields)),
            () -> !target.view().isUnstructured() && setsManagerTime(write, written));
    ObjectValue mutated =
        runMutatingAdmission(
            write.admissionRequest(object, target.view()::showWithFieldManagers),
            object,
            target.request(),
            patches);
    RequestTrace.completed("mutating admission");
    ClientThreadLimit.awaitTurn();
    // A plugin must not move the object: it is stored where the request was authorized.
    ObjectValue admitted = Metadata.inNamespace(mutated, target.key().namespace());
    boolean hasDefaults =
        !target.view().isWholeObject() || (isCustomResource(write) && admitted.equals(object));
    WriteRequest next = Objects.requireNonNull(patched.get());
    ObjectValue complete =
        hasDefaults
            ? admitted
            : target.strategy().withoutLateDefaults(applyDefaults(next, admitted), admitted);
    return new Admitted(
        next, Metadata.withDistinctOwnersAfterAdmission(complete, target.warnings()));
  }

  /// Returns whether a write has set the time of its field manager. The time itself does not show
  /// that, because an earlier write can have been in the same second.
  ///
  /// @param written the object with its new field managers
  private boolean setsManagerTime(WriteRequest write, ObjectValue written) {
    if (ManagedFields.entries(written).isEmpty()) {
      return false;
    }
    if (!write.submitted().hasNewManagedFields()) {
      Instant later = write.now().plus(1, ChronoUnit.DAYS);
      return withFieldManagers(write.withTime(later), written)
          .objects("metadata", "managedFields")
          .stream()
          .anyMatch(entry -> entry.hasTextAt(later.toString(), "time"));
    }
    String subresource = write.target().request().subresource();
    return !write.isIdleApply()
        && written.objects("metadata", "managedFields").stream()
            .anyMatch(
                entry ->
                    entry.hasTextAt("Apply", "operation")
                        && entry.hasTextAt(write.options().fieldManager(), "manager")
                        && entry.text("subresource").orElse("").equals(subresource));
  }

  /// Returns the object as the mutating plugins change it. Restores its field managers if a plugin
  /// made them invalid.
  private ObjectValue runMutatingAdmission(
      AdmissionRequest request,
      ObjectValue object,
      OperationRequest origin,
      AdmissionPatchContext patches) {
    ObjectValue mutated = admission.mutate(request, origin, patches).orElse(object);
    if (Subtrees.isSame(mutated, object)) {
      return object;
    }
    ObjectMemory.reserveFor(mutated, object);
    if (ManagedFields.entries(mutated).equals(ManagedFields.entries(object))) {
      return mutated;
    }
    Optional<String> error = ManagedFields.decodingError(mutated);
    if (error.isEmpty()) {
      return mutated;
    }
    origin
        .warnings()
        .add(
            ".metadata.managedFields was in an invalid state after admission; this could be caused"
                + " by an outdated mutating admission controller; please fix your requests: "
                + error.get());
    return ManagedFields.withEntries(mutated, new ListValue(ManagedFields.entries(object)));
  }

  /// Gives a new object its uid, its time of creation and, if it has only a `generateName`, its
  /// name.
  ObjectValue withIdentity(WriteRequest write, ObjectValue admitted) {
    ObjectValue object =
        Metadata.withUid(admitted, RandomUuids.next(random), write.now().toString());
    return Metadata.usesGenerateName(object) ? Metadata.withGeneratedName(object, random) : object;
  }

  /// Prepares a new object by its strategy and allocates what it needs.
  ObjectValue prepareForCreate(WriteRequest write, ObjectValue newObject) {
    Strategy strategy = write.target().strategy();
    WriteContext context = write.context();
    ObjectValue object = write.resource().withoutDisabledFields(newObject, Optional.empty());
    object = strategy.prepareForCreate(object, context);
    return write.passes().normalize(strategy.allocate(object, Optional.empty(), context));
  }

  /// Prepares a changed object by its strategy and allocates what it needs.
  ///
  /// @param before the stored object, as [#storedForComparison] returns it
  ObjectValue prepareForUpdate(WriteRequest write, ObjectValue changed, ObjectValue before) {
    RequestTarget target = write.target();
    Strategy strategy = target.strategy();
    WriteContext context = write.context();
    ObjectValue object = Metadata.withGenerationOf(changed, write.old());
    boolean dropsLast = strategy.traits().has(StrategyOption.COUNTS_DISABLED_FIELDS);
    if (!dropsLast) {
      object = write.resource().withoutDisabledFields(object, Optional.of(write.old()));
    }
    if (strategy.traits().has(StrategyOption.EMPTY_DIFFERS_FROM_ABSENT)) {
      object = write.submitted().emptyFields().restoreIn(object);
    }
    UpdateStrategy updateStrategy = target.updateStrategy();
    object = updateStrategy.prepare(object, before, context);
    if (dropsLast) {
      object = write.resource().withoutDisabledFields(object, Optional.of(write.old()));
    }
    object = Metadata.withSystemFieldsOf(object, write.old());
    if (updateStrategy.usesMainStrategy()) {
      object = strategy.allocate(object, Optional.of(write.old()), context);
    }
    return write.passes().normalize(object);
  }

  /// Validates a new object, and warns of what is valid but questionable.
  void validateCreate(WriteRequest write, ObjectValue object) {
    RequestTarget target = write.target();
    WriteContext context = write.context();
    ObjectValue forMessages = write.submitted().emptyFields().restoreForMessages(object);
    ServedResource resource = write.resource();
    List<FieldError> strategyErrors = target.strategy().validate(object, context);
    throwIfAny(
        target,
        write
            .passes()
            .validate(
                valid -> resource.validateCreate(object, forMessages, valid, strategyErrors)));
    throwIfAny(target, resource.validateNameAfterOtherRules(object));
    target.warnings().addAll(target.strategy().warnings(object, context));
    target.warnings().addAll(resource.createWarnings(object));
  }

  /// Validates an object that another cluster has stored. It may have values that only an update
  /// can set, or that were valid when they were set, so it passes if an update could keep it.
  void validateRestored(WriteRequest write, ObjectValue object) {
    RequestTarget target = write.target();
    ServedResource resource = write.resource();
    WriteContext context = write.context();
    if (resource
        .validateCreate(object, object, target.strategy().validate(object, context))
        .isEmpty()) {
      return;
    }
    ObjectValue stored = object.withAt(Value.of("1"), "metadata", "resourceVersion");
    throwIfAny(
        target,
        resource
            .validateUpdate(
                ObjectUpdate.unchanged(stored),
                target.updateStrategy().validate(stored, stored, context))
            .stream()
            .distinct()
            .toList());
  }

  /// Validates a changed object, and warns of what is valid but questionable.
  ///
  /// @param before the stored object, as [#storedForComparison] returns it
  void validateUpdate(WriteRequest write, ObjectValue object, ObjectValue before) {
    RequestTarget target = write.target();
    WriteContext context = write.context();
    UpdateStrategy updateStrategy = target.updateStrategy();
    String subresource = target.request().subresource();
    ObjectValue forMessages = write.submitted().emptyFields().restoreForMessages(object);
    ObjectUpdate update =
        new ObjectUpdate(
            subresource, object, forMessages, before, write.old(), ObjectValue.empty());
    List<FieldError> strategyErrors = updateStrategy.validate(object, before, context);
    ServedResource resource = write.resource();
    List<FieldError> errors =
        write
            .passes()
            .validate(valid -> resource.validateUpdate(update.knowingValid(valid), strategyErrors));
    // Admission may have changed the name.
    throwIfAny(
        target.withName(Metadata.name(object)), write.embedded().withEscapes(errors, object));
    if (updateStrategy.usesMainStrategy()) {
      target.warnings().addAll(target.strategy().warnings(object, context));
    }
    target.warnings().addAll(resource.updateWarnings(update));
  }

  /// Runs the validating admission plugins.
  void runValidatingAdmission(WriteRequest write, ObjectValue object) {
    RequestTarget target = write.target();
    RequestTrace.completed("preparation and validation");
    admission.validate(forValidatingAdmission(write, object), target.request());
    RequestTrace.completed("validating admission");
  }

  void runAdmissionOfRestored(WriteRequest write, ObjectValue object) {
    admission.validateRestored(forValidatingAdmission(write, object), write.target().request());
  }

  private static AdmissionRequest forValidatingAdmission(WriteRequest write, ObjectValue object) {
    RequestTarget target = write.target();
    ObjectView view = target.view();
    OmittedEmptyFields emptyFields =
        write.creates() ? write.submitted().emptyFields() : OmittedEmptyFields.none();
    ObjectValue seen = target.strategy().forValidatingAdmission(object, emptyFields);
    return write.admissionRequest(view.show(seen), view::showForValidation);
  }

  /// Returns the object as upstream would read it from its store, whose encoding does not keep
  /// every empty value. Defaults are set again on reading, even of fields that a client had left
  /// empty in order to have none. A custom resource is stored without them: its storage conversion
  /// sets those that the CRD has at the time of reading.
  ObjectValue afterStorageRoundTrip(WriteRequest write, ObjectValue object) {
    ObjectValue stored = write.passes().afterStorage(object);
    // Even where its result is not stored, this pass finds out whether the object is complete.
    ObjectValue complete = write.passes().withDefaults(stored);
    boolean staysAsItIs = isCustomResource(write) || complete.equals(stored);
    return staysAsItIs ? stored : write.passes().normalize(complete);
  }

  /// Returns the stored object for comparison with a changed one: equal values, such as quantities,
  /// are spelled as in the changed one. Covers only the fields that the path may change.
  ObjectValue storedForComparison(WriteRequest write, ObjectValue changed) {
    RequestTarget target = write.target();
    ObjectValue old = write.embedded().forComparison(write.old(), changed);
    if (target.resource().hasOneNotation()) {
      return old;
    }
    ObjectValue changeable;
    if (target.request().subresource().equals("status")) {
      changeable =
          changed
              .get("status")
              .map(status -> ObjectValue.of("status", status))
              .orElse(ObjectValue.empty());
    } else if (target.strategy().traits().status() == StatusRule.FREE) {
      changeable = changed;
    } else {
      changeable = changed.without("status");
    }
    return target.resource().alignNotation(old, changeable);
  }

  /// Returns a new object that is not stored, such as a review, as mutating admission changes it.
  public ObjectValue mutateUnstored(RequestTarget target, CreateRequest create) {
    ObjectValue object =
        Metadata.withDistinctOwners(create.objectInNamespace(target), target.warnings());
    object =
        target.view().normalize(target.resource().withDefaults(target.view().schema(), object));
    object =
        withFieldManagers(
            writeRequest(
                target,
                create.options(),
                create.submitted(),
                ObjectValue.empty(),
                KnownGoodObject.NONE),
            object);
    AdmissionRequest request = creationOfUnstored(target, create.options(), object);
    boolean hasManagers = !ManagedFields.entries(object).isEmpty();
    AdmissionPatchContext patches =
        new AdmissionPatchContext(now(), (_, _) -> {}, () -> hasManagers);
    return Metadata.withDistinctOwnersAfterAdmission(
        runMutatingAdmission(request, object, target.request(), patches), target.warnings());
  }

  /// Runs the validating admission plugins for a new object that is not stored.
  public void validateUnstored(RequestTarget target, WriteOptions options, ObjectValue object) {
    admission.validate(creationOfUnstored(target, options, object), target.request());
  }

  private static AdmissionRequest creationOfUnstored(
      RequestTarget target, WriteOptions options, ObjectValue object) {
    RequestTarget named =
        target.key().name().isEmpty() ? target.withName(Metadata.name(object)) : target;
    return named.admissionRequest(
        Operation.CREATE,
        Optional.of(object),
        Optional.empty(),
        options.toValue(),
        options.dryRun());
  }

  /// Runs mutating and validating admission for a deletion.
  void admitDeletion(RequestTarget target, DeleteOptions options, Optional<ObjectValue> old) {
    // Like upstream, admission gets no name for the objects of a collection.
    AdmissionRequest request =
        target
            .withName(target.request().name())
            .admissionRequest(
                Operation.DELETE, Optional.empty(), old, options.toValue(), options.dryRun());
    admission.mutate(request, target.request(), AdmissionPatchContext.NONE);
    admission.validate(request, target.request());
  }

  private static ObjectValue applyDefaults(WriteRequest write, ObjectValue submitted) {
    ObjectValue object =
        write.target().strategy().withTimeDefaults(submitted, write.context().now());
    NormalizationPasses passes = write.passes();
    OmittedEmptyFields emptyFields = write.submitted().emptyFields();
    if (emptyFields.isEmpty()) {
      return passes.withDefaults(object);
    }
    ObjectValue withEmptyFields = emptyFields.restoreIn(object);
    ObjectValue normalized = passes.normalize(passes.withDefaults(withEmptyFields));
    // An empty list of managedFields resets them, which happens in a later step.
    return ManagedFields.keepReset(object, normalized);
  }

  private static void throwIfAny(RequestTarget target, List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(target.resource().validatedKind(), target.key().name(), errors);
    }
  }
}
