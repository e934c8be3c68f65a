package io.binnacle.kernel.read;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.CorruptObjectErrors;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.registry.UnreadableObject;
import io.binnacle.kernel.rendering.ListPage;
import io.binnacle.kernel.rendering.ListRendering;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.ClientThreadLimit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// GET of a collection.
public final class ListOperation implements Operation {
  private static final String INCONSISTENT_CONTINUE =
      "The provided continue parameter is too old to display a consistent list result. You can"
          + " start a new list without the continue parameter, or use the continue token in this"
          + " response to retrieve the remainder of the results. Continuing with the provided token"
          + " results in an inconsistent list - objects that were created, modified, or deleted"
          + " between the time the first chunk was returned and now may show up in the list.";

  /// Stands for the last key of the previous page where there is no such page.
  private static final String NO_PREVIOUS_PAGE = "";

  private final KubernetesVersion version;
  private final ObjectStore store;
  private final Operation watch;
  private final ListRendering rendering;
  private final Set<EngineOption> engineOptions;

  /// @param watch handles lists with `watch` in their options
  public ListOperation(
      KubernetesVersion version,
      ObjectStore store,
      Operation watch,
      ListRendering rendering,
      Set<EngineOption> options) {
    this.version = version;
    this.store = store;
    this.watch = watch;
    this.rendering = rendering;
    this.engineOptions = options;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWatchableRoute(target);
    CollectionOptions options = CollectionOptions.of(target.request().query());
    if (options.watch()) {
      return watch.execute(target);
    }
    SelectionPredicate selection = SelectionPredicate.of(version, engineOptions, target, options);
    ListPage page = page(target, options, selection);
    store.recordList(target.definition(), page.examined(), page.objects().size());
    return rendering.list(target, format, page);
  }

  public ListPage page(
      RequestTarget target, CollectionOptions options, SelectionPredicate selection) {
    String namespace = target.key().namespace();
    if (options.continueToken().isEmpty()) {
      ResourceSnapshot snapshot = snapshot(target, options, options.listVersion());
      ClientThreadLimit.awaitTurn();
      Optional<ObjectKey> onlyKey = selection.onlyKey(target);
      return onlyKey.isPresent()
          ? pageOfOne(snapshot, onlyKey.get(), selection)
          : page(snapshot, target, NO_PREVIOUS_PAGE, limit(target, options), selection);
    }
    ContinueToken token = ContinueToken.decode(options.continueToken());
    String version = options.resourceVersion();
    if (!version.isEmpty() && !version.equals("0")) {
      throw ApiErrors.badRequest("specifying resource version is not allowed when using continue");
    }
    ListVersion listVersion =
        token.revision() < 0 ? new ListVersion.Latest() : new ListVersion.Exact(token.revision());
    ResourceSnapshot snapshot = snapshot(target, options, listVersion, token);
    // The page begins after this key: the one that the token names without its final `\0`.
    String last =
        token.start().endsWith("\0")
            ? token.start().substring(0, token.start().length() - 1)
            : token.start();
    String after = namespace.isEmpty() ? last : namespace + "/" + last;
    return page(snapshot, target, after, options.limit(), selection);
  }

  /// Returns the maximum number of objects; 0 for no maximum. Upstream's watch cache ignores
  /// `limit` for resourceVersion `0`, but upstream does not cache every resource.
  private static long limit(RequestTarget target, CollectionOptions options) {
    boolean ignoresLimit =
        options.resourceVersion().equals("0")
            && !target.definition().storage().bypassesWatchCache();
    return ignoresLimit ? 0 : options.limit();
  }

  private ResourceSnapshot snapshot(
      RequestTarget target, CollectionOptions options, ListVersion version) {
    // While its cache cannot load, upstream serves just these lists from etcd.
    boolean isPlainPage =
        options.limit() > 0
            && options.labelSelector().isEmpty()
            && options.fieldSelector().isEmpty();
    Optional<String> fallback =
        Optional.of(target.key().namespace())
            .filter(namespace -> isPlainPage && !namespace.isEmpty());
    Deadline deadline = target.request().deadline();
    ResourceSnapshot snapshot = store.snapshot(target.definition(), version, fallback, deadline);
    if (version instanceof ListVersion.Exact(long revision)) {
      store.requireVisibleHistory(
          target.definition(), target.key().namespace(), revision, deadline);
    }
    return snapshot;
  }

  /// Returns the state at the revision of the first page. If that revision is compacted, the error
  /// has a token with which the client can continue at the newest revision.
  private ResourceSnapshot snapshot(
      RequestTarget target,
      CollectionOptions options,
      ListVersion listVersion,
      ContinueToken token) {
    try {
      return snapshot(target, options, listVersion);
    } catch (ApiException failed) {
      if (failed.status().code() != 410) {
        throw failed;
      }
      throw new ApiException(
          Status.failure(410, "Expired", INCONSISTENT_CONTINUE),
          ContinueToken.atNewestRevision(token.start()).encode());
    }
  }

  /// The page for a selector that can match only one object.
  private static ListPage pageOfOne(
      ResourceSnapshot snapshot, ObjectKey onlyKey, SelectionPredicate selection) {
    List<ObjectVersion> objects = snapshot.get(onlyKey).filter(selection).stream().toList();
    return new ListPage(
        snapshot.revision(), objects, "", OptionalLong.empty(), 1, selection.shard());
  }

  /// @param after the last key of the previous page
  /// @param limit the maximum number of objects; 0 for no maximum
  private ListPage page(
      ResourceSnapshot snapshot,
      RequestTarget target,
      String after,
      long limit,
      SelectionPredicate selection) {
    String namespace = target.key().namespace();
    List<ObjectVersion> objects = new ArrayList<>();
    int examined = 0;
    Iterator<ObjectVersion> remainingObjects =
        snapshot.candidatesAfter(namespace, after, selection).iterator();
    while (remainingObjects.hasNext() && (limit <= 0 || objects.size() < limit)) {
      ObjectVersion object = remainingObjects.next();
      examined++;
      if (selection.test(object)) {
        objects.add(object);
      }
    }
    // Only a full page that ends before an object that cannot be decrypted is complete.
    Optional<UnreadableObject> unreadable =
        snapshot.unreadableAfter(namespace, after, selection).findFirst();
    if (unreadable.isPresent()
        && (limit <= 0
            || objects.size() < limit
            || unreadable.get().isBefore(objects.getLast().key()))) {
      throw engineOptions.contains(EngineOption.LISTS_UNREADABLE_OBJECTS)
          ? CorruptObjectErrors.ofList(
              target.definition().address(),
              snapshot.unreadableAfter(namespace, after, selection).map(UnreadableObject::cause))
          : unreadable.get().listError();
    }
    if (unreadable.isEmpty() && (!remainingObjects.hasNext() || objects.isEmpty())) {
      return new ListPage(
          snapshot.revision(), objects, "", OptionalLong.empty(), examined, selection.shard());
    }
    ObjectKey last = objects.getLast().key();
    String relative = namespace.isEmpty() ? last.toString() : last.name();
    OptionalLong remaining =
        selection.selectsEverything() && unreadable.isEmpty()
            ? OptionalLong.of(snapshot.countAfter(namespace, last.toString()))
            : OptionalLong.empty();
    return new ListPage(
        snapshot.revision(),
        objects,
        ContinueToken.after(snapshot.revision(), relative).encode(),
        remaining,
        examined,
        selection.shard());
  }
}
