package io.binnacle.benchmarks;

import io.binnacle.benchmarks.commands.CommandsBenchmark;
import io.binnacle.benchmarks.failover.FailoverBenchmark;
import io.binnacle.benchmarks.load.CapacityBenchmark;
import io.binnacle.benchmarks.load.CompareBenchmark;
import io.binnacle.benchmarks.load.ControlPlanesBenchmark;
import io.binnacle.benchmarks.load.LoadBenchmark;
import io.binnacle.benchmarks.load.MemoryBenchmark;
import io.binnacle.benchmarks.load.ScaleBenchmark;
import io.binnacle.benchmarks.sweep.SweepBenchmark;
import java.util.stream.Stream;

/// Runs the benchmark that the first argument names.
public final class Main {
  private static final String USAGE =
      """
      usage: java -jar benchmarks.jar BENCHMARK [OPTION VALUE]...

        compare         Binnacle compared with upstream Kubernetes: startup, requests and controllers
        sweep           CPU time of many everyday tasks, compared with upstream, worst first
        commands        the time of whole commands, compared with etcd's tools, slowest first
        scale           one server with 5,000 nodes and 150,000 pods
        load            CPU time for each type of request
        memory          heap per stored byte
        capacity        memory, disk space and restart time with gigabytes of data
        control-planes  time, memory and CPU time of each control plane in a test host
        failover        how long writes fail after a cluster loses its leader
      """;

  private Main() {}

  public static void main(String[] arguments) throws Exception {
    // An interrupted benchmark must not leave its servers running.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    String[] options = Stream.of(arguments).skip(1).toArray(String[]::new);
    switch (arguments.length == 0 ? "" : arguments[0]) {
      case "compare" -> CompareBenchmark.main(options);
      case "sweep" -> SweepBenchmark.main(options);
      case "commands" -> CommandsBenchmark.main(options);
      case "scale" -> ScaleBenchmark.main(options);
      case "load" -> LoadBenchmark.main(options);
      case "memory" -> MemoryBenchmark.main(options);
      case "capacity" -> CapacityBenchmark.main(options);
      case "control-planes" -> ControlPlanesBenchmark.main(options);
      case "failover" -> FailoverBenchmark.main(options);
      default -> {
        System.err.print(USAGE);
        System.exit(Flags.USAGE_ERROR);
      }
    }
  }
}
