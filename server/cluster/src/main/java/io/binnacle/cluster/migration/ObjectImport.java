package io.binnacle.cluster.migration;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.apis.allocation.Allocation;
import io.binnacle.apis.allocation.AllocationObjects;
import io.binnacle.apis.allocation.ServiceAllocations;
import io.binnacle.cluster.migration.UpstreamDecoder.BuiltInObject;
import io.binnacle.cluster.release.ControllersMarker;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/// Converts kube-apiserver's entries to those of this server. Objects keep their keys, revisions
/// and leases. No value is lost: one that is no object here is set aside as it is. Confined to one
/// thread.
public final class ObjectImport {
  private static final String DEFINITIONS =
      StorageKeys.ROOT + "apiextensions.k8s.io/customresourcedefinitions/";

  private static final String SERVICES = StorageKeys.ROOT + "services/specs/";

  /// Its address is in the cluster's first range.
  private static final String API_SERVICE = SERVICES + "default/kubernetes";

  /// By it kube-apiservers agree on which of them compacts.
  private static final String COMPACTION_KEY = "compact_rev_key";

  private final ResourceCatalog catalog;
  private final ValueEncryption encryption;
  private final UnaryOperator<Bytes> offload;
  private final ImportValidation validation;
  private final AllocationObjects allocationObjects;

  /// The built-in resources, by the prefix of their keys.
  private final Map<String, ServedResource> builtIn = new HashMap<>();

  /// The CustomResourceDefinitions, by the prefix of the keys of their objects.
  private final Map<String, ObjectValue> definitions = new HashMap<>();

  private final Map<Allocation, ObjectKey> allocations = new LinkedHashMap<>();
  private final Map<Bytes, Entry> converted = new TreeMap<>();
  private final List<Finding> findings = new ArrayList<>();
  private final StringBuilder publishedCas = new StringBuilder();
  private ObjectValue serviceCidr = ObjectValue.empty();
  private ObjectValue kubeadmConfig = ObjectValue.empty();
  private String primaryFamily = ServiceUpgrade.IPV4;
  private int objects;

  /// What has become of an entry that is not simply a valid object now.
  public enum Outcome {
    /// It is served, though it would not be accepted as it is.
    INVALID,
    /// It is served without the fields that its kind does not have here.
    TRUNCATED,
    /// It is served once its API is enabled, as in kube-apiserver.
    API_DISABLED,
    /// It is kept, and [ObjectExport] returns it.
    NOT_SERVED,
    /// It was the old servers' own.
    DROPPED;

    /// Whether clients may miss something that the old cluster has served.
    public boolean isLoss() {
      return this == TRUNCATED || this == NOT_SERVED;
    }
  }

  /// @param reason may be empty
  public record Finding(Outcome outcome, String key, String reason) {}

  /// @param entries for the store, in the order of their keys
  /// @param others the entries of other programs, unchanged
  /// @param objects how many objects are served
  public record Result(
      List<Entry> entries,
      List<Entry> others,
      int objects,
      List<Finding> findings,
      ClusterSettings settings) {}

  private ObjectImport(
      KubernetesApi api,
      ValueEncryption encryption,
      Clock clock,
      RandomGenerator random,
      UnaryOperator<Bytes> offload) {
    this.catalog = api.completeCatalog();
    this.encryption = encryption;
    this.offload = offload;
    this.validation = new ImportValidation(api, clock.instant(), random);
    this.allocationObjects = new AllocationObjects(catalog, clock, random);
    for (ServedResource resource : catalog.allServed()) {
      if (resource.definition().isStored()) {
        builtIn.putIfAbsent(StorageKeys.ROOT + resource.definition().storagePath() + "/", resource);
      }
    }
  }

  /// @param entries all keys of etcd
  /// @param revision etcd's, which entries get that are made here
  /// @param release the version of the new cluster, by which objects are decoded
  /// @param offload moves a value of the result out of the heap
  /// @throws SpiException naming an object that cannot be decrypted and the key that it needs, or
  ///   one that would lose its encryption
  public static Result convert(
      List<Entry> entries,
      long revision,
      KubernetesRelease release,
      ValueEncryption encryption,
      Clock clock,
      RandomGenerator random,
      UnaryOperator<Bytes> offload)
      throws SpiException {
    return new ObjectImport(
            KubernetesApi.withOptionalApis(release), encryption, clock, random, offload)
        .convert(entries, revision);
  }

  private Result convert(List<Entry> entries, long revision) throws SpiException {
    for (Entry entry : entries) {
      if (comesFirst(entry.key().utf8())) {
        add(entry);
      }
    }
    List<Entry> others = new ArrayList<>();
    for (Entry entry : entries) {
      String key = entry.key().utf8();
      if (key.equals(COMPACTION_KEY) || RegistryKeys.isOfServers(key)) {
        findings.add(new Finding(Outcome.DROPPED, entry.key().toString(), ""));
      } else if (!key.startsWith(StorageKeys.ROOT)) {
        others.add(offloaded(entry, entry.value()));
      } else if (!comesFirst(key)) {
        add(entry);
      }
    }
    addMissingAllocations(revision);
    Entry marker = ControllersMarker.entry(revision);
    converted.put(marker.key(), marker);
    for (Entry entry : VersionRecord.entries(KubernetesRelease.of(catalog.features()), revision)) {
      converted.put(entry.key(), entry);
    }
    return new Result(
        List.copyOf(converted.values()),
        others,
        objects,
        findings,
        ClusterSettings.of(serviceCidr, kubeadmConfig, publishedCas.toString()));
  }

  /// Whether the conversion of other objects depends on this one.
  private static boolean comesFirst(String key) {
    return key.startsWith(DEFINITIONS) || key.equals(API_SERVICE);
  }

  private void add(Entry entry) throws SpiException {
    Optional<ServedResource> resource = find(builtIn, entry);
    Optional<ObjectValue> definition = find(definitions, entry);
    try {
      if (resource.isPresent()) {
        addBuiltIn(entry, UpstreamDecoder.builtIn(decrypt(entry), resource.get(), catalog));
      } else if (definition.isPresent()) {
        ObjectValue object = UpstreamDecoder.unstructured(decrypt(entry));
        validate(entry, () -> validation.ofCustom(definition.get(), object));
        put(entry, object);
        objects++;
      } else {
        addOfUnknownResource(entry);
      }
    } catch (MalformedException e) {
      setAside(entry, String.valueOf(e.getMessage()));
    }
  }

  /// The prefix of a resource has one part or two, as in `pods` and `services/specs`.
  private static <T> Optional<T> find(Map<String, T> byPrefix, Entry entry) {
    String key = entry.key().utf8();
    int first = key.indexOf('/', StorageKeys.ROOT.length()) + 1;
    int second = key.indexOf('/', first) + 1;
    return Optional.ofNullable(byPrefix.get(key.substring(0, first)))
        .or(() -> Optional.ofNullable(byPrefix.get(key.substring(0, second))));
  }

  private void addBuiltIn(Entry entry, BuiltInObject decoded) throws SpiException {
    ServedResource resource = decoded.resource();
    String key = entry.key().utf8();
    ObjectValue object =
        key.startsWith(SERVICES)
            ? ServiceUpgrade.withDualStackFields(decoded.object(), primaryFamily)
            : decoded.object();
    validate(entry, () -> validation.ofBuiltIn(resource, object));
    if (!decoded.unknownFields().isEmpty()) {
      note(Outcome.TRUNCATED, entry, decoded.unknownFields().toString());
    }
    put(entry, resource.storageConversion().toStorage(object));
    KubernetesFeatures defaults = KubernetesRelease.of(catalog.features()).defaults();
    if (defaults.servesAnyVersionOf(resource.definition().address())) {
      objects++;
    } else {
      note(Outcome.API_DISABLED, entry, howToServe(resource, defaults));
    }
    ObjectKey name =
        new ObjectKey(
            object.text("metadata", "namespace").orElse(""),
            object.text("metadata", "name").orElse(""));
    if (resource.definition().address().equals(GroupVersionResource.core("services"))) {
      ServiceAllocations.of(object).forEach(item -> allocations.putIfAbsent(item, name));
    }
    if (key.startsWith(DEFINITIONS)) {
      String group = object.text("spec", "group").orElse("");
      String plural = object.text("spec", "names", "plural").orElse("");
      definitions.put(StorageKeys.ROOT + group + "/" + plural + "/", object);
    } else if (key.equals(API_SERVICE)) {
      primaryFamily = ServiceUpgrade.family(object);
    } else if (key.equals(ClusterSettings.SERVICE_CIDR_KEY)) {
      serviceCidr = object;
    } else if (key.equals(ClusterSettings.KUBEADM_KEY)) {
      kubeadmConfig = object;
    } else if (ClusterSettings.CA_KEYS.containsKey(key)) {
      object
          .text("data", ClusterSettings.CA_KEYS.get(key))
          .ifPresent(pem -> publishedCas.append(pem).append('\n'));
    }
  }

  private String howToServe(ServedResource resource, KubernetesFeatures defaults) {
    return catalog.enabled().equivalents(resource.definition()).stream()
        .findFirst()
        .map(beta -> OptionalApis.flagsToEnable(defaults, beta.definition().address()))
        .map(flags -> "it is served with " + flags)
        .orElse("it is served after an upgrade from " + defaults);
  }

  /// An object that is JSON stays at its key, where a definition that comes later finds it.
  private void addOfUnknownResource(Entry entry) throws MalformedException, SpiException {
    String reason = "its resource is unknown";
    if (ValueEncryption.isEncrypted(entry.value())) {
      setAside(entry, reason);
    } else {
      put(entry, UpstreamDecoder.unstructured(entry.value()));
      note(Outcome.NOT_SERVED, entry, reason);
    }
  }

  private void setAside(Entry entry, String reason) {
    Entry kept = RegistryKeys.toUnconverted(offloaded(entry, entry.value()));
    converted.put(kept.key(), kept);
    note(Outcome.NOT_SERVED, entry, reason);
  }

  /// kube-apiserver has no objects for node ports, and before 1.33 none for addresses.
  private void addMissingAllocations(long revision) throws SpiException {
    for (Map.Entry<Allocation, ObjectKey> owned : allocations.entrySet()) {
      Allocation allocation = owned.getKey();
      String path = allocationObjects.resource(allocation.type()).storagePath();
      Bytes key = Bytes.utf8(StorageKeys.ROOT + path + "/" + allocation.item());
      if (!converted.containsKey(key)) {
        put(
            new Entry(key, Bytes.empty(), revision, revision, 1, 0),
            allocationObjects.object(allocation, owned.getValue()));
      }
    }
  }

  private Bytes decrypt(Entry entry) throws SpiException {
    Bytes plain;
    try {
      plain = encryption.decrypt(entry);
    } catch (SpiException e) {
      throw undecryptable(entry, String.valueOf(e.getMessage()));
    }
    // AES-CBC does not always notice a wrong key.
    if (ValueEncryption.isEncrypted(entry.value()) && !UpstreamDecoder.hasKnownEncoding(plain)) {
      throw undecryptable(entry, ValueEncryption.withKeyName("the key is wrong", entry.value()));
    }
    return plain;
  }

  private static SpiException undecryptable(Entry entry, String reason) {
    return SpiException.misconfigured(
        entry.key()
            + " cannot be decrypted: "
            + reason
            + "; --encryption-provider-config must specify the cluster's file that contains that"
            + " key");
  }

  private void put(Entry entry, ObjectValue object) throws SpiException {
    Bytes value = encryption.encrypt(entry.key(), Bytes.wrap(JsonWriter.write(object)));
    if (ValueEncryption.isEncrypted(entry.value()) && !ValueEncryption.isEncrypted(value)) {
      throw SpiException.misconfigured(
          entry.key()
              + " is encrypted, but the import would store it in plain text, because identity is"
              + " its first provider in --encryption-provider-config; put a provider with a key"
              + " first. To decrypt the objects, run \"secrets reencrypt\" after the import");
    }
    converted.put(entry.key(), offloaded(entry, value));
  }

  /// Returns an entry for the result, whose value may be outside the heap.
  private Entry offloaded(Entry entry, Bytes value) {
    return entry.withValue(offload.apply(value));
  }

  private void validate(Entry entry, Supplier<List<FieldError>> rules) {
    try {
      List<FieldError> errors = rules.get();
      if (!errors.isEmpty()) {
        note(Outcome.INVALID, entry, FieldError.aggregate(errors));
      }
    } catch (RuntimeException e) {
      // The rules expect what a write has prepared, and a schema that is structural.
      note(Outcome.INVALID, entry, "it cannot be validated: " + e.getMessage());
    }
  }

  private void note(Outcome outcome, Entry entry, String reason) {
    findings.add(new Finding(outcome, entry.key().toString(), reason));
  }
}
