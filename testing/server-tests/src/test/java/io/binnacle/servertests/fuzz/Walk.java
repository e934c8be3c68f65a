package io.binnacle.servertests.fuzz;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Makes requests for paths of every scope, right ones and such as nobody should send, over objects
/// that all have the names of namespaces. No node, pod or service among them has an address, so
/// that nothing is ever connected to.
final class Walk {
  static final ResourceCatalog CATALOG = BuiltInApis.catalog();

  private static final String POD =
      "'spec':{'containers':[{'name':'c','image':'i'}],'terminationGracePeriodSeconds':0}";
  private static final String TEMPLATE =
      "'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},"
          + POD
          + "}";

  private static final List<ObjectValue> OBJECTS =
      Stream.of(
              "'apiVersion':'v1','kind':'Namespace'",
              "'apiVersion':'v1','kind':'Node'",
              "'apiVersion':'v1','kind':'PersistentVolume','spec':{'capacity':{'storage':'1Gi'},"
                  + "'accessModes':['ReadWriteOnce'],'hostPath':{'path':'/x'}}",
              "'apiVersion':'rbac.authorization.k8s.io/v1','kind':'ClusterRole','rules':[]",
              "'apiVersion':'scheduling.k8s.io/v1','kind':'PriorityClass','value':1",
              "'apiVersion':'v1','kind':'ConfigMap'",
              "'apiVersion':'v1','kind':'Secret'",
              "'apiVersion':'v1','kind':'ServiceAccount'",
              "'apiVersion':'v1','kind':'Pod'," + POD,
              "'apiVersion':'v1','kind':'Service','spec':{'ports':[{'port':80}]}",
              "'apiVersion':'v1','kind':'Endpoints'",
              "'apiVersion':'rbac.authorization.k8s.io/v1','kind':'Role','rules':[]",
              "'apiVersion':'coordination.k8s.io/v1','kind':'Lease'",
              "'apiVersion':'policy/v1','kind':'PodDisruptionBudget','spec':{'minAvailable':0,"
                  + "'selector':{}}",
              "'apiVersion':'apps/v1','kind':'Deployment','spec':{" + TEMPLATE + "}")
          .map(Walk::object)
          .toList();

  /// What is posted to, or put at, a subresource, where that is not the object itself.
  private static final Map<String, ObjectValue> OF_SUBRESOURCES =
      Map.of(
          "eviction", object("'apiVersion':'policy/v1','kind':'Eviction'"),
          "binding",
              object("'apiVersion':'v1','kind':'Binding','target':{'kind':'Node','name':'x'}"),
          "token",
              object("'apiVersion':'authentication.k8s.io/v1','kind':'TokenRequest','spec':{}"),
          "scale", object("'apiVersion':'autoscaling/v1','kind':'Scale','spec':{'replicas':2}"));

  private final Choices choices;
  private final List<String> names;

  /// @param names of the namespaces that there are, and of all objects in them and outside
  Walk(Choices choices, List<String> names) {
    this.choices = choices;
    this.names = names;
  }

  /// An object with members written in JSON with single quotes.
  static ObjectValue object(String members) {
    String text = ("{" + members + "}").replace('\'', '"');
    return JsonReader.readStored(text.getBytes(StandardCharsets.UTF_8));
  }

  /// What creates the objects, first the namespaces.
  static List<RawRequest> planting(List<String> names) {
    List<RawRequest> all = new ArrayList<>();
    for (ObjectValue object : OBJECTS) {
      ResourceDefinition resource = resource(object);
      for (String name : names) {
        ObjectValue named = object.with("metadata", ObjectValue.of("name", Value.of(name)));
        for (String namespace : resource.namespaced() ? names : List.of("")) {
          all.add(
              request(
                  "POST",
                  root(resource)
                      + (namespace.isEmpty() ? "/" : "/namespaces/" + namespace + "/")
                      + resource.address().resource(),
                  Map.of(),
                  "application/json",
                  named,
                  ""));
        }
      }
    }
    return all;
  }

  /// What deletes the objects, the namespaces with all that is left in them.
  static List<RawRequest> clearing(List<String> names) {
    return planting(names).reversed().stream()
        .map(
            planted -> {
              ObjectValue object = JsonReader.readStored(planted.body().read());
              String name = object.text("metadata", "name").orElseThrow();
              return request(
                  "DELETE",
                  planted.path() + "/" + name,
                  Map.of(),
                  "application/json",
                  ObjectValue.empty(),
                  "");
            })
        .toList();
  }

  private static ResourceDefinition resource(ObjectValue object) {
    return CATALOG
        .ofKind(
            GroupVersionKind.of(
                object.text("apiVersion").orElseThrow(), object.text("kind").orElseThrow()))
        .orElseThrow();
  }

  private static String root(ResourceDefinition resource) {
    String group = resource.address().group();
    return (group.isEmpty() ? "/api/" : "/apis/" + group + "/") + resource.address().version();
  }

  /// Some request of the user whose authorization is recorded.
  RawRequest next() {
    ObjectValue planted = choices.onceIn(4) ? OBJECTS.getFirst() : choices.of(OBJECTS);
    ResourceDefinition resource =
        choices.onceIn(5) ? choices.of(List.copyOf(CATALOG.all())) : resource(planted);
    String subresource =
        choices.onceIn(4) && !resource.subresources().isEmpty()
            ? choices.of(resource.subresources()).name()
            : "";
    boolean watched = choices.onceIn(6);
    List<String> parts = new ArrayList<>();
    if (watched) {
      parts.add("watch");
    }
    if (resource.namespaced() != choices.onceIn(4)) {
      parts.add("namespaces");
      parts.add(name());
    }
    parts.add(resource.address().resource());
    boolean named = !subresource.isEmpty() || choices.flip();
    if (named) {
      parts.add(name());
    }
    if (!subresource.isEmpty()) {
      parts.add(subresource);
    }
    if (choices.onceIn(15)) {
      parts.add(choices.of("", "status", "finalize", "namespaces", name()));
    }
    String method = method(named && !OF_SUBRESOURCES.containsKey(subresource));
    String type =
        method.equals("PATCH")
            ? choices.of("application/merge-patch+json", "application/apply-patch+yaml")
            : "application/json";
    return request(
        method,
        (choices.onceIn(40) ? "/" : "") + root(resource) + "/" + String.join("/", parts),
        query(watched),
        type,
        body(OF_SUBRESOURCES.getOrDefault(subresource, planted)),
        RecordingAuthorizer.USER);
  }

  private String method(boolean ofObject) {
    if (choices.onceIn(6)) {
      return choices.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS");
    }
    return ofObject
        ? choices.of("GET", "GET", "PUT", "PATCH", "DELETE")
        : choices.of("GET", "GET", "POST", "POST", "DELETE");
  }

  private String name() {
    return choices.onceIn(20) ? choices.of("", "missing") : choices.of(names);
  }

  private Map<String, List<String>> query(boolean watched) {
    Map<String, List<String>> query = new LinkedHashMap<>();
    if (watched || choices.onceIn(5)) {
      query.put("watch", List.of(choices.of("true", "1", "", "no")));
      // A watch then says when it has told all that there is.
      query.put("sendInitialEvents", List.of("true"));
      query.put("resourceVersionMatch", List.of("NotOlderThan"));
      query.put("allowWatchBookmarks", List.of("true"));
    }
    if (choices.onceIn(4)) {
      String field = choices.of("metadata.name", "metadata.namespace");
      query.put("fieldSelector", List.of(field + choices.of("=", "==", "!=") + name()));
    }
    if (choices.onceIn(6)) {
      query.put("fieldManager", List.of("m"));
      query.put("force", List.of("true"));
    }
    if (choices.onceIn(10)) {
      query.put("dryRun", List.of("All"));
    }
    return query;
  }

  private ObjectValue body(ObjectValue object) {
    ObjectValue.Builder metadata = ObjectValue.builder();
    metadata.put(choices.onceIn(5) ? "generateName" : "name", name());
    if (choices.onceIn(3)) {
      metadata.put("namespace", name());
    }
    metadata.put("labels", ObjectValue.of("l", Value.of("v" + choices.below(100))));
    return object.with("metadata", metadata.build());
  }

  static RawRequest request(
      String method,
      String path,
      Map<String, List<String>> query,
      String type,
      ObjectValue body,
      String user) {
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("accept", List.of("application/json"));
    headers.put("content-type", List.of(type));
    if (!user.isEmpty()) {
      headers.put("impersonate-user", List.of(user));
    }
    boolean sends = !method.equals("GET") && !method.equals("DELETE");
    byte[] sent = sends ? JsonWriter.write(body) : new byte[0];
    return new RawRequest(
        method,
        path,
        new Query(query),
        new Headers(headers),
        () -> sent,
        InetAddress.getLoopbackAddress(),
        List.of());
  }
}
