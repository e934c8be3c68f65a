package io.binnacle.kinds.admission;

import java.util.Map;
import java.util.Set;

/// The resources by which clients check identities and permissions. Admission rules that intercept
/// them can lock every component out of the cluster.
public final class ReviewResources {
  private static final Map<String, Set<String>> BY_GROUP =
      Map.of(
          "authentication.k8s.io",
          Set.of("selfsubjectreviews", "tokenreviews"),
          "authorization.k8s.io",
          Set.of(
              "localsubjectaccessreviews",
              "selfsubjectaccessreviews",
              "selfsubjectrulesreviews",
              "subjectaccessreviews"));

  private ReviewResources() {}

  public static Set<String> groups() {
    return BY_GROUP.keySet();
  }

  public static boolean contains(String group, String resource) {
    return BY_GROUP.getOrDefault(group, Set.of()).contains(resource);
  }
}
