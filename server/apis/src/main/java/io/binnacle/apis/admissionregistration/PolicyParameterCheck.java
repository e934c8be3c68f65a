package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Requires permission to read the parameter objects that an admission policy or its binding refers
/// to, as kube-apiserver does: a policy's expressions can reveal them in error messages.
/// Thread-safe.
public final class PolicyParameterCheck {
  private static final String GROUP = "admissionregistration.k8s.io";
  private static final String ANY = "*";

  private final AuthorizationChain authorization;
  private final ObjectReader objects;
  private final Function<GroupVersionKind, Optional<GroupVersionResource>> resourceOfKind;

  /// @param resourceOfKind finds the resource of a kind
  public PolicyParameterCheck(
      AuthorizationChain authorization,
      ObjectReader objects,
      Function<GroupVersionKind, Optional<GroupVersionResource>> resourceOfKind) {
    this.authorization = authorization;
    this.objects = objects;
    this.resourceOfKind = resourceOfKind;
  }

  /// Checks an object that is about to be stored and is well-formed.
  ///
  /// @throws ApiException 422 when the user may not read the parameters
  public void check(AdmissionRequest request) {
    boolean writes =
        request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
    if (!writes
        || !request.resource().group().equals(GROUP)
        || !request.subresource().isEmpty()
        || request.user().inGroup(UserInfo.MASTERS)) {
      return;
    }
    switch (request.resource().resource()) {
      case "validatingadmissionpolicies", "mutatingadmissionpolicies" -> checkPolicy(request);
      case "validatingadmissionpolicybindings" ->
          checkBinding(request, "validatingadmissionpolicies");
      case "mutatingadmissionpolicybindings" -> checkBinding(request, "mutatingadmissionpolicies");
      default -> {}
    }
  }

  private void checkPolicy(AdmissionRequest request) {
    Optional<ObjectValue> kind = paramKind(request.object());
    if (kind.isEmpty() || kind.equals(paramKind(request.oldObject()))) {
      return;
    }
    ParameterResource resource = ParameterResource.of(kind.get(), resourceOfKind);
    if (!isAllowed(request.user(), "get", resource, ANY, ANY)) {
      throw refused(
          request,
          "spec.paramKind",
          "user "
              + inGoSyntax(request.user())
              + " must have \"get\" permission on all objects of the referenced paramKind (kind="
              + kind.get().text("kind").orElse("")
              + ", apiVersion="
              + kind.get().text("apiVersion").orElse("")
              + ")");
    }
  }

  private static Optional<ObjectValue> paramKind(Optional<ObjectValue> policy) {
    return policy.flatMap(object -> object.object("spec", "paramKind"));
  }

  /// Checks a binding at every update, even if its parameters are unchanged: so does upstream,
  /// since it compares pointers.
  private void checkBinding(AdmissionRequest request, String policyResource) {
    ObjectValue binding = request.object().orElse(ObjectValue.empty());
    Optional<ObjectValue> parameters = binding.object("spec", "paramRef");
    if (parameters.isEmpty()) {
      return;
    }
    String policyName = binding.text("spec", "policyName").orElse("");
    Optional<ObjectValue> policy = read(policyResource, policyName);
    Optional<ObjectValue> kind = paramKind(policy);
    ParameterResource resource =
        kind.map(paramKind -> ParameterResource.of(paramKind, resourceOfKind))
            .orElse(ParameterResource.UNKNOWN);
    String name = parameters.get().text("name").orElse("");
    String verb = name.isEmpty() ? "list" : "get";
    String namespace = parameters.get().text("namespace").orElse("");
    if (isAllowed(request.user(), verb, resource, namespace, name)) {
      return;
    }
    String user = inGoSyntax(request.user());
    String suffix =
        " to determine minimum required permissions and user "
            + user
            + " does not have \""
            + verb
            + "\" permission for all groups, versions and resources";
    boolean mutating = policyResource.startsWith("mutating");
    String detail =
        policy.isEmpty()
            ? "unable to get policy " + policyName + suffix
            : kind.isPresent() && resource.resource().equals(ANY)
                ? "unable to resolve paramKind " + inGoSyntax(kind.get()) + suffix
                // Upstream swaps the user and the verb for mutating policies.
                : "user "
                    + (mutating ? verb : user)
                    + " does not have \""
                    + (mutating ? user : verb)
                    + "\" permission on the object referenced by paramRef";
    throw refused(request, "spec.paramRef", detail);
  }

  /// The resource of the parameter objects; `*` for unknown parts.
  private record ParameterResource(String group, String version, String resource) {
    static final ParameterResource UNKNOWN = new ParameterResource(ANY, ANY, ANY);

    static ParameterResource of(
        ObjectValue paramKind,
        Function<GroupVersionKind, Optional<GroupVersionResource>> resourceOfKind) {
      GroupVersionKind kind =
          GroupVersionKind.of(
              paramKind.text("apiVersion").orElse(""), paramKind.text("kind").orElse(""));
      return new ParameterResource(
          kind.group(),
          kind.version(),
          resourceOfKind.apply(kind).map(GroupVersionResource::resource).orElse(ANY));
    }
  }

  private boolean isAllowed(
      UserInfo user, String verb, ParameterResource parameters, String namespace, String name) {
    return authorization.allows(
        new ResourceAccess(
            user,
            verb,
            parameters.group(),
            parameters.version(),
            parameters.resource(),
            "",
            namespace,
            name));
  }

  private Optional<ObjectValue> read(String policyResource, String name) {
    try {
      return objects.get(
          new GroupVersionResource(GROUP, "v1", policyResource), new ObjectKey("", name));
    } catch (SpiException e) {
      throw ApiException.causeOf(e)
          .orElseGet(() -> ApiErrors.internal(String.valueOf(e.getMessage()), e));
    }
  }

  private static ApiException refused(AdmissionRequest request, String path, String detail) {
    String name = request.object().flatMap(object -> object.text("metadata", "name")).orElse("");
    return ApiErrors.invalid(request.kind(), name, List.of(FieldError.forbidden(path, detail)));
  }

  private static String inGoSyntax(ObjectValue paramKind) {
    return "&{"
        + paramKind.text("apiVersion").orElse("")
        + " "
        + paramKind.text("kind").orElse("")
        + "}";
  }

  /// A user as Go formats one.
  private static String inGoSyntax(UserInfo user) {
    StringBuilder extra = new StringBuilder();
    user.extra().keySet().stream()
        .sorted()
        .forEach(
            key ->
                extra
                    .append(extra.isEmpty() ? "" : " ")
                    .append(key)
                    .append(":[")
                    .append(String.join(" ", user.extra().getOrDefault(key, List.of())))
                    .append(']'));
    return "&{%s %s [%s] map[%s]}"
        .formatted(user.name(), user.uid(), String.join(" ", user.groups()), extra);
  }
}
