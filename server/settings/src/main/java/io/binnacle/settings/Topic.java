package io.binnacle.settings;

/// The groups of [Setting]s, in the order in which the help and the reference list them.
public enum Topic {
  GENERAL("General"),
  NETWORKING("Networking"),
  CLUSTER("Cluster membership"),
  CONTROLLERS("Controllers and scheduling"),
  REAL_NODES("Real nodes"),
  TLS("TLS certificates"),
  AUTHENTICATION("Authentication"),
  OIDC("OIDC authentication"),
  SERVICE_ACCOUNTS("Service account tokens"),
  AUTHORIZATION("Authorization"),
  ADMISSION("Admission control"),
  AUDIT("Audit logging"),
  ENCRYPTION("Encryption at rest"),
  BACKUPS("Scheduled backups"),
  FLOW_CONTROL("Flow control"),
  KUBELETS("Kubelet connections"),
  ETCD_STORE("etcd store"),
  ETCD("etcd API"),
  LOGGING("Logging and tracing");

  private final String title;

  Topic(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }
}
