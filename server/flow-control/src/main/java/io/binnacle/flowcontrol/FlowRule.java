package io.binnacle.flowcontrol;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A rule of a FlowSchema: whose requests it selects, and which of them.
record FlowRule(List<Subject> subjects, List<ResourceRule> resources, List<PathRule> paths) {
  private static final String ANY = "*";

  /// Who makes a request.
  sealed interface Subject {
    /// @param name `*` for every user
    record User(String name) implements Subject {}

    /// @param name `*` for every user
    record Group(String name) implements Subject {}

    /// @param name `*` for all of the namespace
    record ServiceAccount(String namespace, String name) implements Subject {}
  }

  /// @param clusterScope whether requests without a namespace are selected
  private record ResourceRule(
      Set<String> verbs,
      Set<String> groups,
      Set<String> resources,
      boolean clusterScope,
      Set<String> namespaces) {
    boolean selects(ResourceAccess request) {
      return contains(verbs, request.verb())
          && contains(resources, withSubresource(request))
          && contains(groups, request.group())
          && (request.namespace().isEmpty()
              ? clusterScope
              : contains(namespaces, request.namespace()));
    }

    private static String withSubresource(ResourceAccess request) {
      return request.subresource().isEmpty()
          ? request.resource()
          : request.resource() + "/" + request.subresource();
    }
  }

  private record PathRule(Set<String> verbs, List<String> paths) {
    boolean selects(PathAccess request) {
      return contains(verbs, request.verb())
          && paths.stream().anyMatch(path -> selects(path, request.path()));
    }

    /// A path selects itself and all paths below it.
    private static boolean selects(String selector, String path) {
      if (selector.equals(ANY) || selector.equals(path)) {
        return true;
      }
      String parent =
          selector.endsWith(ANY) ? selector.substring(0, selector.length() - 1) : selector;
      return path.startsWith(parent.endsWith("/") ? parent : parent + "/");
    }
  }

  private static boolean contains(Set<String> selected, String value) {
    return selected.contains(ANY) || selected.contains(value);
  }

  /// Returns the rule that selects all requests of some users.
  static FlowRule forAllRequestsOf(Subject subject) {
    Set<String> any = Set.of(ANY);
    return new FlowRule(
        List.of(subject),
        List.of(new ResourceRule(any, any, any, /* clusterScope= */ true, any)),
        List.of(new PathRule(any, List.of(ANY))));
  }

  /// Whether the rule selects the request of one of its subjects.
  boolean selects(AccessRequest request) {
    return switch (request) {
      case ResourceAccess resource -> anySelects(resource);
      case PathAccess path -> paths.stream().anyMatch(rule -> rule.selects(path));
    };
  }

  private boolean anySelects(ResourceAccess request) {
    for (ResourceRule rule : resources) {
      if (rule.selects(request)) {
        return true;
      }
    }
    return false;
  }

  static FlowRule of(ObjectValue rule) {
    List<Subject> subjects = new ArrayList<>();
    for (ObjectValue subject : rule.objects("subjects")) {
      subject.text("user", "name").map(Subject.User::new).ifPresent(subjects::add);
      subject.text("group", "name").map(Subject.Group::new).ifPresent(subjects::add);
      subject
          .object("serviceAccount")
          .map(
              account ->
                  new Subject.ServiceAccount(
                      account.text("namespace").orElse(""), account.text("name").orElse("")))
          .ifPresent(subjects::add);
    }
    List<ResourceRule> resources = new ArrayList<>();
    for (ObjectValue selector : rule.objects("resourceRules")) {
      resources.add(
          new ResourceRule(
              texts(selector, "verbs"),
              texts(selector, "apiGroups"),
              texts(selector, "resources"),
              selector.flag("clusterScope"),
              texts(selector, "namespaces")));
    }
    List<PathRule> paths = new ArrayList<>();
    for (ObjectValue selector : rule.objects("nonResourceRules")) {
      paths.add(new PathRule(texts(selector, "verbs"), selector.texts("nonResourceURLs")));
    }
    return new FlowRule(List.copyOf(subjects), List.copyOf(resources), List.copyOf(paths));
  }

  private static Set<String> texts(ObjectValue parent, String field) {
    return HashTables.setOf(parent.texts(field));
  }
}
