package io.binnacle.authz.webhook;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.SelectorRequirements.Operator;
import io.binnacle.spi.authorization.SelectorRequirements.Requirement;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.TreeMap;

/// Creates the SubjectAccessReview of a request.
final class AccessReview {
  private AccessReview() {}

  /// The review to send.
  ///
  /// @param version `v1` or `v1beta1`
  static ObjectValue of(AccessRequest request, String version) {
    UserInfo user = request.user();
    ObjectValue.Builder spec = ObjectValue.builder();
    switch (request) {
      case ResourceAccess access ->
          spec.put("resourceAttributes", withoutEmpty(attributes(access)));
      case PathAccess access -> spec.put("nonResourceAttributes", withoutEmpty(path(access)));
    }
    spec.put("user", user.name());
    if (!user.groups().isEmpty()) {
      spec.put(version.equals("v1") ? "groups" : "group", TextLists.of(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      spec.put("extra", extra(user));
    }
    if (!user.uid().isEmpty()) {
      spec.put("uid", user.uid());
    }
    return ObjectValue.builder()
        .put("kind", "SubjectAccessReview")
        .put("apiVersion", "authorization.k8s.io/" + version)
        .put("metadata", ObjectValue.empty())
        .put("spec", spec.build())
        .put("status", ObjectValue.builder().put("allowed", false).build())
        .build();
  }

  /// The variable `request` of match conditions: the specification in `v1`, with all text fields
  /// even if they are empty.
  static ObjectValue variable(AccessRequest request) {
    UserInfo user = request.user();
    ObjectValue.Builder spec =
        ObjectValue.builder()
            .put("user", user.name())
            .put("groups", TextLists.of(user.groups()))
            .put("uid", user.uid())
            .put("extra", extra(user));
    return switch (request) {
      case ResourceAccess access -> spec.put("resourceAttributes", attributes(access)).build();
      case PathAccess access -> spec.put("nonResourceAttributes", path(access)).build();
    };
  }

  private static ObjectValue attributes(ResourceAccess access) {
    ObjectValue.Builder attributes =
        ObjectValue.builder()
            .put("namespace", access.namespace())
            .put("verb", access.verb())
            .put("group", access.group())
            .put("version", access.version())
            .put("resource", access.resource())
            .put("subresource", access.subresource())
            .put("name", access.name());
    putSelector(attributes, "fieldSelector", access.selectors().fields());
    putSelector(attributes, "labelSelector", access.selectors().labels());
    return attributes.build();
  }

  private static void putSelector(
      ObjectValue.Builder attributes, String name, List<Requirement> requirements) {
    if (!requirements.isEmpty()) {
      attributes.put(
          name,
          ObjectValue.of(
              "requirements",
              new ListValue(requirements.stream().<Value>map(AccessReview::requirement).toList())));
    }
  }

  private static ObjectValue requirement(Requirement requirement) {
    ObjectValue.Builder value =
        ObjectValue.builder()
            .put("key", requirement.key())
            .put("operator", operator(requirement.operator()));
    if (!requirement.values().isEmpty()) {
      value.put("values", TextLists.of(requirement.values()));
    }
    return value.build();
  }

  private static String operator(Operator operator) {
    return switch (operator) {
      case IN -> "In";
      case NOT_IN -> "NotIn";
      case EXISTS -> "Exists";
      case DOES_NOT_EXIST -> "DoesNotExist";
    };
  }

  private static ObjectValue path(PathAccess access) {
    return ObjectValue.builder().put("path", access.path()).put("verb", access.verb()).build();
  }

  private static ObjectValue extra(UserInfo user) {
    ObjectValue.Builder extra = ObjectValue.builder();
    new TreeMap<>(user.extra()).forEach((key, values) -> extra.put(key, TextLists.of(values)));
    return extra.build();
  }

  private static ObjectValue withoutEmpty(ObjectValue attributes) {
    ObjectValue.Builder filled = ObjectValue.builder();
    for (int i = 0; i < attributes.size(); i++) {
      if (!(attributes.valueAt(i) instanceof TextValue(String text) && text.isEmpty())) {
        filled.put(attributes.nameAt(i), attributes.valueAt(i));
      }
    }
    return filled.build();
  }
}
