package io.binnacle.authz.node;

import io.binnacle.apimachinery.hash.SeededHash;

/// An object that can be related to a node.
///
/// @param namespace empty for cluster-scoped objects
record RelatedObject(Kind kind, String namespace, String name) {
  enum Kind {
    POD,
    SECRET,
    CONFIG_MAP,
    SERVICE_ACCOUNT,
    CLAIM,
    RESOURCE_CLAIM,
    VOLUME,
    ATTACHMENT,
    RESOURCE_SLICE,
    POD_CERTIFICATE_REQUEST
  }

  @Override
  public int hashCode() {
    return SeededHash.of(kind, namespace, name);
  }
}
