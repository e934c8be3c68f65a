package io.binnacle.benchmarks.load;

/// Deployments, each with a headless Service, that are assigned to namespaces round-robin.
///
/// @param name the prefix of the names of the Deployments and Services
/// @param pods the number of pods in all
/// @param podsPerDeployment the replicas of each Deployment; the last one has the remainder
/// @param namespaces the number of namespaces; all workloads share them
/// @param placement where the pods run
record Workload(String name, int pods, int podsPerDeployment, int namespaces, Placement placement) {
  static final int PODS_PER_DEPLOYMENT = 30;
  private static final int PODS_PER_NAMESPACE = 3_000;

  static final String CONTAINERS =
      """
      "containers":[{"name":"c","image":"example.test/app:1",\
      "resources":{"requests":{"cpu":"10m","memory":"10Mi"}}}]\
      """;

  enum Placement {
    /// On hollow nodes, where the pods become ready.
    HOLLOW_NODES,
    /// On nodes without a kubelet, where the pods are only bound.
    STATIC_NODES,
    /// The same, with required anti-affinity between the pods of a Deployment.
    STATIC_NODES_APART
  }

  /// Returns a workload with Deployments and namespaces of the usual size.
  static Workload of(String name, int pods, Placement placement) {
    return new Workload(
        name, pods, PODS_PER_DEPLOYMENT, Math.ceilDiv(pods, PODS_PER_NAMESPACE), placement);
  }

  int deployments() {
    return Math.ceilDiv(pods, podsPerDeployment);
  }

  int replicas(int deployment) {
    return Math.min(podsPerDeployment, pods - deployment * podsPerDeployment);
  }

  /// Returns the namespace of the Deployment, or of any other object, with this number.
  String namespace(int number) {
    return "load-" + number % namespaces;
  }

  String namespacePath(int number) {
    return "/api/v1/namespaces/" + namespace(number);
  }

  String deploymentsPath(int deployment) {
    return "/apis/apps/v1/namespaces/" + namespace(deployment) + "/deployments";
  }

  String replicaSetsPath(int deployment) {
    return "/apis/apps/v1/namespaces/" + namespace(deployment) + "/replicasets";
  }

  String deploymentName(int deployment) {
    return name + "-" + deployment;
  }

  String service(int deployment) {
    return """
    {"metadata":{"name":"%1$s"},\
    "spec":{"selector":{"app":"%1$s"},"clusterIP":"None","ports":[{"port":80}]}}\
    """
        .formatted(deploymentName(deployment));
  }

  String deployment(int deployment) {
    String app = deploymentName(deployment);
    return """
    {"metadata":{"name":"%1$s"},"spec":{"replicas":%2$d,"selector":{"matchLabels":{"app":"%1$s"}},\
    "template":{"metadata":{"labels":{"app":"%1$s"}},"spec":{%3$s}}}}\
    """
        .formatted(app, replicas(deployment), podSpec(app));
  }

  private String podSpec(String app) {
    // Without a kubelet, a deleted pod with a grace period would stay forever.
    String withoutKubelet = CONTAINERS + ",\"terminationGracePeriodSeconds\":0";
    return switch (placement) {
      case HOLLOW_NODES -> CONTAINERS;
      case STATIC_NODES -> withoutKubelet;
      case STATIC_NODES_APART ->
          """
          %s,"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[\
          {"labelSelector":{"matchLabels":{"app":"%s"}},"topologyKey":"kubernetes.io/hostname"}]}}\
          """
              .formatted(withoutKubelet, app);
    };
  }
}
