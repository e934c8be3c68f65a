package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.hash.Sha256;

/// The name of a container image, completed as container runtimes do.
///
/// @param repository the repository with its registry, e.g. `docker.io/library/nginx`
/// @param reference the tag with a colon, or the digest with an `@`
record ContainerImage(String repository, String reference) {

  static ContainerImage parse(String image) {
    int digest = image.indexOf('@');
    int tag = image.indexOf(':', image.lastIndexOf('/') + 1);
    int end = digest >= 0 ? digest : tag >= 0 ? tag : image.length();
    String repository = image.substring(0, digest >= 0 && tag >= 0 ? Math.min(tag, end) : end);
    int slash = repository.indexOf('/');
    String first = slash < 0 ? "" : repository.substring(0, slash);
    boolean hasRegistry = first.contains(".") || first.contains(":") || first.equals("localhost");
    String registry = hasRegistry ? "" : slash < 0 ? "docker.io/library/" : "docker.io/";
    return new ContainerImage(
        registry + repository, end == image.length() ? ":latest" : image.substring(end));
  }

  /// Returns the `image` in the status of a container.
  String name() {
    return repository + reference;
  }

  /// Returns the `imageID` in the status of a container, with a digest made from the name.
  String id() {
    return reference.startsWith("@") ? name() : repository + "@sha256:" + Sha256.hex(name());
  }
}
