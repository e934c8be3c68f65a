package io.binnacle.manifests;

import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.Restoration;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes the objects of manifests through the request pipeline. Confined to one thread.
public final class ManifestClient {
  public static final String FIELD_MANAGER = "manifests";
  private static final Pattern NOT_APPLICABLE =
      Pattern.compile("failed to create typed patch object \\(.*?\\): (.*)", Pattern.DOTALL);
  private static final Pattern SERVER_METADATA =
      Pattern.compile(
          "managedFields must be nil|uid mismatch|metadata\\.uid: |the object has been modified");

  private final LoopbackClient plain;
  private final LoopbackClient strict;
  private final LoopbackClient dryRun;
  private final LoopbackClient restoring;
  private final List<String> warnings = new ArrayList<>();

  public ManifestClient(ObjectReader objects, Function<RawRequest, Response> pipeline) {
    this(objects, pipeline, FIELD_MANAGER);
  }

  public ManifestClient(
      ObjectReader objects, Function<RawRequest, Response> pipeline, String fieldManager) {
    Function<RawRequest, Response> noting = pipeline.andThen(this::noteWarnings);
    plain = new LoopbackClient(objects, fieldManager, pipeline);
    strict =
        new LoopbackClient(
            objects,
            fieldManager,
            request -> noting.apply(request.withParameter("fieldValidation", "Strict")));
    dryRun = new LoopbackClient(objects, fieldManager, noting).forDryRun();
    restoring =
        new LoopbackClient(
            objects,
            fieldManager,
            request ->
                Restoration.during(Restoration.Origin.CONFIGURATION, () -> noting.apply(request)));
  }

  private Response noteWarnings(Response response) {
    for (Header header : response.headers()) {
      if (header.name().equals("Warning")) {
        warnings.add(
            header.value().replaceFirst("^299 - \"(.*)\"$", "$1").replaceAll("\\\\(.)", "$1"));
      }
    }
    return response;
  }

  /// Returns the server's warnings since the last call.
  public List<String> takeWarnings() {
    List<String> taken = List.copyOf(warnings);
    warnings.clear();
    return taken;
  }

  /// A client for requests other than the write of a manifest.
  public ControllerClient requests() {
    return plain;
  }

  /// Stores an exported object with its UID, generation, timestamps and status.
  public ObjectValue restore(GroupVersionResource resource, ObjectValue object) throws ApiFailure {
    return restoring.create(resource, Metadata.text(object, "namespace"), object);
  }

  public ObjectValue create(GroupVersionResource resource, ObjectValue object) throws ApiFailure {
    return strict.create(resource, Metadata.text(object, "namespace"), object);
  }

  /// Checks an object as a new one, whether or not it exists, and stores nothing.
  public ObjectValue dryRunCreate(GroupVersionResource resource, ObjectValue object)
      throws ApiFailure {
    try {
      return dryRun.create(resource, Metadata.text(object, "namespace"), object);
    } catch (ApiFailure e) {
      // The server finds this out last.
      if (e.status().reason().equals("AlreadyExists")) {
        return object;
      }
      throw e;
    }
  }

  /// Applies an object on the server side, or creates it if it has only a `generateName`.
  public ObjectValue apply(GroupVersionResource resource, ObjectValue object) throws ApiFailure {
    String namespace = Metadata.text(object, "namespace");
    if (Metadata.name(object).isEmpty()) {
      return strict.create(resource, namespace, object);
    }
    try {
      return strict.apply(resource, "", object);
    } catch (ApiFailure e) {
      rethrowUnlessOnlyApplyFails(e);
      ObjectKey key = new ObjectKey(namespace, Metadata.name(object));
      return plain.fetch(resource, key, "").isEmpty()
          ? strict.create(resource, namespace, object)
          : strict.patch(resource, key, "", Patch.merge(object));
    }
  }

  /// Whether no other client has created or changed an object.
  static boolean isOnlyManagerOf(ObjectValue stored) {
    return stored.objects("metadata", "managedFields").stream()
        .allMatch(entry -> entry.hasTextAt(FIELD_MANAGER, "manager"));
  }

  /// Returns what server-side apply would store, and stores nothing. Drops the server's warnings.
  public ObjectValue dryRunApply(GroupVersionResource resource, ObjectValue object)
      throws ApiFailure {
    int known = warnings.size();
    try {
      return dryRun.apply(resource, "", object);
    } finally {
      warnings.subList(known, warnings.size()).clear();
    }
  }

  /// Checks a patch, and stores nothing. Drops the server's warnings.
  public void dryRunPatch(GroupVersionResource resource, ObjectKey key, Patch patch)
      throws ApiFailure {
    plain.forDryRun().patch(resource, key, "", patch);
  }

  /// Returns why server-side apply cannot express an object or rejects its metadata, and stores
  /// nothing.
  public Optional<String> whyNotApplicable(GroupVersionResource resource, ObjectValue object) {
    try {
      dryRunApply(resource, object);
      return Optional.empty();
    } catch (ApiFailure e) {
      String message = e.status().message();
      Matcher reason = NOT_APPLICABLE.matcher(message);
      return reason.find()
          ? Optional.of(reason.group(1))
          : Optional.of(message).filter(SERVER_METADATA.asPredicate());
    }
  }

  /// Replaces the version of an object that its `resourceVersion` names.
  public ObjectValue replace(GroupVersionResource resource, ObjectValue object) throws ApiFailure {
    return strict.update(resource, "", object);
  }

  void applyStatus(GroupVersionResource resource, ObjectValue object) throws ApiFailure {
    try {
      strict.apply(resource, "status", object);
    } catch (ApiFailure e) {
      rethrowUnlessOnlyApplyFails(e);
      ObjectKey key = new ObjectKey(Metadata.text(object, "namespace"), Metadata.name(object));
      strict.patch(resource, key, "status", Patch.merge(object));
    }
  }

  /// Server-side apply cannot express some objects that `kubectl apply` accepts, such as one that
  /// repeats an environment variable.
  private static void rethrowUnlessOnlyApplyFails(ApiFailure failure) throws ApiFailure {
    if (!NOT_APPLICABLE.matcher(failure.status().message()).find()) {
      throw failure;
    }
  }

  /// Creates an object of the core group that has only a name, unless it exists.
  void createIfMissing(String resource, String kind, ObjectKey key) throws ApiFailure {
    ObjectValue object =
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", kind)
            .put("metadata", ObjectValue.of("name", Value.of(key.name())))
            .build();
    try {
      plain.create(GroupVersionResource.core(resource), key.namespace(), object);
    } catch (ApiFailure e) {
      if (!e.status().reason().equals("AlreadyExists")) {
        throw e;
      }
    }
  }
}
