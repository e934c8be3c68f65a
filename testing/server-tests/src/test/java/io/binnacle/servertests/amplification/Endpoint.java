package io.binnacle.servertests.amplification;

import static io.binnacle.servertests.amplification.SweptCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Checkout;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Where objects of one kind are sent.
///
/// @param stored the resource, if the sweep stores its objects
/// @param samples valid objects to start from
record Endpoint(
    GroupVersionKind kind,
    StructSchema schema,
    String method,
    String path,
    Optional<ResourceDefinition> stored,
    List<ObjectValue> samples) {
  private static final String SAMPLES =
      "testing/compatibility/src/test/resources/io/binnacle/compatibility/differential/samples.yaml";

  /// The server would connect to the addresses in these fields, so they get only dry runs.
  private static final Set<String> CONNECTING =
      Set.of(
          "MutatingWebhookConfiguration.webhooks",
          "ValidatingWebhookConfiguration.webhooks",
          "APIService.spec.service",
          "CustomResourceDefinition.spec.conversion");

  /// Returns an endpoint for each kind that clients can write. Pods come first, so that the types
  /// which they share with other kinds are swept where the scheduler and the node see them.
  static List<Endpoint> all(ResourceCatalog catalog) throws Exception {
    String yaml =
        Files.readString(Checkout.resolve(SAMPLES)).replace("$name", SweptCluster.NAMESPACE);
    List<ObjectValue> samples =
        new ArrayList<>(((ObjectValue) YamlReader.parse(yaml).value()).objects("objects"));
    samples.addAll(Examples.read("samples.yaml").objects("objects"));
    Map<GroupVersionKind, Endpoint> byKind = new LinkedHashMap<>();
    for (ResourceDefinition resource : catalog.all()) {
      if (resource.supports("create")) {
        byKind.put(
            resource.kind(),
            new Endpoint(
                resource.kind(),
                resource.schema(),
                "POST",
                collectionOf(resource),
                Optional.of(resource).filter(ResourceDefinition::isStored),
                samplesOf(resource.kind(), resource.isStored() ? "web" : "", samples)));
      }
      for (SubresourceDefinition sub : resource.subresources()) {
        if (sub.hasForeignKind()) {
          byKind.putIfAbsent(
              sub.kind(),
              new Endpoint(
                  sub.kind(),
                  BuiltInSchemas.of(catalog.features().version(), sub.kind()),
                  sub.verbs().contains("create") ? "POST" : "PUT",
                  collectionOf(resource) + "/a/" + sub.name(),
                  Optional.empty(),
                  samplesOf(sub.kind(), "a", samples)));
        }
      }
    }
    return byKind.values().stream()
        .sorted(Comparator.comparing(endpoint -> !endpoint.kind().kind().equals("Pod")))
        .toList();
  }

  /// Returns the samples of all versions of a kind, those of its own version first.
  private static List<ObjectValue> samplesOf(
      GroupVersionKind kind, String name, List<ObjectValue> samples) {
    List<ObjectValue> found =
        samples.stream()
            .filter(sample -> sample.hasTextAt(kind.kind(), "kind"))
            .sorted(Comparator.comparing(sample -> !isOfKind(sample, kind)))
            .map(sample -> sample.with("apiVersion", Value.of(kind.apiVersion())))
            .map(
                sample ->
                    !name.isEmpty() && sample.text("metadata", "name").orElse("web").equals("web")
                        ? sample.withAt(Value.of(name), "metadata", "name")
                        : sample)
            .toList();
    assertThat(found).as("samples of %s in %s", kind, SAMPLES).isNotEmpty();
    return found;
  }

  static boolean isOfKind(ObjectValue object, GroupVersionKind kind) {
    return object.hasTextAt(kind.kind(), "kind")
        && object.hasTextAt(kind.apiVersion(), "apiVersion");
  }

  static String collectionOf(ResourceDefinition resource) {
    return (resource.address().group().isEmpty() ? "/api/" : "/apis/")
        + resource.kind().apiVersion()
        + (resource.namespaced() ? "/namespaces/" + SweptCluster.NAMESPACE : "")
        + "/"
        + resource.address().resource();
  }

  static RawRequest deletion(String path) {
    return request(
        "DELETE",
        path,
        "",
        ObjectValue.of("gracePeriodSeconds", Value.of(0))
            .with("propagationPolicy", Value.of("Background")));
  }

  /// Returns the cheapest requests that validate all of an object.
  Scenario validationOf(ObjectValue object) {
    return subresourcesOf(object).isEmpty() ? dryRun(object) : lifeOf(object);
  }

  /// Returns requests that create an object, write its subresources, update, print and delete it.
  Scenario lifeOf(ObjectValue object) {
    if (stored.isEmpty() || connects(object)) {
      return dryRun(object);
    }
    String own = path + "/" + object.text("metadata", "name").orElseThrow();
    List<RawRequest> requests = new ArrayList<>();
    requests.add(
        request(
            method, path, "", object.withoutAt("status").withoutAt("spec", "ephemeralContainers")));
    for (String subresource : subresourcesOf(object)) {
      // The second request is compared with a large stored object.
      requests.addAll(
          Collections.nCopies(2, request("PATCH", own + "/" + subresource, "", object)));
    }
    requests.add(
        request(
            "PATCH",
            own,
            "",
            ObjectValue.empty().withAt(Value.of("yes"), "metadata", "labels", "updated")));
    requests.add(
        request("GET", own, "", ObjectValue.empty())
            .withHeaders(
                new Headers(
                    Map.of("accept", List.of("application/json;as=Table;g=meta.k8s.io;v=v1")))));
    requests.add(deletion(own));
    return new Scenario(requests, JsonWriter.write(object).length, Optional.of(own));
  }

  private boolean connects(ObjectValue object) {
    ObjectValue byKind = ObjectValue.of(kind.kind(), object);
    return CONNECTING.stream().anyMatch(field -> byKind.at(field.split("\\.", -1)).isPresent());
  }

  private List<String> subresourcesOf(ObjectValue object) {
    if (object.at("spec", "ephemeralContainers").isPresent()) {
      return List.of("ephemeralcontainers");
    }
    return object.has("status")
            && stored.flatMap(resource -> resource.subresource("status")).isPresent()
        ? List.of("status")
        : List.of();
  }

  private Scenario dryRun(ObjectValue object) {
    return new Scenario(
        List.of(request(method, path, "dryRun=All", object)),
        JsonWriter.write(object).length,
        Optional.empty());
  }
}
