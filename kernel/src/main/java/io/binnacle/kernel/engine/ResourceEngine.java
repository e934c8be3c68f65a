package io.binnacle.kernel.engine;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.read.GetOperation;
import io.binnacle.kernel.read.ListOperation;
import io.binnacle.kernel.read.WatchOperation;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.rendering.ListRendering;
import io.binnacle.kernel.rendering.ProtobufRendering;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.rendering.TableRendering;
import io.binnacle.kernel.rendering.WatchEncoding;
import io.binnacle.kernel.write.AdmissionControl;
import io.binnacle.kernel.write.CreateOnUpdateAuthorizer;
import io.binnacle.kernel.write.CreateOperation;
import io.binnacle.kernel.write.DeleteCollectionOperation;
import io.binnacle.kernel.write.DeleteOperation;
import io.binnacle.kernel.write.KnownGoodObjects;
import io.binnacle.kernel.write.ObjectDecoder;
import io.binnacle.kernel.write.ObjectDeleter;
import io.binnacle.kernel.write.ObjectSizeLimit;
import io.binnacle.kernel.write.ObjectWriter;
import io.binnacle.kernel.write.PatchOperation;
import io.binnacle.kernel.write.ReviewOperation;
import io.binnacle.kernel.write.Reviewer;
import io.binnacle.kernel.write.UnsafeDeleter;
import io.binnacle.kernel.write.UpdateOperation;
import io.binnacle.kernel.write.VerbAuthorizer;
import io.binnacle.kernel.write.WriteSteps;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import java.time.Clock;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The generic operations of one server, and their parts. A resource builds its own operations from
/// these parts. Thread-safe.
///
/// @param verbs the generic operation for each verb of stored resources
public record ResourceEngine(
    LiveCatalog catalog,
    ObjectStore store,
    AdmissionControl admission,
    ObjectDecoder decoder,
    WriteSteps steps,
    ObjectDeleter deleter,
    Rendering rendering,
    Map<Verb, Operation> verbs) {
  public ResourceEngine {
    verbs = HashTables.copyOf(verbs);
  }

  /// Creates the generic operations.
  ///
  /// @param createAuthorizer checks the permission to create on update
  /// @param verbAuthorizer checks the permission for an unsafe deletion
  public static ResourceEngine of(
      LiveCatalog catalog,
      ObjectStore store,
      AdmissionControl admission,
      CreateOnUpdateAuthorizer createAuthorizer,
      VerbAuthorizer verbAuthorizer,
      Set<EngineOption> options,
      ObjectSizeLimit sizeLimit,
      Clock clock,
      RandomGenerator random) {
    WriteSteps steps = new WriteSteps(admission, options, clock, random);
    KnownGoodObjects knownGood = new KnownGoodObjects(store);
    ObjectDecoder decoder = new ObjectDecoder(catalog, options, steps::now, knownGood);
    TableRendering tables = new TableRendering(clock);
    ProtobufRendering protobuf = new ProtobufRendering(catalog.get().schemas());
    Rendering rendering = new Rendering(tables, protobuf);
    ListRendering lists = new ListRendering(tables, protobuf);
    ObjectWriter writer = new ObjectWriter(store, steps, knownGood, sizeLimit);
    ObjectDeleter deleter = new ObjectDeleter(store, steps);
    KubernetesVersion version = catalog.get().features().version();
    WatchOperation watch =
        new WatchOperation(options, version, store, new WatchEncoding(tables, protobuf), random);
    ListOperation list = new ListOperation(version, store, watch, lists, options);

    Map<Verb, Operation> verbs = new EnumMap<>(Verb.class);
    verbs.put(Verb.GET, new GetOperation(options, store, rendering));
    verbs.put(Verb.LIST, list);
    verbs.put(Verb.WATCH, watch);
    verbs.put(Verb.CREATE, new CreateOperation(decoder, writer, rendering));
    verbs.put(Verb.UPDATE, new UpdateOperation(decoder, writer, rendering, createAuthorizer));
    verbs.put(Verb.PATCH, new PatchOperation(decoder, writer, steps, rendering, createAuthorizer));
    verbs.put(
        Verb.DELETE,
        new DeleteOperation(
            options,
            decoder,
            deleter,
            new UnsafeDeleter(store, verbAuthorizer, options),
            rendering));
    verbs.put(
        Verb.DELETE_COLLECTION,
        new DeleteCollectionOperation(options, version, decoder, list, deleter, lists));
    return new ResourceEngine(catalog, store, admission, decoder, steps, deleter, rendering, verbs);
  }

  /// Returns the operation for a resource whose objects are answered instead of stored.
  public Operation review(Reviewer reviewer) {
    return new ReviewOperation(decoder, steps, rendering, reviewer);
  }

  /// Returns the dispatcher for all resources of the catalog.
  ///
  /// @param handlers the handlers of the resources that need more than the generic ones
  public OperationDispatcher dispatcher(Map<GroupVersionResource, ResourceHandlers> handlers) {
    return new DeepBodyDispatcher(
        new ResourceDispatcher(steps.options(), catalog, verbs, handlers));
  }
}
