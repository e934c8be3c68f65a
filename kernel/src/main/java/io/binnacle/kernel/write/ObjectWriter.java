package io.binnacle.kernel.write;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.LargeStackThread;
import io.binnacle.apimachinery.codec.NestingDepth;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.exchange.Restoration;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.PreconditionErrors;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.WriteResult;
import io.binnacle.kernel.registry.KnownGoodObject;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceVersionParser;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.strategy.KindTraits.StrategyOption;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.threads.ClientThreadLimit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Creates and updates objects of any kind. [#create] and [Attempts#attempt] do the steps of a
/// write in kube-apiserver's order. Thread-safe.
public final class ObjectWriter {
  /// Upstream's `maxNameGenerationCreateAttempts`.
  private static final int NAME_TRIES = 8;

  private final ObjectStore store;
  private final WriteSteps steps;
  private final KnownGoodObjects knownGood;
  private final ObjectSizeLimit sizeLimit;

  public ObjectWriter(
      ObjectStore store, WriteSteps steps, KnownGoodObjects knownGood, ObjectSizeLimit sizeLimit) {
    this.sizeLimit = sizeLimit;
    this.store = store;
    this.steps = steps;
    this.knownGood = knownGood;
  }

  /// Creates an object.
  WriteResult create(RequestTarget target, WriteOptions options, SubmittedObject submitted) {
    KnownGoodObject known = knownGood.createdLike(target, submitted.object());
    WriteRequest write = steps.writeRequest(target, options, submitted, ObjectValue.empty(), known);
    write = write.withEmbeddedJson(steps.options(), Optional::empty);
    ObjectValue object = steps.withDefaults(write);
    object = steps.withFieldManagers(write, object);
    WriteSteps.Admitted mutated = steps.afterMutatingAdmission(write, object);
    ObjectValue admitted = mutated.object();
    return retryWhileTaken(
        target,
        Metadata.usesGenerateName(admitted),
        () -> {
          WriteRequest attempt = mutated.write().withTime(steps.now());
          ObjectValue identified = steps.withIdentity(attempt, admitted);
          ObjectValue prepared =
              steps.prepareForCreate(attempt.withName(Metadata.name(identified)), identified);
          // A strategy may name an object that has no name.
          WriteRequest named = attempt.withName(Metadata.name(prepared));
          steps.validateCreate(named, prepared);
          steps.runValidatingAdmission(named, prepared);
          Optional<WriteResult> result =
              commit(named, prepared, large -> sizeLimit.fit(named, large));
          if (result.orElse(null) instanceof WriteResult.Stored(ObjectVersion version, boolean _)) {
            knownGood.recordCreated(target.resource(), version, named.result(prepared));
          }
          return result;
        });
  }

  /// Creates an object as another cluster has stored it. That cluster has admitted and prepared the
  /// object; doing so again would reset its status and repeat changes.
  WriteResult restore(
      RequestTarget target,
      WriteOptions options,
      SubmittedObject submitted,
      Restoration.Origin origin) {
    WriteRequest write =
        steps.writeRequest(target, options, submitted, ObjectValue.empty(), KnownGoodObject.NONE);
    ObjectValue object =
        ObjectVersion.withoutResourceVersion(Metadata.withoutSelfLink(steps.withDefaults(write)));
    return retryWhileTaken(
        target,
        /* generatesName= */ false,
        () -> {
          ObjectValue allocated =
              target
                  .resource()
                  .normalize(target.strategy().allocate(object, Optional.empty(), write.context()));
          steps.validateRestored(write, allocated);
          if (origin == Restoration.Origin.CLIENT) {
            steps.runAdmissionOfRestored(write, allocated);
          }
          return commit(write, allocated, UnaryOperator.identity());
        });
  }

  /// Tries a creation again with another generated name, or other allocations, when another object
  /// got them first.
  ///
  /// @param attempt returns empty when an allocation was taken
  private static WriteResult retryWhileTaken(
      RequestTarget target, boolean generatesName, Supplier<Optional<WriteResult>> attempt) {
    int names = 1;
    while (true) {
      try {
        Optional<WriteResult> written = attempt.get();
        if (written.isPresent()) {
          return written.get();
        }
      } catch (ApiException failed) {
        boolean nameTaken = failed.status().reason().equals("AlreadyExists");
        if (!nameTaken || !generatesName || names == NAME_TRIES) {
          throw failed;
        }
        names++;
      }
      if (target.request().deadline().passed()) {
        throw ApiErrors.timeout("too many conflicting allocations; please try again", 1);
      }
    }
  }

  /// @return empty when another object got an allocation first
  private Optional<WriteResult> commit(
      WriteRequest write, ObjectValue validated, UnaryOperator<ObjectValue> ifLarge) {
    RequestTarget target = write.target();
    ObjectValue object = steps.afterStorageRoundTrip(write, validated);
    try {
      if (write.options().dryRun()) {
        // Upstream's store rejects a resourceVersion; a dry run does not reach the store.
        return Optional.of(simulateCreation(target, object));
      }
      if (ResourceVersionParser.isSet(Metadata.text(object, "resourceVersion"))) {
        throw ApiErrors.withoutReason("resourceVersion should not be set on objects to be created");
      }
      return store
          .create(
              target.definition(),
              target.key(),
              write.embedded().withTexts(write.resource().storedForm(validated, object)),
              target.relatedWrites(Optional.empty(), Optional.of(object)),
              ifLarge,
              target.request().deadline())
          .map(version -> new WriteResult.Stored(version, /* created= */ true));
    } catch (ApiException failed) {
      throw failed.status().reason().equals("AlreadyExists")
          ? alreadyExists(target, object)
          : failed;
    }
  }

  private WriteResult simulateCreation(RequestTarget target, ObjectValue object) {
    if (current(target).isPresent()) {
      throw alreadyExists(target, object);
    }
    return new WriteResult.NotPersisted(afterConversion(target, object), /* created= */ true);
  }

  /// Upstream converts the result of an update that deletes the object only if it is built in.
  private static ObjectValue asLastState(RequestTarget target, ObjectValue object) {
    return target.resource().goType().isPresent() ? afterConversion(target, object) : object;
  }

  /// Converts the object of a dry run as the store would: the conversion may refuse or change it.
  private static ObjectValue afterConversion(RequestTarget target, ObjectValue object) {
    StorageConversion conversion = target.resource().storageConversion();
    return conversion.mayFail() || conversion.isLossy(object)
        ? conversion.toServed(conversion.toStorage(object))
        : object;
  }

  private ApiException alreadyExists(RequestTarget target, ObjectValue object) {
    ApiException error =
        Metadata.text(object, "generateName").isEmpty()
            ? ApiErrors.alreadyExists(target.definition().address(), target.key().name())
            : ApiErrors.nameNotGenerated(target.definition().address(), target.key().name());
    Status status = error.status();
    return isBeingDeleted(target)
        ? new ApiException(
            new Status(
                status.code(),
                status.reason(),
                "object is being deleted: " + status.message(),
                status.details()))
        : error;
  }

  /// Returns whether the stored object is being deleted; false if it cannot be read.
  private boolean isBeingDeleted(RequestTarget target) {
    try {
      return current(target).map(ObjectVersion::value).filter(Metadata::isBeingDeleted).isPresent();
    } catch (ApiException unreadable) {
      return false;
    }
  }

  private Optional<ObjectVersion> current(RequestTarget target) {
    return store.get(
        target.definition(), target.key(), ResourceVersions.NEWEST, target.request().deadline());
  }

  /// An update that can be applied to any state of the stored object.
  ///
  /// @param object returns the object to write, given the stored one, which is empty when there is
  ///   none: upstream's `rest.UpdatedObjectInfo`
  /// @param expectedUid the uid that the stored object must have, or [#ANY_UID]
  /// @param mayCreate whether a missing object is created
  record Update(
      Function<ObjectValue, SubmittedObject> object, String expectedUid, boolean mayCreate) {
    static final String ANY_UID = "";

    /// Returns an update that fails if there is no object.
    static Update ofExisting(Function<ObjectValue, SubmittedObject> object) {
      return new Update(object, ANY_UID, /* mayCreate= */ false);
    }
  }

  /// Updates an object, and tries again from the newest state after each conflict.
  WriteResult update(RequestTarget target, WriteOptions options, Update update) {
    Attempts attempts = new Attempts(target, options, update);
    WriteResult result =
        attempts.result(
            store.update(
                target.definition(),
                target.key(),
                attempts::nextAction,
                target.request().deadline()));
    attempts.afterCommit.run();
    return result;
  }

  /// The attempts of one update. Confined to the request's thread.
  private final class Attempts {
    private final RequestTarget target;
    private final WriteOptions options;
    private final Update update;
    private Optional<ObjectValue> notPersisted = Optional.empty();
    private boolean created;
    private Runnable afterCommit = () -> {};

    /// What the latest attempt has established about its object.
    private KnownGoodObject written = KnownGoodObject.NONE;

    Attempts(RequestTarget target, WriteOptions options, Update update) {
      this.target = target;
      this.options = options;
      this.update = update;
    }

    UpdateAction nextAction(Optional<ObjectVersion> current) {
      ClientThreadLimit.awaitTurn();
      return current
              .filter(object -> NestingDepth.mayBeDeep(object.stored().unsafeArray()))
              .isPresent()
          ? LargeStackThread.run(() -> attempt(current))
          : attempt(current);
    }

    /// Updates the stored object, or creates it where that is allowed.
    private UpdateAction attempt(Optional<ObjectVersion> current) {
      if (current.isEmpty() && !update.mayCreate()) {
        throw ApiErrors.notFound(target.definition().address(), target.key().name());
      }
      ServedResource resource = target.resource();
      Optional<ObjectValue> stored =
          current.map(
              found -> resource.storageConversion().forUpdate(found.value(), this::readStored));
      KnownGoodObject known =
          stored.isEmpty()
              ? KnownGoodObject.NONE
              : current.get().forms().check(resource, stored.get());
      ObjectValue old =
          (known.complete().isEmpty() ? stored.map(resource::completeStored) : stored)
              .orElse(ObjectValue.empty());
      checkUid(target, update.expectedUid(), old);
      SubmittedObject submitted = update.object().apply(old);

      WriteRequest write = steps.writeRequest(target, options, submitted, old, known);
      write = write.withEmbeddedJson(steps.options(), this::readStored);
      ObjectValue shown = steps.withDefaults(write);
      shown = steps.withFieldManagers(write, shown);
      WriteSteps.Admitted admitted = steps.afterMutatingAdmission(write, shown);
      write = admitted.write();
      ObjectValue object = target.view().merge(admitted.object(), old);
      object = withStoredVersion(write, object);
      write = write.withTime(steps.now());
      if (write.creates()) {
        // A plugin must not rename the object: it is stored under the name in the path.
        Metadata.checkName(object, target.key().name());
        if (steps.has(EngineOption.CREATES_WITHOUT_DELETION)) {
          object = Metadata.withoutSystemFields(object);
        }
        object = steps.prepareForCreate(write, steps.withIdentity(write, object));
        steps.validateCreate(write, object);
      } else {
        ObjectValue before = steps.storedForComparison(write, object);
        object = steps.prepareForUpdate(write, object, before);
        steps.validateUpdate(write, object, before);
        object = ManagedFields.ignoreTimestampChanges(object, before);
      }
      steps.runValidatingAdmission(write, object);
      return commit(write, object, current, stored.orElse(old));
    }

    private Optional<ObjectValue> readStored() {
      return store.getUnconverted(target.definition(), target.key());
    }

    /// @param stored the value of `current`, which `write.old()` completes
    private UpdateAction commit(
        WriteRequest write,
        ObjectValue admitted,
        Optional<ObjectVersion> current,
        ObjectValue stored) {
      ObjectValue old = write.old();
      boolean deletes = !write.creates() && completesDeletion(target, admitted, old);
      // An update that removes the object stores nothing, and returns the object as it is.
      ObjectValue object = deletes ? admitted : steps.afterStorageRoundTrip(write, admitted);
      created = write.creates();
      afterCommit = () -> {};
      written = write.result(admitted);
      notPersisted =
          options.dryRun()
              ? Optional.of(afterConversion(target, object))
              : Optional.of(object).filter(_ -> deletes).map(last -> asLastState(target, last));
      ObjectValue storedForm = deletes ? object : write.resource().storedForm(admitted, object);
      if (options.dryRun()
          || (!deletes
              && object.equals(stored)
              && !write.embedded().changesTexts(object)
              && !mayChangeAnyway(stored)
              && isStoredAs(current, storedForm))) {
        return new UpdateAction.None();
      }
      if (!created && !deletes) {
        afterCommit = () -> target.handlers().updates().updated(stored, object);
      }
      List<RelatedWrite> related =
          target.relatedWrites(current, deletes ? Optional.empty() : Optional.of(object));
      return deletes
          ? new UpdateAction.Delete(object, related)
          : new UpdateAction.Put(
              write.embedded().withTexts(storedForm),
              related,
              _ -> {},
              keptFields(write, object, stored),
              large -> sizeLimit.fit(write, large));
    }

    /// Any request but an idle apply rewrites either the status or all other fields.
    private List<String> keptFields(WriteRequest write, ObjectValue object, ObjectValue stored) {
      boolean writesStatus = target.request().subresource().equals("status");
      return ServerUpdate.keptFields(target.resource(), object, stored).stream()
          .filter(name -> name.equals("status") != writesStatus || write.isIdleApply())
          .toList();
    }

    /// Whether upstream may store an object although it equals the one that it has read.
    private boolean mayChangeAnyway(ObjectValue stored) {
      return target.resource().storageConversion().isLossy(stored)
          || (target.strategy().lacksDefaultWhenCreated(stored)
              && store.isAsCreated(target.definition(), target.key(), target.request().deadline()));
    }

    private boolean isStoredAs(Optional<ObjectVersion> current, ObjectValue storedForm) {
      return current
          .filter(
              object ->
                  store.isStoredAs(
                      target.definition(), object, storedForm, target.request().deadline()))
          .isPresent();
    }

    private ObjectValue withVersionOfDeletion(ObjectValue object, Optional<ObjectVersion> deleted) {
      return options.dryRun() || !steps.has(EngineOption.REPORTS_WRITTEN_VERSION)
          ? object
          : object.withAt(
              Value.of(Long.toString(deleted.orElseThrow().revision())),
              "metadata",
              "resourceVersion");
    }

    WriteResult result(Optional<ObjectVersion> version) {
      if (notPersisted.isEmpty()) {
        version.orElseThrow().forms().recordWrite(target.resource(), written);
      }
      return notPersisted
          .map(object -> withVersionOfDeletion(object, version))
          .<WriteResult>map(object -> new WriteResult.NotPersisted(object, created))
          .orElseGet(() -> new WriteResult.Stored(version.orElseThrow(), created));
    }
  }

  private void checkUid(RequestTarget target, String expected, ObjectValue old) {
    String uid = Metadata.uid(old);
    if (!expected.isEmpty() && !expected.equals(uid)) {
      throw PreconditionErrors.failed(
          steps.options(), target.definition(), target.key(), "UID", expected, uid);
    }
  }

  /// Checks the object's resourceVersion and replaces it by that of the stored object. A new object
  /// keeps the client's until it is stored.
  private static ObjectValue withStoredVersion(WriteRequest write, ObjectValue object) {
    RequestTarget target = write.target();
    long version = ResourceVersionParser.ofObject(Metadata.text(object, "resourceVersion"));
    if (write.creates()) {
      return object;
    }
    String stored = Metadata.text(write.old(), "resourceVersion");
    boolean specified = version != 0;
    if (!specified && target.strategy().traits().has(StrategyOption.REQUIRES_RESOURCE_VERSION)) {
      // Upstream names the resource where other validation failures name the kind.
      GroupVersionResource resource = target.definition().address();
      throw ApiErrors.invalid(
          new GroupVersionKind(resource.group(), resource.version(), resource.resource()),
          target.key().name(),
          List.of(
              FieldError.invalid(
                  "metadata.resourceVersion", "0", "must be specified for an update")));
    }
    if (specified && version != ResourceVersionParser.ofObject(stored)) {
      throw ApiErrors.modified(target.definition().address(), target.key().name());
    }
    return object.withAt(Value.of(stored), "metadata", "resourceVersion");
  }

  /// Whether the update removes the last finalizer of an object that is being deleted.
  private static boolean completesDeletion(
      RequestTarget target, ObjectValue object, ObjectValue old) {
    return Metadata.isBeingDeleted(old)
        && Metadata.finalizers(object).isEmpty()
        && !target.handlers().deletion().hasOwnFinalizers(object)
        && old.integer("metadata", "deletionGracePeriodSeconds").orElse(0L) == 0;
  }
}
