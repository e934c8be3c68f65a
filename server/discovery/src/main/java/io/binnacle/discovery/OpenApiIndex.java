package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// The names of the OpenAPI documents with their hashes. A hash is computed not from the document,
/// which takes long to create, but from what determines its content: the version of the server and
/// the CustomResourceDefinitions. It is the same on all servers. Immutable.
final class OpenApiIndex {
  static final String V3 = "/openapi/v3";
  private static final String V2 = "/openapi/v2";

  private static final String BUILD =
      Objects.requireNonNullElse(
          OpenApiIndex.class.getPackage().getImplementationVersion(), "unpackaged classes");

  private final ResourceCatalog catalog;
  private final RemoteApis remoteApis;
  private final List<ServedResource> customResources;
  private final SortedMap<String, EntityTag> tags = new TreeMap<>();
  private final EntityTag openApi2Tag;
  private final byte[] json;
  private final EntityTag tag;

  /// @param remoteApis the APIs of other servers
  /// @param builtIn the names of the OpenAPI 3 documents of the built-in resources
  OpenApiIndex(ResourceCatalog catalog, RemoteApis remoteApis, SortedSet<String> builtIn) {
    this.catalog = catalog;
    this.remoteApis = remoteApis;
    this.customResources =
        catalog.allServed().stream()
            .filter(resource -> resource.customResourceDefinition().isPresent())
            .toList();
    Map<String, StringBuilder> identities = new TreeMap<>();
    StringBuilder allIdentities = new StringBuilder();
    for (ServedResource resource : customResources) {
      String identity = " " + CustomOpenApiDocuments.identity(resource);
      allIdentities.append(identity);
      identities
          .computeIfAbsent(
              "apis/" + resource.definition().kind().apiVersion(), _ -> new StringBuilder())
          .append(identity);
    }
    identities.forEach((name, text) -> tags.put(name, tag(name, text.toString())));
    builtIn.forEach(name -> tags.put(name, tag(name, "")));
    SortedMap<String, String> addresses = new TreeMap<>();
    for (RemoteVersion remote : remoteApis.versions()) {
      String name = "apis/" + remote.group() + "/" + remote.version();
      tags.remove(name);
      remote.openApi2ToConvert().ifPresent(source -> tags.put(name, tag(name, source.hash())));
      remote.openApi3().ifPresent(address -> addresses.put(name, address));
      remote.openApi2().ifPresent(document -> allIdentities.append(' ').append(document.hash()));
    }
    this.openApi2Tag = tag(V2, allIdentities.toString());
    tags.keySet().forEach(name -> addresses.put(name, address(name)));
    ObjectValue.Builder paths = ObjectValue.builder(addresses.size());
    addresses.forEach(
        (name, address) ->
            paths.append(name, ObjectValue.of("serverRelativeURL", Value.of(address))));
    this.json = JsonWriter.write(ObjectValue.of("paths", paths.build()));
    this.tag = new EntityTag(CachedDocument.hash(json));
  }

  private EntityTag tag(String name, String identities) {
    String text = name + " " + catalog.features().version().gitVersion() + " " + BUILD + identities;
    return new EntityTag(CachedDocument.hash(text.getBytes(StandardCharsets.UTF_8)));
  }

  /// Returns whether this is the index of a catalog and of the APIs of other servers.
  boolean isFor(ResourceCatalog other, RemoteApis others) {
    return other.generation() == catalog.generation()
        && others.generation() == remoteApis.generation();
  }

  /// Returns the OpenAPI 2 documents of other servers.
  List<RemoteVersion.OpenApi2> remoteDocuments() {
    return remoteApis.versions().stream().flatMap(remote -> remote.openApi2().stream()).toList();
  }

  /// Returns another server's document if the OpenAPI 3 document of this name is converted from it.
  Optional<RemoteVersion.OpenApi2> documentToConvert(String name) {
    return remoteApis.documentToConvert(name);
  }

  /// Returns the custom resources in discovery order.
  List<ServedResource> customResources() {
    return customResources;
  }

  /// Returns the custom resources of a group and version, as in `example.com/v1`.
  List<ServedResource> customResources(String groupVersion) {
    int slash = groupVersion.indexOf('/');
    return catalog.of(groupVersion.substring(0, slash), groupVersion.substring(slash + 1));
  }

  /// Returns the hash of an OpenAPI 3 document; empty if there is none of this name.
  Optional<EntityTag> tag(String name) {
    return Optional.ofNullable(tags.get(name));
  }

  /// Returns the path of an OpenAPI 3 document with its hash, by which clients can cache it
  /// forever.
  String address(String name) {
    return V3 + "/" + name + "?hash=" + tag(name).orElseThrow().hash();
  }

  /// Returns the hash of the OpenAPI 2 document.
  EntityTag openApi2Tag() {
    return openApi2Tag;
  }

  /// Returns the list of the OpenAPI 3 documents, encoded.
  byte[] json() {
    return json;
  }

  /// Returns the hash of [#json].
  EntityTag tag() {
    return tag;
  }
}
