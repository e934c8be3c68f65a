package io.binnacle.admission;

import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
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
  public static Status forbidden(AdmissionRequest request, String reason, Status.Cause... causes) {
    return forbidden(request.resource(), name(request), reason, causes);
  }

  /// Returns a 403 that names only the resource if `name` is empty.
  public static Status forbidden(
      GroupVersionResource resource, String name, String reason, Status.Cause... causes) {
    String object =
        resource.qualifiedResource() + (name.isEmpty() ? "" : " " + FieldError.quote(name));
    Status.Details details =
        new Status.Details(name, resource.group(), resource.resource(), "", List.of(causes), 0);
    return new Status(403, "Forbidden", object + " is forbidden: " + reason, Optional.of(details));
  }

  public static Verdict deny(AdmissionRequest request, String reason) {
    return new Verdict.Denied(forbidden(request, reason));
  }

  public static Mutation denyMutation(AdmissionRequest request, String reason) {
    return new Mutation.Denied(forbidden(request, reason));
  }

  /// Returns the 404 for an object of the core group that a request refers to.
  public static Status notFound(String resource, String name) {
    return new Status(
        404,
        "NotFound",
        resource + " " + FieldError.quote(name) + " not found",
        Optional.of(Status.Details.of(name, "", resource)));
  }

  private static String name(AdmissionRequest request) {
    return Stream.of(AdmissionRequests.name(request), object(request).metadata().generateName())
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse(NAMELESS);
  }
}
