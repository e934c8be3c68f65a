package io.binnacle.manifests;

import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads the objects of `--manifests` that the cluster has not loaded yet. Must run before the
/// garbage collector and the workload controllers, which would act on a part of the objects.
/// Confined to one thread.
public final class ManifestLoader {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestLoader.class);
  private static final Duration RETRY_FOR = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Pattern UNKNOWN_FIELD =
      Pattern.compile("unknown field \"(.*?)\"|\\s\\.(\\S+): field not declared in schema");
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  /// The statuses for a malformed, too large or invalid object.
  private static final Set<Integer> REJECTIONS = Set.of(400, 413, 422);

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVICE_UNAVAILABLE = 503;
  private static final int GATEWAY_TIMEOUT = 504;

  private final List<ManifestObject> objects;
  private final Supplier<ResourceCatalog> catalog;
  private final ManifestClient client;
  private final ManifestHistory history;
  private final boolean createsServiceAccounts;

  private final Map<List<String>, List<ManifestObject>> byKindAndName;
  private final Set<ManifestObject> begun = new HashSet<>();
  private final Set<ManifestObject> restored = new HashSet<>();

  /// The namespaces that exist, or that will at the end.
  private final Set<String> namespaces = new HashSet<>();

  /// The objects that each warning is about; thousands may have the same.
  private final Map<String, List<ManifestObject>> warnings = new LinkedHashMap<>();

  private int written;

  /// The server to load manifests into.
  ///
  /// @param pipeline handles requests as an administrator
  /// @param createsServiceAccounts whether a controller will create the ServiceAccounts `default`
  /// @param backupKey see [ManifestHistory#read]
  public record Target(
      Supplier<ResourceCatalog> catalog,
      ObjectReader objects,
      Function<RawRequest, Response> pipeline,
      StorageBackend storage,
      boolean createsServiceAccounts,
      Optional<BackupKeySource> backupKey) {}

  private ManifestLoader(List<ManifestObject> objects, Target target, ManifestHistory history) {
    this.objects = objects;
    this.catalog = target.catalog();
    this.client = new ManifestClient(target.objects(), target.pipeline());
    this.history = history;
    this.createsServiceAccounts = target.createsServiceAccounts();
    this.byKindAndName =
        objects.stream()
            .collect(Collectors.groupingBy(object -> List.of(object.groupKind(), object.name())));
  }

  /// After a failure, the objects that were loaded stay, and the next call continues.
  ///
  /// @throws SpiException naming the file and line of the object that the server rejects
  public static void load(StartupManifests manifests, Target target)
      throws SpiException, InterruptedException {
    if (!manifests.objects().isEmpty()) {
      load(manifests.objects(), target);
    }
    DumpPermit.revoke(target.storage().store());
  }

  private static void load(List<ManifestObject> objects, Target target)
      throws SpiException, InterruptedException {
    Optional<BackupKeySource> source = target.backupKey().filter(BackupKeySource::exists);
    ManifestHistory history =
        ManifestHistory.read(
            target.storage().store(),
            source.isPresent() ? Optional.of(source.get().read()) : Optional.empty());
    for (ManifestObject object : objects) {
      history.recordForOwnKey(object);
    }
    ManifestLoader loader = new ManifestLoader(objects, target, history);
    loader.requireNewClusterForExports(target.storage());
    try {
      loader.loadAll();
    } catch (ManifestException e) {
      history.save();
      throw e;
    }
    history.save();
    loader.log();
  }

  private void requireNewClusterForExports(StorageBackend storage)
      throws SpiException, InterruptedException {
    Optional<ManifestObject> exported =
        objects.stream().filter(object -> object.isExported() && history.isNew(object)).findFirst();
    if (exported.isPresent() && !DumpPermit.exists(storage.store())) {
      throw exported
          .get()
          .error(
              "metadata.uid",
              "an exported object can be loaded only into a new cluster without --real-nodes; use a"
                  + " new --data-dir, or remove metadata.uid to apply it as a manifest");
    }
    Optional<Membership> membership = storage.membership();
    if (exported.isPresent()
        && membership.isPresent()
        && StoreRetries.whileUnavailable(membership.get()::members).size() > 1) {
      throw exported
          .get()
          .error(
              "metadata.uid",
              "an exported object cannot be loaded while the controllers of other servers run;"
                  + " load it before servers join, or remove metadata.uid");
    }
  }

  private void loadAll() throws SpiException, InterruptedException {
    objects.stream()
        .filter(object -> object.is("Namespace") && history.isNew(object))
        .forEach(namespace -> namespaces.add(namespace.name()));
    for (ManifestObject object : objects) {
      load(object);
    }
  }

  private void load(ManifestObject object) throws SpiException, InterruptedException {
    if (history.isLoaded(object) || !begun.add(object)) {
      return;
    }
    Optional<ResourceDefinition> resource = catalog.get().ofKind(object.type());
    if (resource.isPresent()) {
      writeWithRetries(object, resource.get());
    } else if (object.isExported()) {
      skip(object, ManifestCheck.notServed(object));
    } else {
      throw ManifestCheck.unknownKind(object, catalog.get());
    }
    client.takeWarnings().forEach(warning -> warn(object, warning));
    history.add(object);
  }

  private void writeWithRetries(ManifestObject object, ResourceDefinition resource)
      throws SpiException, InterruptedException {
    Deadline deadline = Deadline.after(RETRY_FOR);
    while (true) {
      try {
        write(object, resource, deadline);
        return;
      } catch (ApiFailure e) {
        boolean isTransient = isTransient(e.status().code());
        if (object.isExported() && REJECTIONS.contains(e.status().code())) {
          skip(object, e.status().message());
          return;
        }
        if (!isTransient || deadline.passed()) {
          throw object.error(
              isTransient ? ErrorKind.UNAVAILABLE : ErrorKind.CALLER,
              fieldAtFault(e),
              e.status().message());
        }
        Thread.sleep(PAUSE);
      }
    }
  }

  /// Whoever has received a dump cannot export it again, so one object must not stop the others.
  private void skip(ManifestObject exported, String reason) {
    warn(exported, "skipped: " + reason);
  }

  private static boolean isTransient(int code) {
    return code == TOO_MANY_REQUESTS || code == SERVICE_UNAVAILABLE || code == GATEWAY_TIMEOUT;
  }

  /// Returns the path of the first field that an error is about; empty if it names none.
  public static String fieldAtFault(ApiFailure failure) {
    Matcher unknown = UNKNOWN_FIELD.matcher(failure.status().message());
    if (unknown.find()) {
      return unknown.group(unknown.group(1) == null ? 2 : 1);
    }
    return failure.status().details().stream()
        .flatMap(details -> details.causes().stream())
        .map(Status.Cause::field)
        .findFirst()
        .orElse("");
  }

  private void write(ManifestObject object, ResourceDefinition resource, Deadline deadline)
      throws SpiException, InterruptedException {
    ObjectKey key = ObjectId.of(object, resource.namespaced()).key();
    ObjectValue value = object.isExported() ? object.value() : object.forApply();
    value =
        resource.namespaced()
            ? value.withAt(Value.of(key.namespace()), "metadata", "namespace")
            : value.withoutAt("metadata", "namespace");
    value = OwnerReferences.resolve(value, reference -> ownerUid(object, reference));
    if (object.isExported()) {
      restore(object, resource, key, value);
    } else {
      apply(object, resource, value);
    }
    if (object.isCrd()) {
      new CrdReadiness(client, catalog).awaitServed(object, resource, deadline);
    }
  }

  /// Loads the owner that a reference names if it is among the manifests, and returns its UID.
  private Optional<String> ownerUid(ManifestObject dependent, ObjectValue reference)
      throws SpiException, InterruptedException {
    GroupVersionKind type =
        GroupVersionKind.of(
            reference.text("apiVersion").orElse(""), reference.text("kind").orElse(""));
    String kind = type.qualifiedKind();
    String name = reference.text("name").orElse("");
    // The reference may have a version that is no longer served.
    Optional<ResourceDefinition> resource =
        catalog
            .get()
            .ofKind(type)
            .or(
                () ->
                    catalog.get().all().stream()
                        .filter(served -> served.kind().qualifiedKind().equals(kind))
                        .findFirst())
            .filter(ResourceDefinition::isStored);
    boolean isNamespaced = resource.filter(ResourceDefinition::namespaced).isPresent();
    for (ManifestObject owner : byKindAndName.getOrDefault(List.of(kind, name), List.of())) {
      if (isNamespaced && !owner.namespace().equals(dependent.namespace())) {
        continue;
      }
      // An exported owner keeps its UID, so it can wait for its stage. Within a stage it goes
      // first,
      // in case it is skipped.
      if (owner.isExported()
          && LoadStage.of(owner).compareTo(LoadStage.of(dependent)) > 0
          && history.isNew(owner)
          && !exists(resource, owner)) {
        return Optional.of(Metadata.uid(owner.value()));
      }
      load(owner);
      // Owners that own each other are still being loaded.
      if (owner.isExported() && (restored.contains(owner) || !history.isLoaded(owner))) {
        return Optional.of(Metadata.uid(owner.value()));
      }
    }
    Optional<String> uid = Optional.empty();
    if (resource.isPresent() && !name.isEmpty()) {
      ObjectKey key = new ObjectKey(isNamespaced ? dependent.namespace() : "", name);
      uid = client.requests().fetch(resource.get().address(), key, "").map(Metadata::uid);
    }
    if (uid.isEmpty()) {
      warn(
          dependent,
          "an owner of kind %s is missing; the reference is moved to the annotation %s"
              .formatted(kind, OwnerReferences.MISSING_OWNERS));
    }
    return uid;
  }

  private boolean exists(Optional<ResourceDefinition> resource, ManifestObject object)
      throws SpiException {
    return resource.isPresent()
        && client
            .requests()
            .get(resource.get().address(), ObjectId.of(object, resource.get().namespaced()).key())
            .isPresent();
  }

  private void restore(
      ManifestObject object, ResourceDefinition resource, ObjectKey key, ObjectValue value)
      throws SpiException {
    if (exists(Optional.of(resource), object)) {
      if (object.is("Namespace")) {
        // The labels of `default` and `kube-system` matter to selectors and to Pod Security.
        ObjectValue labels = value.object("metadata", "labels").orElse(ObjectValue.empty());
        ObjectValue patch = ObjectValue.of("metadata", ObjectValue.of("labels", labels));
        client.requests().patch(NAMESPACES, key, "", Patch.merge(patch));
      }
      return;
    }
    if (resource.namespaced() && !namespaces.contains(key.namespace())) {
      client.createIfMissing("namespaces", "Namespace", new ObjectKey("", key.namespace()));
      namespaces.add(key.namespace());
    }
    try {
      if (object.is("Service")) {
        new ExportedServices(client, warning -> warn(object, warning)).restore(value);
      } else {
        client.restore(resource.address(), value);
      }
      restored.add(object);
      written++;
    } catch (ApiFailure e) {
      // The server has just created its own.
      if (!e.status().reason().equals("AlreadyExists")) {
        throw e;
      }
    }
  }

  private void apply(ManifestObject object, ResourceDefinition resource, ObjectValue value)
      throws ApiFailure {
    if (createsServiceAccounts && object.is("Pod")) {
      client.createIfMissing(
          "serviceaccounts", "ServiceAccount", new ObjectKey(object.namespace(), "default"));
    }
    ObjectValue stored = client.apply(resource.address(), value);
    boolean hasStatus = value.object("status").filter(status -> !status.isEmpty()).isPresent();
    if (hasStatus
        && history.isNew(object)
        && ManifestClient.isOnlyManagerOf(stored)
        && !object.isCrd()
        && resource.subresource("status").isPresent()) {
      client.applyStatus(
          resource.address(), value.withAt(Value.of(Metadata.name(stored)), "metadata", "name"));
    }
    written++;
  }

  private void warn(ManifestObject object, String warning) {
    warnings.computeIfAbsent(warning, _ -> new ArrayList<>()).add(object);
  }

  private void log() {
    warnings.forEach(
        (warning, affected) ->
            LOG.atWarn()
                .addKeyValue("warning", warning)
                .addKeyValue("objects", affected.size())
                .addKeyValue("first", affected.getFirst().toString())
                .log("manifests loaded with a warning"));
    LOG.atInfo()
        .addKeyValue("written", written)
        .addKeyValue("unchanged", objects.size() - written)
        .log("loaded the manifests");
  }
}
