package io.binnacle.cli.embedded;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.Manifest;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the objects of manifests, in the order in which they can be created.
final class ManifestDocuments {
  private static final Pattern SEPARATOR = Pattern.compile("(?m)^---(?=\\s|$)");
  private static final Pattern NO_CONTENT = Pattern.compile("(?m)\\A(\\s|#.*$)*+\\z");

  /// The fields that exported objects have and that are removed before an object is applied.
  private static final List<String> SET_BY_THE_SERVER =
      List.of("managedFields", "resourceVersion", "uid", "generation", "creationTimestamp");

  private ManifestDocuments() {}

  /// An object and where it comes from.
  record Document(String source, ObjectValue object) {
    String apiVersion() {
      return object.text("apiVersion").orElse("");
    }

    String kind() {
      return object.text("kind").orElse("");
    }

    String name() {
      return object.text("metadata", "name").orElse("");
    }

    boolean isDefinition() {
      return kind().equals("CustomResourceDefinition")
          && apiVersion().startsWith("apiextensions.k8s.io/");
    }

    /// Definitions and namespaces come first, since other objects may need them. Webhook
    /// configurations come last, since the webhooks may reject other objects.
    private int order() {
      if (isDefinition()) {
        return 0;
      }
      if (kind().equals("Namespace")) {
        return 1;
      }
      return kind().endsWith("WebhookConfiguration") ? 3 : 2;
    }

    ControlPlaneException failed(String message) {
      return new ControlPlaneException(source + ": " + kind() + " \"" + name() + "\": " + message);
    }
  }

  static List<Document> read(List<Manifest> manifests) {
    List<Document> documents = new ArrayList<>();
    for (Manifest manifest : manifests) {
      for (String text : SEPARATOR.split(manifest.text(), -1)) {
        if (NO_CONTENT.matcher(text).find()) {
          continue;
        }
        try {
          add(manifest.source(), YamlReader.parse(text).value(), documents);
        } catch (MalformedException e) {
          throw new ControlPlaneException(manifest.source() + ": " + e.getMessage(), e);
        }
      }
    }
    // The sort is stable: objects for which the order does not matter keep that of the manifests.
    documents.sort(Comparator.comparingInt(Document::order));
    return documents;
  }

  private static void add(String source, Value value, List<Document> documents) {
    if (!(value instanceof ObjectValue object)
        || object.text("apiVersion").isEmpty()
        || object.text("kind").isEmpty()) {
      throw new ControlPlaneException(
          source + ": a document is not a Kubernetes object: it has no apiVersion or no kind");
    }
    if (object.text("kind").orElse("").endsWith("List") && object.has("items")) {
      object.items("items").forEach(item -> add(source, item, documents));
      return;
    }
    // The file is the kustomization itself, which is no object.
    if (object.text("apiVersion").orElse("").startsWith("kustomize.config.k8s.io/")) {
      return;
    }
    ObjectValue applied = object;
    for (String field : SET_BY_THE_SERVER) {
      applied = applied.withoutAt("metadata", field);
    }
    documents.add(new Document(source, applied));
  }
}
