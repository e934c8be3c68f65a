package io.binnacle.manifests.plugin;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.CrdReadiness;
import io.binnacle.manifests.ManifestCheck;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ObjectId;
import io.binnacle.manifests.plugin.PluginRecord.Item;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One attempt to bring the objects of a plugin up to this server's jar. Every server makes such
/// attempts, without a leader: the record and the [Rollout] leave only writes on which all agree.
/// An attempt that is cut off is continued by the next. Confined to one thread.
final class PluginInstallation {
  private static final Logger LOG = LoggerFactory.getLogger(PluginInstallation.class);
  private static final String FIELD_MANAGER = "binnacle-plugin";
  private static final String VERSION = "binnacle.io/plugin-version";
  private static final String CHECKSUM = "binnacle.io/plugin-checksum";
  private static final Set<String> ADOPTED_GROUPS =
      Set.of("apiextensions.k8s.io", "rbac.authorization.k8s.io", "admissionregistration.k8s.io");
  private static final Duration CRD_TIMEOUT = Duration.ofSeconds(30);

  private final Rollout rollout;
  private final Supplier<ResourceCatalog> catalog;
  private final ManifestClient client;
  private Optional<ObjectValue> storedRecord = Optional.empty();
  private PluginRecord record = PluginRecord.EMPTY;
  private Optional<Hold> hold = Optional.empty();
  private boolean isReinstallation;

  PluginInstallation(Rollout rollout, PluginObjects.Cluster cluster) {
    this.rollout = rollout;
    this.catalog = cluster.catalog();
    this.client = new ManifestClient(cluster.objects(), cluster.pipeline(), FIELD_MANAGER);
  }

  /// Returns why some objects were left as they are; empty if all are up to date.
  ///
  /// @throws SpiException with kind [ErrorKind#CALLER] if an object is invalid
  Optional<Hold> run(List<WantedObject> objects) throws SpiException, InterruptedException {
    storedRecord =
        client.requests().fetch(PluginRecord.CONFIG_MAPS, PluginRecord.keyOf(rollout.plugin()), "");
    if (objects.isEmpty() && storedRecord.isEmpty()) {
      return Optional.empty();
    }
    record = storedRecord.isPresent() ? PluginRecord.read(storedRecord.get()) : PluginRecord.EMPTY;
    Optional<Hold> ofAll = rollout.hold(record);
    if (ofAll.isPresent()) {
      return ofAll;
    }
    isReinstallation = record.version().isEmpty();
    // First, so that no lower version writes again, and an uninstallation finds every object.
    save(
        record.with(
            rollout.own().version(),
            objects.stream().flatMap(object -> itemOf(object).stream()).toList()));
    Set<String> wantedIds = new HashSet<>();
    for (WantedObject object : objects) {
      ManifestObject manifest = object.manifest();
      // The kind of a custom resource is known only after its CRD.
      Item item =
          itemOf(object).orElseThrow(() -> ManifestCheck.unknownKind(manifest, catalog.get()));
      save(record.with(record.version(), List.of(item)));
      wantedIds.add(item.id());
      try {
        write(object, item);
      } catch (ApiFailure e) {
        throw manifest.error(kindOf(e), ManifestLoader.fieldAtFault(e), e.status().message());
      }
    }
    prune(
        record.objects().stream()
            .filter(
                item -> item.fromManifest() && !item.holdsData() && !wantedIds.contains(item.id()))
            .toList());
    if (hold.isEmpty()) {
      save(record.asApplied());
    }
    return hold;
  }

  /// A denial or a webhook that is down can pass, unlike a mistake in the object. Server-side apply
  /// reports an unknown field with status 500.
  private static ErrorKind kindOf(ApiFailure failure) {
    return switch (failure.status().code()) {
      case 400, 404, 422 -> ErrorKind.CALLER;
      case 409 -> ErrorKind.CONFLICT;
      default ->
          ManifestLoader.fieldAtFault(failure).isEmpty() ? ErrorKind.UNAVAILABLE : ErrorKind.CALLER;
    };
  }

  private Optional<Item> itemOf(WantedObject object) {
    return catalog
        .get()
        .ofKind(object.manifest().type())
        .map(
            resource -> {
              GroupVersionResource address = resource.address();
              ObjectKey key = ObjectId.of(object.manifest(), resource.namespaced()).key();
              return new Item(
                  address.group(),
                  address.version(),
                  address.resource(),
                  key.namespace(),
                  key.name(),
                  object.source().isEmpty());
            });
  }

  private void save(PluginRecord changed) throws ApiFailure {
    if (storedRecord.isEmpty() || !changed.equals(record)) {
      ObjectValue configMap = changed.toConfigMap(rollout.plugin(), storedRecord);
      storedRecord =
          Optional.of(
              storedRecord.isEmpty()
                  ? client
                      .requests()
                      .create(PluginRecord.CONFIG_MAPS, PluginRecord.NAMESPACE, configMap)
                  : client.requests().update(PluginRecord.CONFIG_MAPS, "", configMap));
      record = changed;
    }
  }

  private void write(WantedObject object, Item item) throws SpiException, InterruptedException {
    ObjectValue value = object.manifest().forApply();
    value =
        item.namespace().isEmpty()
            ? value.withoutAt("metadata", "namespace")
            : value.withAt(Value.of(item.namespace()), "metadata", "namespace");
    Optional<ObjectValue> stored = client.requests().fetch(item.address(), item.key(), "");
    if (object.source().isPresent()) {
      merge(object.source().get(), item, value, stored);
    } else {
      apply(item, value, stored);
    }
    if (object.manifest().isCrd()) {
      new CrdReadiness(client, catalog)
          .awaitServed(
              object.manifest(),
              catalog.get().find(item.address()).orElseThrow(),
              Deadline.after(CRD_TIMEOUT));
    }
  }

  private void apply(Item item, ObjectValue value, Optional<ObjectValue> stored) throws ApiFailure {
    if (stored.isPresent() && !mayOwn(item, stored.get())) {
      if (!item.resource().equals("namespaces")) {
        hold =
            Optional.of(
                new Hold(
                    item.id() + " exists, and does not belong to the plugin",
                    "delete it, or hand it over with the label "
                        + PluginRecord.LABEL
                        + "="
                        + rollout.plugin()));
      }
    } else if (stored.isEmpty() || (!isCurrent(item, stored.get()) && mayChange(stored.get()))) {
      logWrite(item, stored, client.apply(item.address(), marked(value)));
    }
  }

  private void merge(
      BootstrapObjects source, Item item, ObjectValue value, Optional<ObjectValue> stored)
      throws ApiFailure {
    if (stored.isEmpty()) {
      logWrite(
          item, stored, client.requests().create(item.address(), item.namespace(), marked(value)));
      return;
    }
    ObjectValue reconciled = source.reconcile(value, stored.get());
    ObjectValue merged = mayOwn(item, stored.get()) ? marked(reconciled) : reconciled;
    if (!merged.equals(stored.get()) && mayChange(stored.get())) {
      logWrite(item, stored, client.requests().update(item.address(), "", merged));
    }
  }

  private void prune(List<Item> unlisted) throws ApiFailure {
    List<Item> removed = new ArrayList<>();
    for (Item item : unlisted) {
      Optional<ObjectValue> stored =
          client.requests().fetch(item.address(), item.key(), "").filter(this::isOwn);
      if (stored.isEmpty()) {
        removed.add(item);
      } else if (mayChange(stored.get())) {
        ObjectValue options =
            ObjectValue.of(
                "preconditions", ObjectValue.of("uid", Value.of(Metadata.uid(stored.get()))));
        client.requests().delete(item.address(), item.key(), options);
        log(item, "deleted an object that a plugin no longer lists");
        removed.add(item);
      }
    }
    save(record.without(removed));
  }

  private boolean isOwn(ObjectValue stored) {
    return PluginRecord.ownerOf(stored).equals(Optional.of(rollout.plugin()));
  }

  /// An object without the label is adopted only if a server has created it for a plugin, which
  /// release 0.6.0 did without labels. Uninstalling must not delete what a user or Kubernetes has
  /// created.
  private boolean mayOwn(Item item, ObjectValue stored) {
    if (PluginRecord.ownerOf(stored).isPresent()) {
      return isOwn(stored);
    }
    List<ObjectValue> managers = stored.objects("metadata", "managedFields");
    // A ServiceAccount without fields has no manager.
    boolean mayBeAPlugins =
        item.resource().equals("serviceaccounts")
            ? item.namespace().equals("kube-system") && !item.name().equals("default")
            : ADOPTED_GROUPS.contains(item.group()) && !managers.isEmpty();
    return mayBeAPlugins
        && !item.name().startsWith("system:")
        && stored.text("metadata", "labels", "kubernetes.io/bootstrapping").isEmpty()
        && managers.stream().allMatch(PluginInstallation::isServers);
  }

  private boolean hasVersion(ObjectValue stored) {
    return stored.hasTextAt(rollout.own().version(), "metadata", "annotations", VERSION);
  }

  /// Such an object is not applied again, so a restart needs no webhook and keeps an
  /// administrator's edits. After a rollback, release 0.6.0 may have written an older CRD under the
  /// same annotations.
  private boolean isCurrent(Item item, ObjectValue stored) {
    boolean mayBeOlder =
        item.group().equals("apiextensions.k8s.io")
            && stored.objects("metadata", "managedFields").stream()
                .anyMatch(entry -> isServers(entry) && entry.at("fieldsV1", "f:spec").isPresent());
    return !isReinstallation
        && !mayBeOlder
        && hasVersion(stored)
        && stored.hasTextAt(rollout.own().checksum(), "metadata", "annotations", CHECKSUM);
  }

  private static boolean isServers(ObjectValue managedFields) {
    return managedFields.hasTextAt(RawRequest.SERVER_USER_AGENT, "manager");
  }

  private boolean mayChange(ObjectValue stored) {
    Optional<Hold> ofChange = rollout.holdOfChange(hasVersion(stored));
    hold = hold.or(() -> ofChange);
    return ofChange.isEmpty();
  }

  private ObjectValue marked(ObjectValue object) {
    return object
        .withAt(Value.of(rollout.plugin()), "metadata", "labels", PluginRecord.LABEL)
        .withAt(Value.of(rollout.own().version()), "metadata", "annotations", VERSION)
        .withAt(Value.of(rollout.own().checksum()), "metadata", "annotations", CHECKSUM);
  }

  private void logWrite(Item item, Optional<ObjectValue> before, ObjectValue after) {
    if (before.isEmpty()) {
      log(item, "created an object of a plugin");
    } else if (!Metadata.text(before.get(), "resourceVersion")
        .equals(Metadata.text(after, "resourceVersion"))) {
      log(item, "updated an object of a plugin");
    }
  }

  private void log(Item item, String message) {
    LOG.atInfo()
        .addKeyValue("plugin", rollout.plugin())
        .addKeyValue("version", rollout.own().version())
        .addKeyValue("object", item.id())
        .log(message);
  }
}
