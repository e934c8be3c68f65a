package io.binnacle.customresources;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// Converts the objects of a custom resource between a served version and the storage version, by a
/// webhook if the CRD has one. Objects may be stored in any version that was once the storage
/// version.
///
/// Like upstream, it sets the defaults of the version in which an object is stored, but not those
/// of the version that the object is converted to. It drops fields that the new version does not
/// have.
///
/// It has no `equals` on purpose. Resources with equal conversions share a cache, but a changed
/// schema changes how stored objects are read: each version of a CRD needs its own cache.
final class CustomStorageConversion implements StorageConversion {
  /// How many objects a webhook converts in one call: it must return all of them within 30 seconds.
  private static final int MAX_BATCH = 500;

  private final CrdVersions versions;
  private final String servedApiVersion;

  CustomStorageConversion(CrdVersions versions, String servedApiVersion) {
    this.versions = versions;
    this.servedApiVersion = servedApiVersion;
  }

  @Override
  public ObjectValue toStorage(ObjectValue object) {
    return convert(List.of(object), versions.storageApiVersion()).getFirst();
  }

  @Override
  public boolean mayBeOutdated(ObjectValue stored, ObjectValue served) {
    return !stored.text("apiVersion").orElse("").equals(versions.storageApiVersion())
        || !stored.equals(served);
  }

  @Override
  public ObjectValue toServed(ObjectValue stored) {
    return toServed(List.of(stored)).getFirst();
  }

  @Override
  public List<ObjectValue> toServed(List<ObjectValue> stored) {
    List<ObjectValue> served = new ArrayList<>(stored.size());
    for (int from = 0; from < stored.size(); from += MAX_BATCH) {
      List<ObjectValue> batch = stored.subList(from, Math.min(stored.size(), from + MAX_BATCH));
      served.addAll(convert(batch.stream().map(this::decodeStored).toList(), servedApiVersion));
    }
    return served;
  }

  /// Decodes an object by the schema of its own version. Leaves it unchanged if the CRD no longer
  /// has this version: the converter then refuses it.
  private ObjectValue decodeStored(ObjectValue stored) {
    String apiVersion = stored.text("apiVersion").orElse("");
    return versions.has(apiVersion) ? versions.schemaOf(apiVersion).decodeStored(stored) : stored;
  }

  private List<ObjectValue> convert(List<ObjectValue> objects, String apiVersion) {
    List<ObjectValue> converted = versions.convert(objects, apiVersion);
    List<ObjectValue> decoded = new ArrayList<>(converted.size());
    for (int i = 0; i < converted.size(); i++) {
      boolean unchanged = objects.get(i).text("apiVersion").orElse("").equals(apiVersion);
      decoded.add(unchanged ? converted.get(i) : decodeConverted(converted.get(i), apiVersion));
    }
    return decoded;
  }

  /// Decodes the result of a conversion, which a webhook may have made.
  private ObjectValue decodeConverted(ObjectValue converted, String apiVersion) {
    try {
      return versions.schemaOf(apiVersion).afterEncoding(converted, ObjectValue.empty());
    } catch (IllTypedException illTyped) {
      throw new ApiException(Status.failure(500, "", String.valueOf(illTyped.getMessage())));
    }
  }

  /// Returns true: a webhook may be unavailable, objects may be stored in a version that the CRD no
  /// longer has, and the first conversion must compile the schema.
  @Override
  public boolean mayFail() {
    return true;
  }
}
