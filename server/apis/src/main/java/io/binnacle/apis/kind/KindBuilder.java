package io.binnacle.apis.kind;

import static io.binnacle.kernel.operation.Verb.CREATE;
import static io.binnacle.kernel.operation.Verb.DELETE;
import static io.binnacle.kernel.operation.Verb.DELETE_COLLECTION;
import static io.binnacle.kernel.operation.Verb.GET;
import static io.binnacle.kernel.operation.Verb.LIST;
import static io.binnacle.kernel.operation.Verb.OPTIONS;
import static io.binnacle.kernel.operation.Verb.PATCH;
import static io.binnacle.kernel.operation.Verb.UPDATE;
import static io.binnacle.kernel.operation.Verb.WATCH;

import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.table.CellPrinter;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.apis.conversion.Conversion;
import io.binnacle.apis.conversion.FieldMapping;
import io.binnacle.apis.conversion.FieldMappingStrategy;
import io.binnacle.apis.conversion.SameFieldsConversion;
import io.binnacle.apis.defaults.TypeDefault;
import io.binnacle.apis.kind.MetadataRules.Check;
import io.binnacle.apis.printing.TablePrinters;
import io.binnacle.apis.proxy.ProxyBackends;
import io.binnacle.apis.proxy.ProxyOperation;
import io.binnacle.apis.proxy.ProxyOperation.BackendLocator;
import io.binnacle.apis.review.AccessReviews;
import io.binnacle.apis.scale.WorkloadScale;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RelatedWrites;
import io.binnacle.kernel.operation.ResourceHandlers.Route;
import io.binnacle.kernel.operation.UpdateObserver;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.kernel.strategy.PlainStrategy;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Collects the parts of a [KindDefinition]. A kind sets only what differs from a plain stored
/// resource. Confined to one thread.
public final class KindBuilder {
  private GroupVersionKind kind;
  private final String plural;
  private final boolean namespaced;
  private final List<SubresourceDefinition> subresources = new ArrayList<>();
  private final Map<Route, Function<ApiDependencies, Operation>> operations = new HashMap<>();
  private final List<TypeDefault> defaults = new ArrayList<>();
  private final List<GatedFeature> gatedFields = new ArrayList<>();
  private final Map<String, List<Check>> metadataChecks = new HashMap<>();
  private final Map<String, ResetFields> resetFields = new HashMap<>();

  private List<String> shortNames = List.of();
  private List<String> categories = List.of();
  private List<String> verbs =
      words(CREATE, DELETE, DELETE_COLLECTION, GET, LIST, PATCH, UPDATE, WATCH);
  private Optional<Deprecation> deprecation = Optional.empty();
  private String storagePath;
  private StorageTraits storage = StorageTraits.DEFAULT;
  private Optional<Conversion> conversion = Optional.empty();
  private final List<HiddenField> hiddenFields = new ArrayList<>();
  private KindTraits traits = KindTraits.plain();
  private BiFunction<KindTraits, ClusterLookups, Strategy> strategy =
      (given, _) -> new PlainStrategy(given);
  private DeletionStrategy deletion = DeletionStrategy.DEFAULT;
  private Function<ApiDependencies, RelatedWrites> relatedWrites = _ -> RelatedWrites.NONE;
  private Function<ApiDependencies, UpdateObserver> updates = _ -> UpdateObserver.NONE;
  private ObjectNameRule nameRule = ObjectNameRule.DNS_SUBDOMAIN;
  private boolean qualifiedFinalizers = true;
  private KindRules rules = _ -> {};
  private KindWarnings warnings = KindWarnings.NONE;
  private FieldLabels fieldLabels = FieldLabels.DEFAULT;
  private Function<KubernetesVersion, Supplier<TablePrinter>> printer = _ -> TablePrinters.DEFAULT;

  KindBuilder(GroupVersionKind kind, String plural, boolean namespaced) {
    this.kind = kind;
    this.plural = plural;
    this.namespaced = namespaced;
    this.storagePath = plural;
  }

  /// Sets the abbreviations that kubectl accepts.
  public KindBuilder shortNames(String... names) {
    shortNames = List.of(names);
    return this;
  }

  /// Sets the categories, such as `all`.
  public KindBuilder categories(String... names) {
    categories = List.of(names);
    return this;
  }

  /// Limits the verbs, in discovery order. By default a resource has all.
  public KindBuilder verbs(Verb... supported) {
    verbs = words(supported);
    return this;
  }

  /// Sets the warning for every request.
  public KindBuilder deprecated(String warning) {
    deprecation = Optional.of(new Deprecation(warning, ""));
    return this;
  }

  /// Adds what depends on a feature gate or on the version.
  public KindBuilder when(boolean condition, UnaryOperator<KindBuilder> more) {
    return condition ? more.apply(this) : this;
  }

  public KindBuilder statusSubresource() {
    return subresource("status", GET, PATCH, UPDATE);
  }

  /// Adds `/scale`, for a kind with `spec.replicas` and `spec.selector`.
  public KindBuilder scaleSubresource() {
    subresources.add(
        new SubresourceDefinition(
            "scale", WorkloadScale.KIND, /* hasForeignKind= */ true, words(GET, PATCH, UPDATE)));
    return this;
  }

  /// Adds a subresource that reads and updates the object itself: see [Strategy#updateThrough].
  /// Discovery lists subresources in the order in which they are added.
  public KindBuilder subresource(String name, Verb... supported) {
    subresources.add(
        new SubresourceDefinition(name, kind, /* hasForeignKind= */ false, words(supported)));
    return this;
  }

  /// Adds a subresource that has its own operation.
  ///
  /// @param type the kind of its requests or of their options
  public KindBuilder subresource(
      String name,
      GroupVersionKind type,
      Function<ApiDependencies, Operation> operation,
      Verb... supported) {
    boolean isForeign = !type.apiVersion().equals(kind.apiVersion());
    subresources.add(new SubresourceDefinition(name, type, isForeign, words(supported)));
    for (Verb verb : supported) {
      operations.put(new Route(verb, name), operation);
    }
    return this;
  }

  /// Adds the subresource `proxy`, which forwards requests to the backend of an object.
  public KindBuilder proxySubresource(Function<ProxyBackends, BackendLocator> locator) {
    return subresource(
        "proxy",
        new GroupVersionKind("", "v1", kind.kind() + "ProxyOptions"),
        server ->
            new ProxyOperation(
                server.connectSteps(), server.proxy(), locator.apply(server.proxyBackends())),
        CREATE,
        DELETE,
        GET,
        OPTIONS,
        PATCH,
        UPDATE);
  }

  /// Replaces the generic operation for a verb on the resource itself.
  public KindBuilder operation(Verb verb, Function<ApiDependencies, Operation> operation) {
    operations.put(new Route(verb, ""), operation);
    return this;
  }

  /// Answers one kind of review.
  @FunctionalInterface
  public interface Review {
    /// Returns the review with its status.
    ObjectValue answer(AccessReviews reviews, OperationRequest request, ObjectValue review);
  }

  /// Makes the kind a review: its only verb is `create`, and nothing is stored.
  ///
  /// @param validation throws if a review is invalid
  public KindBuilder review(Consumer<ObjectValue> validation, Review review) {
    verbs(CREATE);
    return operation(
        CREATE,
        server ->
            server
                .engine()
                .review(
                    (request, object, validatingAdmission) -> {
                      validation.accept(object);
                      validatingAdmission.accept(object);
                      return review.answer(server.reviews(), request, object);
                    }));
  }

  /// Sets the place of the objects below `/registry/`, where upstream's is not the plural name.
  public KindBuilder storagePath(String path) {
    storagePath = path;
    return this;
  }

  /// Sets how the objects are stored and watched.
  public KindBuilder storage(StorageTraits storageTraits) {
    storage = storageTraits;
    return this;
  }

  /// Stores the objects in another version.
  public KindBuilder conversion(Conversion toStorage) {
    conversion = Optional.of(toStorage);
    return this;
  }

  /// Adds fields that are stored, but not served in the storage version. Other versions get what
  /// their [#conversion] returns.
  public KindBuilder hidden(HiddenField... fields) {
    hiddenFields.addAll(List.of(fields));
    return this;
  }

  /// Compares the `RawExtension` fields at these paths, which have no indexes, byte by byte.
  public KindBuilder embeddedJson(String... paths) {
    return hidden(new EmbeddedJsonTexts(List.of(paths)));
  }

  /// Sets how writes treat status, generation and resourceVersion.
  public KindBuilder traits(KindTraits kindTraits) {
    traits = kindTraits;
    return this;
  }

  /// Sets the strategy, for a kind that needs more than its traits.
  public KindBuilder strategy(Function<KindTraits, Strategy> factory) {
    strategy = (given, _) -> factory.apply(given);
    return this;
  }

  /// Sets a strategy that looks up other objects or permissions.
  public KindBuilder strategyWithLookups(BiFunction<KindTraits, ClusterLookups, Strategy> factory) {
    strategy = factory;
    return this;
  }

  /// Replaces the default rules for deletion.
  public KindBuilder deletion(DeletionStrategy own) {
    deletion = own;
    return this;
  }

  /// Adds the writes of other objects to the commit of each write.
  public KindBuilder relatedWrites(Function<ApiDependencies, RelatedWrites> factory) {
    relatedWrites = factory;
    return this;
  }

  public KindBuilder updateObserver(Function<ApiDependencies, UpdateObserver> factory) {
    updates = factory;
    return this;
  }

  public KindBuilder defaults(TypeDefault... more) {
    return defaults(List.of(more));
  }

  /// Adds the defaults of the types that belong to this kind.
  public KindBuilder defaults(List<TypeDefault> more) {
    defaults.addAll(more);
    return this;
  }

  public KindBuilder gatedFields(GatedFields... more) {
    return gatedFields(List.of(more));
  }

  /// Adds fields that writes drop while their feature gate is disabled.
  public KindBuilder gatedFields(List<? extends GatedFeature> more) {
    gatedFields.addAll(more);
    return this;
  }

  /// Sets the rule for names, by default a DNS subdomain.
  public KindBuilder nameRule(ObjectNameRule rule) {
    nameRule = rule;
    return this;
  }

  /// For kinds whose metadata upstream validates with apimachinery's function alone.
  public KindBuilder allowUnqualifiedFinalizers() {
    qualifiedFinalizers = false;
    return this;
  }

  /// Sets how an update validates metadata: see [MetadataRules#validateUpdate].
  ///
  /// @param subresource empty for updates of the object itself
  public KindBuilder metadataChecks(String subresource, Check... checks) {
    metadataChecks.put(subresource, List.of(checks));
    return this;
  }

  /// Sets the validation of everything but metadata.
  public KindBuilder rules(KindRules kindRules) {
    rules = kindRules;
    return this;
  }

  /// Sets the warnings about valid but questionable values.
  public KindBuilder warnings(KindWarnings kindWarnings) {
    warnings = kindWarnings;
    return this;
  }

  /// Sets the fields that server-side apply through a path cannot own, where they do not follow
  /// from the traits: upstream's `GetResetFields`.
  ///
  /// @param subresource empty for the object itself
  public KindBuilder resetFields(String subresource, ResetFields fields) {
    resetFields.put(subresource, fields);
    return this;
  }

  /// Sets the fields that field selectors can name, by default name and namespace.
  public KindBuilder fieldLabels(FieldLabels labels) {
    fieldLabels = labels;
    return this;
  }

  /// Sets what `kubectl get` prints.
  ///
  /// @param owner the class whose `.columns` file has the columns: see [TablePrinters]
  public KindBuilder table(Class<?> owner, CellPrinter cells) {
    printer = version -> TablePrinters.of(owner, cells, version);
    return this;
  }

  /// Turns the definition of a stable kind into that of one of its beta versions.
  public KindBuilder inVersion(BetaVersion beta, KubernetesVersion served) {
    GroupVersionKind stable = kind;
    conversion(new SameFieldsConversion(beta.address(), address()));
    kind = new GroupVersionKind(stable.group(), beta.address().version(), stable.kind());
    subresources.replaceAll(
        own ->
            own.kind().equals(stable)
                ? new SubresourceDefinition(own.name(), kind, own.hasForeignKind(), own.verbs())
                : own);
    deprecation = beta.deprecation(served, kind.kind());
    // The stable kind has registered them.
    defaults.clear();
    return beta.differences().apply(this);
  }

  public GroupVersionResource address() {
    return new GroupVersionResource(kind.group(), kind.version(), plural);
  }

  /// Returns the definition for control planes with these features. Their version may lack the
  /// kind.
  public KindDefinition build(KubernetesFeatures features) {
    StructSchema schema = KubernetesRelease.of(features).schemaOf(kind);
    Optional<FieldMapping> mapping = FieldMapping.of(conversion);
    StructSchema schemaOfRules =
        mapping
            .map(known -> GroupVersionKind.of(known.storage().apiVersion(), kind.kind()))
            .map(KubernetesRelease.of(features)::schemaOf)
            .orElse(schema);
    return new KindDefinition(
        features,
        new ResourceDefinition(
            address(),
            kind,
            new GroupVersionKind(kind.group(), kind.version(), kind.kind() + "List"),
            kind.kind().toLowerCase(Locale.ROOT),
            namespaced,
            verbs,
            shortNames,
            categories,
            subresources,
            schema,
            storagePath,
            storage),
        conversion,
        HiddenFields.of(hiddenFields),
        deprecation,
        bind(strategy, traits, mapping),
        defaults,
        disabledFields(List.copyOf(gatedFields), features, schemaOfRules),
        new MetadataRules(
            features.version(),
            namespaced,
            nameRule,
            qualifiedFinalizers,
            address().group().matches("api(extensions|registration)\\.k8s\\.io"),
            metadataChecks),
        rules,
        warnings,
        withDefaults(HashTables.copyOf(resetFields), traits),
        fieldLabels,
        printer.apply(features.version()),
        namespaced && OptionalApis.isDormant(features, address())
            ? new DeletionIgnoringFinalizers()
            : deletion,
        relatedWrites,
        updates,
        operations);
  }

  /// Lazy, because a start writes few kinds and reads the schemas of no others.
  private static Supplier<List<GatedFeature>> disabledFields(
      List<GatedFeature> gated, KubernetesFeatures features, StructSchema schema) {
    return new Lazy<>(
        () ->
            gated.stream()
                .filter(fields -> !features.isEnabled(fields.gate()))
                .map(fields -> fields.within(schema))
                .toList());
  }

  private static Function<ClusterLookups, Strategy> bind(
      BiFunction<KindTraits, ClusterLookups, Strategy> factory,
      KindTraits traits,
      Optional<FieldMapping> mapping) {
    return lookups -> {
      Strategy own = factory.apply(traits, lookups);
      return mapping.isPresent() ? new FieldMappingStrategy(own, mapping.get()) : own;
    };
  }

  private static Function<String, ResetFields> withDefaults(
      Map<String, ResetFields> own, KindTraits traits) {
    return subresource -> own.getOrDefault(subresource, defaultResetFields(traits, subresource));
  }

  private static ResetFields defaultResetFields(KindTraits traits, String subresource) {
    if (traits.status() == StatusRule.FREE) {
      return ResetFields.NONE;
    }
    return switch (subresource) {
      case "" -> ResetFields.only("status");
      case "status" ->
          switch (traits.statusMetadata()) {
            case ALL, ALL_BUT_OWNERS -> ResetFields.only("spec");
            case ALL_BUT_LABELS -> ResetFields.only("spec", "metadata.labels");
            case VERSION_ONLY, NONE -> ResetFields.only("spec", "metadata");
          };
      default -> ResetFields.NONE;
    };
  }

  private static List<String> words(Verb... verbs) {
    return Arrays.stream(verbs).map(Verb::word).filter(word -> !word.isEmpty()).toList();
  }
}
