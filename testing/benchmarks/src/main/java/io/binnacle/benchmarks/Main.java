package io.binnacle.benchmarks;

import io.binnacle.benchmarks.compare.StoreComparison;
import io.binnacle.benchmarks.embedded.EmbeddedBenchmark;
import io.binnacle.benchmarks.etcd.EtcdBenchmark;
import io.binnacle.benchmarks.failover.CapacityBenchmark;
import io.binnacle.benchmarks.failover.FailoverBenchmark;
import io.binnacle.benchmarks.load.AdmissionBenchmark;
import io.binnacle.benchmarks.load.AuditBenchmark;
import io.binnacle.benchmarks.load.ControllersBenchmark;
import io.binnacle.benchmarks.load.DefinitionsBenchmark;
import io.binnacle.benchmarks.load.FairnessBenchmark;
import io.binnacle.benchmarks.load.LoadBenchmark;
import io.binnacle.benchmarks.load.MemoryBenchmark;
import io.binnacle.benchmarks.load.ScaleBenchmark;
import io.binnacle.benchmarks.load.ScrapeBenchmark;
import io.binnacle.benchmarks.load.StartBenchmark;
import io.binnacle.benchmarks.restart.RestartBenchmark;
import java.util.Arrays;

/// Runs the benchmark that the first argument names:
///
/// - `load`: how much processor time the server in `binnacle.jar` needs for a request
/// - `scale`: how one server handles 5,000 nodes and 150,000 pods
/// - `compare`: how fast the replicated store is, compared with etcd
/// - `etcd`: how fast etcd's protocol is served, compared with etcd
/// - `restart`: how long a server takes to start with a full store
/// - `failover`: how long writes fail after a cluster has lost its leader or its quorum
/// - `capacity`: whether a cluster with small heaps holds much data through the loss of a node
/// - `definitions`: how much processor time CustomResourceDefinitions and their objects take
/// - `admission`: how much processor time admission webhooks and policies add to a request
/// - `controllers`: how fast the controllers, the scheduler and the hollow nodes are
/// - `fairness`: how long the requests of one client take while another is busy
/// - `audit`: how much processor time the audit log and encryption add to a request
/// - `scrape`: how long a client waits for `/metrics`
/// - `memory`: how much of the heap stored objects take
/// - `start`: how soon ephemeral servers are ready, and at full speed
/// - `embedded`: how much time and memory a control plane within a program takes
///
/// Other arguments go to JMH.
public final class Main {
  private Main() {}

  public static void main(String[] arguments) throws Exception {
    // An interrupted benchmark must not leave its servers running.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    if (arguments.length > 0 && arguments[0].equals("scale")) {
      ScaleBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("load")) {
      LoadBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("compare")) {
      StoreComparison.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("etcd")) {
      EtcdBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("restart")) {
      RestartBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("failover")) {
      FailoverBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("capacity")) {
      CapacityBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("definitions")) {
      DefinitionsBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("admission")) {
      AdmissionBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("controllers")) {
      ControllersBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("fairness")) {
      FairnessBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("audit")) {
      AuditBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("scrape")) {
      ScrapeBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("memory")) {
      MemoryBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("start")) {
      StartBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (arguments.length > 0 && arguments[0].equals("embedded")) {
      EmbeddedBenchmark.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else {
      org.openjdk.jmh.Main.main(arguments);
    }
  }
}
