package io.binnacle.benchmarks.commands;

import static io.binnacle.benchmarks.commands.TimedCommand.binnacle;
import static io.binnacle.benchmarks.commands.TimedCommand.script;

import java.util.List;
import java.util.Locale;

/// Commands that run in order in a new directory, so each can use the files of the earlier ones.
///
/// `$DATA` is the data directory of a running server, and etcdctl connects to an etcd with the same
/// objects. `$SCALE` is 1 for the small input, and 10 for the large one.
enum CommandGroup {
  /// The commands whose work depends on their input. Only these run at both sizes.
  DATA(
      "head -c 32 /dev/urandom > key\n" + deployments("$((100 * SCALE))"),
      binnacle("status", "--data-dir $DATA").against("etcdctl endpoint status", "etcdctl"),
      binnacle("doctor", "--data-dir $DATA").against("etcdctl endpoint health", "etcdctl"),
      binnacle("backup --include-keys=false", "plain.backup --data-dir $DATA")
          .against("etcdctl snapshot save plain.db", "etcdctl"),
      binnacle("backup", "backup --key-file key --data-dir $DATA")
          .against("etcdctl snapshot save etcd.db", "etcdctl"),
      script("verify FILE", "binnacle verify backup --key-file key")
          .against("etcdutl snapshot status etcd.db", "etcdutl")
          .once(),
      binnacle("restore", "backup --key-file key --data-dir restored")
          .against("etcdutl snapshot restore etcd.db --data-dir etcd", "etcdutl"),
      binnacle("export", "exported.db --data-dir $DATA")
          .against("etcdctl snapshot save again.db", "etcdctl")
          .once(),
      binnacle(
              "import",
              "--etcd-snapshot exported.db --new-keys --kubernetes-version 1.37 --data-dir imported",
              "--encryption-provider-config $DATA/pki/secrets-encryption.yaml")
          .against("etcdutl snapshot restore exported.db --data-dir exported", "etcdutl")
          .once(),
      script("dev after restore, until ready and stopped", startAndStop("restored")).once(),
      script("verify DIR", "binnacle verify restored")
          .against("etcdutl hashkv etcd/member/snap/db", "etcdutl")
          .once(),
      binnacle("migrate", "--to h2 --data-dir restored").once(),
      binnacle("scrub", "--data-dir $DATA").against("etcdctl endpoint hashkv", "etcdctl").once(),
      binnacle("defragment", "--data-dir $DATA").against("etcdctl defrag", "etcdctl").once(),
      binnacle("secrets reencrypt", "--data-dir $DATA").once(),
      binnacle("kubernetes upgrade --dry-run", "1.38 --data-dir $DATA").once(),
      script("validate, 100 and 1,000 Deployments", "binnacle validate deployments.yaml").once()),

  /// The other commands for a running server.
  SERVER(
      "cp $DATA/admin.kubeconfig all.kubeconfig",
      binnacle("member list", "--data-dir $DATA").against("etcdctl member list", "etcdctl"),
      binnacle("member token", "--data-dir $DATA"),
      binnacle("history", "namespace/default --data-dir $DATA"),
      binnacle("kubernetes status", "--data-dir $DATA"),
      binnacle("kubeconfig", "--data-dir $DATA"),
      binnacle("kubeconfig create", "--user ann --data-dir $DATA"),
      binnacle("kubeconfig add-nodes", "all.kubeconfig --data-dir $DATA"),
      binnacle("token create", "--service-account default/default --data-dir $DATA"),
      binnacle("log-level list", "--data-dir $DATA"),
      binnacle("log-level set", "info --data-dir $DATA"),
      binnacle("log-level reset", "--data-dir $DATA"),
      binnacle("certs list", "--data-dir $DATA"),
      binnacle("certs rotate status", "--data-dir $DATA"),
      binnacle("certs rotate start", "--data-dir $DATA").once(),
      binnacle("certs rotate cancel", "--data-dir $DATA").once()),

  /// The commands that need no running server.
  LOCAL(
      "echo 'class Empty { public static void main(String[] a) {} }' > Empty.java\n"
          + "javac Empty.java\n"
          + deployments("1"),
      binnacle("version").against("java Empty"),
      binnacle("cluster list").against("java Empty"),
      binnacle("--help"),
      binnacle("completion", "bash"),
      binnacle("kubernetes versions"),
      binnacle("kubernetes gates"),
      binnacle("config print", "> binnacle.yaml"),
      binnacle("config check", "--config binnacle.yaml"),
      binnacle("plugins"),
      script("validate, one Deployment", "binnacle validate deployments.yaml"),
      binnacle("with-cluster", "-- true"),
      script("envtest, one environment", "binnacle envtest -- envtest 1", "envtest")
          .against("KUBEBUILDER_ASSETS=$UPSTREAM envtest 1", "kube-apiserver"),
      binnacle("envtest-assets", "assets").once(),
      binnacle("init", "--name a --advertise-address 127.0.0.1 --bind-address 127.0.0.1").once(),
      binnacle("certs renew").once(),
      binnacle("kit go", "--copy-only").once(),
      binnacle("kit java", "--copy-only").once(),
      binnacle("kit python").once(),
      binnacle("kit plugin", "costs").once()),

  /// The life of a named cluster.
  CLUSTER(
      "echo '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers:"
          + " [{name: web, image: web}]}}' > pod.yaml",
      binnacle("cluster create", "--manifests pod.yaml").once(),
      binnacle("cluster kubeconfig").once(),
      binnacle("cluster logs").once(),
      binnacle("run", "pod/web --no-mount-namespace --wait 1m -- true").once(),
      binnacle("cluster snapshot save", "first").once(),
      binnacle("cluster snapshot list").once(),
      binnacle("cluster snapshot restore", "first").once(),
      binnacle("cluster snapshot delete", "first").once(),
      binnacle("cluster stop").once(),
      binnacle("cluster scale", "--nodes 2").once(),
      binnacle("cluster start").once(),
      binnacle("cluster delete").once());

  private final String preparation;

  @SuppressWarnings("ImmutableEnumChecker") // The list and its records are immutable.
  private final List<TimedCommand> commands;

  /// @param preparation a script that writes the commands' input
  CommandGroup(String preparation, TimedCommand... commands) {
    this.preparation = preparation;
    this.commands = List.of(commands);
  }

  /// The name for `--only`.
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  String preparation() {
    return preparation;
  }

  List<TimedCommand> commands() {
    return commands;
  }

  boolean needsServer() {
    return this == DATA || this == SERVER;
  }

  private static String deployments(String count) {
    return """
        for i in $(seq %s); do cat <<END; done > deployments.yaml
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web-$i}
        spec:
          selector: {matchLabels: {app: web-$i}}
          template:
            metadata: {labels: {app: web-$i}}
            spec: {containers: [{name: web, image: web}]}
        END
        """
        .formatted(count);
  }

  private static String startAndStop(String data) {
    return """
        mkfifo ready
        binnacle dev --secure-port 0 --data-dir %s > ready &
        read -r line < ready
        kill $!
        wait $!
        """
        .formatted(data);
  }
}
