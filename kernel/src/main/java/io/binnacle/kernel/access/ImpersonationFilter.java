package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The variants of kube-apiserver's handling of the `Impersonate-*` headers.
public enum ImpersonationFilter {
  /// Every [ImpersonationMode] can permit an impersonation.
  CONSTRAINED,

  /// Only the verb `impersonate` permits an impersonation.
  LEGACY,

  /// Like [#LEGACY], but headers without a user are an internal error instead of a bad request.
  LEGACY_WITH_INTERNAL_ERROR;

  private static final String AUTHENTICATION = "authentication.k8s.io/v1";

  List<ImpersonationMode> modes() {
    return this == CONSTRAINED
        ? List.of(ImpersonationMode.values())
        : List.of(ImpersonationMode.LEGACY);
  }

  /// Returns the API version of users, groups and service accounts in access requests.
  String coreVersion() {
    return this == CONSTRAINED ? "v1" : "";
  }

  /// Returns the error for a target that has groups, a UID or extra values, but no name.
  ApiException missingUser(UserInfo target) {
    if (this == CONSTRAINED) {
      return ApiErrors.badRequest(
          "requested " + goSyntax(target) + " without impersonating a user name");
    }
    String message = "requested " + references(target) + " without impersonating a user";
    return this == LEGACY
        ? ApiErrors.badRequest(message)
        : new ApiException(Status.failure(500, "InternalError", message), FailureSource.FILTER);
  }

  /// Prints each part of a user as Go prints an ObjectReference.
  private static String references(UserInfo user) {
    List<String> parts = new ArrayList<>();
    user.groups().forEach(group -> parts.add(reference("Group", group, "", "")));
    new TreeMap<>(user.extra())
        .forEach(
            (key, values) ->
                values.forEach(
                    value -> parts.add(reference("UserExtra", value, AUTHENTICATION, key))));
    if (!user.uid().isEmpty()) {
      parts.add(reference("UID", user.uid(), AUTHENTICATION, ""));
    }
    return "[" + String.join(" ", parts) + "]";
  }

  private static String reference(String kind, String name, String apiVersion, String fieldPath) {
    return "{" + String.join(" ", kind, "", name, "", apiVersion, "", fieldPath) + "}";
  }

  private static String goSyntax(UserInfo user) {
    String extra =
        user.extra().isEmpty()
            ? "(nil)"
            : new TreeMap<>(user.extra())
                .entrySet().stream()
                    .map(entry -> FieldError.quote(entry.getKey()) + ":" + texts(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
    return "&user.DefaultInfo{Name:\"\", UID:"
        + FieldError.quote(user.uid())
        + ", Groups:"
        + texts(user.groups())
        + ", Extra:map[string][]string"
        + extra
        + "}";
  }

  private static String texts(List<String> texts) {
    return "[]string"
        + (texts.isEmpty()
            ? "(nil)"
            : texts.stream().map(FieldError::quote).collect(Collectors.joining(", ", "{", "}")));
  }
}
