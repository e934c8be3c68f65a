package io.binnacle.benchmarks.commands;

import io.binnacle.benchmarks.load.ProcessUsage;
import java.io.IOException;
import java.util.Map;

/// Runs etcd with the objects of the server in `$DATA`, at `$ETCDCTL_ENDPOINTS`.
final class EtcdProcess implements AutoCloseable {
  private final ScriptRunner shell;
  private final Process process;

  private EtcdProcess(ScriptRunner shell, Process process) {
    this.shell = shell;
    this.process = process;
  }

  static EtcdProcess start(Map<String, String> variables) throws IOException, InterruptedException {
    ScriptRunner shell = new ScriptRunner(variables);
    try {
      shell.run(
          """
          binnacle export snapshot.db --data-dir $DATA
          etcdutl snapshot restore snapshot.db --data-dir etcd
          rm snapshot.db
          """);
      return new EtcdProcess(
          shell,
          shell.start(
              "exec etcd --data-dir etcd --listen-peer-urls http://127.0.0.1:0"
                  + " --listen-client-urls $ETCDCTL_ENDPOINTS"
                  + " --advertise-client-urls $ETCDCTL_ENDPOINTS",
              "etcd.log"));
    } catch (IOException | InterruptedException e) {
      shell.close();
      throw e;
    }
  }

  void awaitReady() throws IOException, InterruptedException {
    shell.run("etcdctl endpoint health --dial-timeout 2m");
  }

  double cpuMillis() {
    return ProcessUsage.cpuMillis(process);
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    shell.close();
  }
}
