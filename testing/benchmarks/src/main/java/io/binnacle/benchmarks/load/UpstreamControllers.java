package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs kube-controller-manager and kube-scheduler against the measured server until it is closed.
record UpstreamControllers(List<Process> processes) implements AutoCloseable {

  /// @param programs the directory of the two programs; empty to run none
  static UpstreamControllers start(Optional<Path> programs, Path kubeconfig) throws IOException {
    List<Process> processes = new ArrayList<>();
    if (programs.isPresent()) {
      for (String program : List.of("kube-controller-manager", "kube-scheduler")) {
        processes.add(
            new ProcessBuilder(
                    programs.get().resolve(program).toString(),
                    "--kubeconfig=" + kubeconfig,
                    "--authentication-kubeconfig=" + kubeconfig,
                    "--authorization-kubeconfig=" + kubeconfig,
                    "--kube-api-qps=1000",
                    "--kube-api-burst=1000",
                    "--secure-port=0")
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start());
      }
    }
    return new UpstreamControllers(processes);
  }

  @Override
  public void close() {
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
  }
}
