package io.binnacle.discovery;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.discovery.OpenApi2Encoding.Part;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.DocumentNegotiation;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Serves the OpenAPI documents: in OpenAPI 3 one for each group version, and in OpenAPI 2 a single
/// one, each in JSON and in the protobuf that Go clients ask for. Documents are created on first
/// use. Those of the built-in resources are kept; those of custom resources only as long as clients
/// ask for them. Clients that request an OpenAPI 3 document by its hash can cache it indefinitely.
/// Thread-safe.
public final class OpenApiHandler implements PathHandler {
  private static final String V2 = "/openapi/v2";
  private static final String JSON = "application/json";
  private static final Duration KEPT = Duration.ofMinutes(1);

  /// The key of the only value in [#customDocuments].
  private static final String ONLY_KEY = "";

  /// The type that Go clients request. It is not a valid media type, so responses do not use it.
  private static final String REQUESTED_PROTOBUF =
      "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

  private static final List<String> V3_MEDIA_TYPES =
      List.of(
          JSON,
          OpenApi3Protobuf.MEDIA_TYPE,
          "application/com.github.proto-openapi.spec.v3@v1.0+protobuf");

  /// The date format of upstream's `Expires`, which names the time zone UTC instead of GMT.
  private static final DateTimeFormatter EXPIRY =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Supplier<ResourceCatalog> catalog;
  private final Supplier<RemoteApis> remoteApis;
  private final ResourceCatalog builtIn;
  private final BuiltInOpenApi documents;
  private final Clock clock;
  private final AtomicReference<OpenApiIndex> index = new AtomicReference<>();
  private final BoundedCache<String, CustomOpenApiDocuments> customDocuments =
      BoundedCache.whileUsed(KEPT);
  private final BoundedCache<String, byte[]> customOpenApi3 = BoundedCache.whileUsed(KEPT);
  private final BoundedCache<String, byte[]> protobufOpenApi3 = BoundedCache.whileUsed(KEPT);
  private final BoundedCache<String, Part> customOpenApi2 = BoundedCache.whileUsed(KEPT);
  private final BoundedCache<String, RemotePart> remoteOpenApi2 = BoundedCache.whileUsed(KEPT);

  /// The documents of other servers, merged.
  ///
  /// @param parameters the parameters that the document of the built-in resources lacks
  private record RemotePart(ObjectValue parameters, Part part) {}

  /// @param builtIn the catalog of the built-in resources
  /// @param catalog returns the current catalog
  /// @param remoteApis returns the APIs of other servers
  public OpenApiHandler(
      ResourceCatalog builtIn,
      Supplier<ResourceCatalog> catalog,
      Supplier<RemoteApis> remoteApis,
      Clock clock) {
    this.catalog = catalog;
    this.remoteApis = remoteApis;
    this.builtIn = builtIn;
    this.documents = BuiltInOpenApi.of(builtIn);
    this.clock = clock;
  }

  /// Drops the documents of custom resources that no client has requested recently. Runs until
  /// interrupted.
  public void run() throws InterruptedException {
    while (true) {
      Thread.sleep(KEPT);
      customDocuments.dropExpired();
      customOpenApi3.dropExpired();
      protobufOpenApi3.dropExpired();
      customOpenApi2.dropExpired();
      remoteOpenApi2.dropExpired();
    }
  }

  private OpenApiIndex index() {
    ResourceCatalog now = catalog.get();
    RemoteApis remote = remoteApis.get();
    return index.updateAndGet(
        known ->
            known != null && known.isFor(now, remote)
                ? known
                : new OpenApiIndex(now, remote, documents.names()));
  }

  @Override
  public Optional<Response> answer(RawRequest request) {
    String path = request.path();
    if (path.equals(OpenApiIndex.V3)) {
      OpenApiIndex current = index();
      return Optional.of(current.tag().answer(request, JSON, () -> List.of(current.json())));
    }
    if (path.startsWith(OpenApiIndex.V3 + "/")) {
      String name = path.substring(OpenApiIndex.V3.length() + 1);
      OpenApiIndex current = index();
      return Optional.of(
          current
              .tag(name)
              .map(tag -> answerOpenApi3(name, tag, current, request))
              .orElse(new Response.Content(404, "", List.of(), List.of())));
    }
    return path.equals(V2) ? Optional.of(answerOpenApi2(request)) : Optional.empty();
  }

  private Response answerOpenApi3(
      String name, EntityTag tag, OpenApiIndex current, RawRequest request) {
    Optional<String> requested =
        DocumentNegotiation.preferredMediaType(request.headers(), V3_MEDIA_TYPES);
    if (requested.isEmpty()) {
      return notAcceptable();
    }
    boolean isJson = requested.get().equals(JSON);
    String mediaType = isJson ? JSON : OpenApi3Protobuf.MEDIA_TYPE;
    Optional<String> hash = request.query().first("hash").filter(value -> !value.isEmpty());
    if (hash.isPresent() && !hash.get().equals(tag.hash())) {
      return tag.redirect(mediaType, current.address(name));
    }
    Response answer =
        tag.answer(
            request,
            mediaType,
            () ->
                List.of(
                    isJson
                        ? openApi3(name, tag, current)
                        : openApi3InProtobuf(name, tag, current)));
    if (hash.isEmpty()) {
      return answer;
    }
    String expiry = EXPIRY.format(clock.instant().atZone(ZoneOffset.UTC).plusYears(1));
    return answer.withHeaders(
        List.of(new Header("Cache-Control", "public, immutable"), new Header("Expires", expiry)));
  }

  private byte[] openApi3(String name, EntityTag tag, OpenApiIndex current) {
    Optional<RemoteVersion.OpenApi2> remote = current.documentToConvert(name);
    if (remote.isPresent()) {
      return customOpenApi3.get(
          tag.hash(), _ -> JsonWriter.write(OpenApi2Converter.toOpenApi3(remote.get())));
    }
    if (documents.names().contains(name)) {
      return documents.openApi3(name);
    }
    return customOpenApi3.get(
        tag.hash(),
        _ ->
            JsonWriter.write(
                customDocuments()
                    .openApi3(current.customResources(name.substring("apis/".length())))));
  }

  private byte[] openApi3InProtobuf(String name, EntityTag tag, OpenApiIndex current) {
    return protobufOpenApi3.get(
        tag.hash(),
        _ -> OpenApi3Protobuf.encode(JsonReader.readStored(openApi3(name, tag, current))));
  }

  private CustomOpenApiDocuments customDocuments() {
    return customDocuments.get(ONLY_KEY, _ -> new CustomOpenApiDocuments(builtIn));
  }

  private Response answerOpenApi2(RawRequest request) {
    Optional<String> mediaType =
        DocumentNegotiation.preferredMediaType(
            request.headers(), List.of(JSON, REQUESTED_PROTOBUF, OpenApi2Protobuf.MEDIA_TYPE));
    if (mediaType.isEmpty()) {
      return notAcceptable();
    }
    OpenApi2Encoding encoding =
        mediaType.get().equals(JSON) ? new OpenApi2Json() : new OpenApi2Protobuf();
    OpenApiIndex current = index();
    return current
        .openApi2Tag()
        .answer(request, encoding.mediaType(), () -> openApi2(encoding, current));
  }

  private List<byte[]> openApi2(OpenApi2Encoding encoding, OpenApiIndex current) {
    BuiltInOpenApi.OpenApi2 known = documents.openApi2(encoding);
    List<Part> parts = new ArrayList<>();
    for (ServedResource resource : current.customResources()) {
      String key = encoding.mediaType() + " " + CustomOpenApiDocuments.identity(resource);
      parts.add(
          customOpenApi2.get(
              key,
              _ -> {
                CustomOpenApiDocuments.OpenApi2Part part =
                    customDocuments().openApi2(resource, known.definitionNames());
                return encoding.encodePart(part.paths(), part.definitions());
              }));
    }
    ObjectValue otherMembers = known.otherMembers();
    if (!current.remoteDocuments().isEmpty()) {
      RemotePart remote =
          remoteOpenApi2.get(
              encoding.mediaType() + " " + current.openApi2Tag().hash(),
              _ -> mergeRemote(encoding, current));
      parts.add(remote.part());
      ObjectValue.Builder parameters =
          ObjectValue.builder()
              .putAll(otherMembers.object("parameters").orElse(ObjectValue.empty()));
      otherMembers =
          otherMembers.with("parameters", parameters.putAll(remote.parameters()).build());
    }
    parts.add(known.part());
    return encoding.document(otherMembers, parts);
  }

  private RemotePart mergeRemote(OpenApi2Encoding encoding, OpenApiIndex current) {
    BuiltInOpenApi.OpenApi2 own = documents.openApi2(new OpenApi2Json());
    // Of custom resources, only the names matter: no other server's definition may take them.
    ObjectValue.Builder definitions = ObjectValue.builder();
    current.customResources().stream()
        .flatMap(CustomOpenApiDocuments::definitionNames)
        .forEach(name -> definitions.put(name, NullValue.NULL));
    OpenApi2Merger merger =
        new OpenApi2Merger(
            definitions.putAll(OpenApi2Json.definitions(own.part())).build(),
            own.otherMembers().object("parameters").orElse(ObjectValue.empty()));
    current.remoteDocuments().forEach(merger::add);
    return new RemotePart(
        merger.parameters(), encoding.encodePart(merger.paths(), merger.definitions()));
  }

  /// Returns 406 Not Acceptable, with an empty body as upstream.
  private static Response notAcceptable() {
    return new Response.Content(406, "", List.of(new Header("Vary", "Accept")), List.of());
  }
}
