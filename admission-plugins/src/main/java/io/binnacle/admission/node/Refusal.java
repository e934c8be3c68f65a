package io.binnacle.admission.node;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.Status;
import java.util.Optional;

/// Ends the check of a node's request with the status to respond with. Caught by [NodeRestriction].
final class Refusal extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Status status;

  private Refusal(Status status) {
    super(status.message());
    this.status = status;
  }

  /// A 403.
  ///
  /// @param reason kube-apiserver's words
  static Refusal of(AdmissionRequest request, String reason) {
    return new Refusal(AdmissionErrors.forbidden(request, reason));
  }

  /// The 404 for an object that the request refers to.
  ///
  /// @param resource `pod` or `node`, as kube-apiserver calls them here
  static Refusal notFound(String resource, String name) {
    return new Refusal(
        new Status(
            404,
            "NotFound",
            resource + " \"" + name + "\" not found",
            Optional.of(Status.Details.of(name, "", resource))));
  }

  /// The 500 for a request that disagrees with the server's cache, which may only be behind.
  static Refusal forNow(String message) {
    return new Refusal(new Status(500, "", message, Optional.empty()));
  }

  Status status() {
    return status;
  }
}
