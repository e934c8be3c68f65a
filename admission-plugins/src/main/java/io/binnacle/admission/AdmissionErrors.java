package io.binnacle.admission;

import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the errors of admission plugins, in kube-apiserver's format.
public final class AdmissionErrors {
  /// The name in the error for an object without a name.
  private static final String NAMELESS = "Unknown";

  private AdmissionErrors() {}

  /// Returns a 403 that names the object by its name, or by its `generateName` if it has no name
  /// yet.
  public static Status forbidden(AdmissionRequest request, String reason) {
    GroupVersionResource resource = request.resource();
    String name = name(request);
    return new Status(
        403,
        "Forbidden",
        resource.qualifiedResource() + " \"" + name + "\" is forbidden: " + reason,
        Optional.of(Status.Details.of(name, resource.group(), resource.resource())));
  }

  /// Returns a 403 with all distinct reasons; empty if there are no reasons. Several reasons are
  /// listed in brackets, as Go's `Aggregate` does.
  public static Optional<Status> forbidden(AdmissionRequest request, List<String> reasons) {
    List<String> distinct = List.copyOf(new LinkedHashSet<>(reasons));
    return switch (distinct.size()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(forbidden(request, distinct.getFirst()));
      default -> Optional.of(forbidden(request, distinct.toString()));
    };
  }

  public static Verdict deny(AdmissionRequest request, String reason) {
    return new Verdict.Denied(forbidden(request, reason));
  }

  public static Mutation denyMutation(AdmissionRequest request, String reason) {
    return new Mutation.Denied(forbidden(request, reason));
  }

  /// Returns the 404 for a request in a namespace that does not exist.
  public static Status namespaceNotFound(String namespace) {
    return new Status(
        404,
        "NotFound",
        "namespaces \"" + namespace + "\" not found",
        Optional.of(Status.Details.of(namespace, "", "namespaces")));
  }

  private static String name(AdmissionRequest request) {
    return Stream.of(AdmissionRequests.name(request), object(request).metadata().generateName())
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse(NAMELESS);
  }
}
