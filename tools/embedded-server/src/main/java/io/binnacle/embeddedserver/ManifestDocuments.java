package io.binnacle.embeddedserver;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.Manifest;
import io.binnacle.manifests.ManifestException;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestText;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the objects of manifests, in the order in which they can be created.
final class ManifestDocuments {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestDocuments.class);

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
      ManifestText text = new ManifestText(manifest.source(), manifest.text());
      try {
        for (ManifestObject object : text.parse(ManifestDocuments::logWarning)) {
          documents.add(new Document(manifest.source(), object.forApply()));
        }
      } catch (ManifestException e) {
        throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
      }
    }
    // The sort is stable: objects for which the order does not matter keep that of the manifests.
    documents.sort(Comparator.comparingInt(Document::order));
    return documents;
  }

  /// See [io.binnacle.embedded.ControlPlaneProvider#readManifests].
  static List<Manifest> readFiles(String path) {
    try {
      return ManifestText.readAll(Path.of(path), ManifestDocuments::logWarning).stream()
          .map(file -> new Manifest(file.source(), file.text()))
          .toList();
    } catch (SpiException | InvalidPathException e) {
      throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
    }
  }

  private static void logWarning(String warning) {
    LOG.atWarn()
        .addKeyValue("warning", warning)
        .log("manifests read with a warning; check the files that the test loads");
  }
}
