package io.binnacle.admission.node;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.Status;
import java.util.function.Function;

/// Ends the check of a node's request with the status to respond with. Caught by [NodeRestriction].
final class Refusal extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Function<AdmissionRequest, Status> status;

  private Refusal(Function<AdmissionRequest, Status> status) {
    this.status = status;
  }

  /// A 403.
  ///
  /// @param reason kube-apiserver's words
  static Refusal of(String reason) {
    return new Refusal(request -> AdmissionErrors.forbidden(request, reason));
  }

  /// A 403 whose reason is a sentence about the node.
  static Refusal ofNode(String node, String predicate) {
    return of("node \"" + node + "\" " + predicate);
  }

  /// The 404 for an object that the request refers to.
  ///
  /// @param resource `pod` or `node`, as kube-apiserver calls them here
  static Refusal notFound(String resource, String name) {
    return new Refusal(_ -> AdmissionErrors.notFound(resource, name));
  }

  /// The 500 for a request that disagrees with the server's cache, which may only be behind.
  static Refusal forNow(String message) {
    return new Refusal(_ -> Status.failure(500, "", message));
  }

  Status status(AdmissionRequest request) {
    return status.apply(request);
  }
}
