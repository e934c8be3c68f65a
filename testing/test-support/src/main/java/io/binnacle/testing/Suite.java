package io.binnacle.testing;

import java.util.Set;

/**
 * JUnit tags for the suites of the long tier, which {@code mvn verify -Plong -Dsuite=NAME} selects.
 * testing/README.md describes each suite.
 *
 * <p>A test of a faster tier can also belong to a suite, where {@link TestRun} makes it run longer.
 */
public final class Suite {
  public static final String AMPLIFICATION = "amplification";
  public static final String API_DIFFERENTIAL = "api-differential";
  public static final String BENCHMARKS = "benchmarks";
  public static final String CHARTS = "charts";
  public static final String CLIENTS = "clients";
  public static final String CONFORMANCE = "conformance";
  public static final String CONTROLLER_RUNTIME = "controller-runtime";
  public static final String DIFFERENTIAL = "differential";
  public static final String DOCS = "docs";
  public static final String E2E = "e2e";
  public static final String E2E_HOLLOW_NODES = "e2e-hollow-nodes";
  public static final String E2E_KUBEMARK = "e2e-kubemark";
  public static final String ENVTEST = "envtest";
  public static final String ETCD = "etcd";
  public static final String FAULTS = "faults";
  public static final String FUZZ = "fuzz";
  public static final String GUIDED_FUZZ = "guided-fuzz";
  public static final String INTEGRATION = "integration";
  public static final String INTEGRATION_UPSTREAM = "integration-upstream";
  public static final String KUBECTL_CMD = "kubectl-cmd";
  public static final String KUBECTL_CMD_UPSTREAM = "kubectl-cmd-upstream";
  public static final String LARGE_SNAPSHOT = "large-snapshot";
  public static final String OPERATIONS = "operations";
  public static final String PLANTED_BUGS = "planted-bugs";
  public static final String PUBLISHED_CRDS = "published-crds";
  public static final String RAFT_SCHEDULES = "raft-schedules";
  public static final String REAL_NODES = "real-nodes";
  public static final String RECORD_E2E = "record-e2e";
  public static final String RECORD_ETCDCTL = "record-etcdctl";
  public static final String REHEARSE = "rehearse";
  public static final String SOAK = "soak";
  public static final String UPSTREAM_COMPONENTS = "upstream-components";
  public static final String VALIDATE_CHARTS = "validate-charts";
  public static final String VALIDATION = "validation";

  static final Set<String> RECORDED_ON_136 =
      Set.of(E2E, E2E_HOLLOW_NODES, E2E_KUBEMARK, RECORD_E2E, VALIDATION);

  private Suite() {}
}
