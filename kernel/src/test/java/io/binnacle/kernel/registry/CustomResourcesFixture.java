package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.List;

/// Custom resources, whose objects look like gizmos.
final class CustomResourcesFixture {
  static final ResourceDefinition GADGETS = resource("gadgets");
  static final ResourceDefinition WIDGETS = resource("widgets");

  private CustomResourcesFixture() {}

  static ResourceDefinition resource(String plural) {
    ResourceDefinition like = RegistryFixture.GIZMOS;
    GroupVersionKind kind = new GroupVersionKind("example.com", "v1", plural);
    return new ResourceDefinition(
        new GroupVersionResource("example.com", "v1", plural),
        kind,
        new GroupVersionKind("example.com", "v1", plural + "List"),
        plural,
        true,
        like.verbs(),
        List.of(),
        List.of(),
        List.of(),
        like.schema(),
        "example.com/" + plural,
        StorageTraits.DEFAULT);
  }

  static StoredResource stored(ResourceDefinition resource) {
    return new StoredResource(resource, StorageConversion.none());
  }

  static StoredResource stored(ResourceDefinition resource, StorageConversion conversion) {
    return new StoredResource(resource, conversion);
  }

  /// Stores an object as another server does, whether its resource is served here or not.
  ///
  /// @return the revision
  static long put(RegistryFixture fixture, ResourceDefinition resource, String key, String text)
      throws StorageException {
    Bytes value = Bytes.wrap(JsonWriter.write(RegistryFixture.gizmo(key, true, text)));
    return commit(fixture, new Change.Put(storageKey(resource, key), value, 0));
  }

  /// Stores what is no object, as only a damaged store has it.
  static void damage(RegistryFixture fixture, ResourceDefinition resource, String key)
      throws StorageException {
    commit(fixture, new Change.Put(storageKey(resource, key), Bytes.utf8("{\"kind\":"), 0));
  }

  static long delete(RegistryFixture fixture, ResourceDefinition resource, String key)
      throws StorageException {
    return commit(fixture, new Change.Delete(storageKey(resource, key)));
  }

  private static Bytes storageKey(ResourceDefinition resource, String key) {
    return StorageKeys.key(resource, RegistryFixture.key(key));
  }

  private static long commit(RegistryFixture fixture, Change change) throws StorageException {
    CommitResult result =
        fixture
            .backend
            .store()
            .commit(new Commit(List.of(), List.of(change), RegistryFixture.soon()));
    return ((CommitResult.Committed) result).revision();
  }

  static List<String> list(RegistryFixture fixture, ResourceDefinition resource) {
    return RegistryFixture.texts(
        fixture.store.snapshot(resource, new ListVersion.Latest(), RegistryFixture.soon()).in(""));
  }
}
