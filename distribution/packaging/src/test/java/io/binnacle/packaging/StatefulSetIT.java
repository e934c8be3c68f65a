package io.binnacle.packaging;

import static io.binnacle.packaging.Programs.concat;
import static io.binnacle.packaging.Programs.eventually;
import static io.binnacle.packaging.Programs.run;
import static io.binnacle.packaging.Programs.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ProcessResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Applies the manifests to a Binnacle, and runs the Pods that it makes of them by a [Kubelet].
class StatefulSetIT {
  private static final String SCRIPT = "/etc/binnacle/node.sh";
  private static final String SERVICE = "binnacle";

  @TempDir private static Path folder;
  private static Image image;
  private static List<ObjectValue> specifications;
  private static ObjectValue configMap;

  @BeforeAll
  static void applyManifests() throws Exception {
    image = Image.unpack(folder);
    try (Sandbox host = image.container(List.of(image.newVolume(folder.resolve("host"))))) {
      new ServerProcess(image.entrypoint(host), folder).awaitReady();
      String kubeconfig = "--kubeconfig=" + folder.resolve("host/data/admin.kubeconfig");
      List<String> kubectl =
          host.inNetwork("kubectl", kubeconfig, "--cache-dir=" + folder, "--namespace=binnacle");
      // Pod Security warns of workloads whose Pods it would refuse.
      String apply = "apply --validate=strict --warnings-as-errors ";
      call(kubectl, apply + "-f kubernetes/namespace.yaml");
      call(kubectl, apply + "-k kubernetes --dry-run=server");
      call(kubectl, apply + "-k kubernetes");
      eventually("three Pods", () -> items(kubectl, "pods").size() == 3);
      specifications = items(kubectl, "pods");
      configMap = items(kubectl, "configmaps").getFirst();
    }
  }

  @Test
  void threePodsBecomeAClusterThatOutlivesThemAndTheLossOfAVolume() throws Exception {
    try (Kubelet kubelet = new Kubelet(image, folder, configMap)) {
      List<Pod> pods = beginCluster(kubelet);
      Path kubeconfig = folder.resolve("admin.kubeconfig");
      Files.writeString(kubeconfig, succeeded(pods.get(0).exec("", "binnacle", "kubeconfig")));
      call(kubectl(kubelet, kubeconfig, pods.get(1)), "create configmap kept");

      replaceFirstNode(kubelet, pods);
      restartAll(kubelet, pods);

      for (Pod pod : pods) {
        call(kubectl(kubelet, kubeconfig, pod), "get configmap kept");
      }
      String members = succeeded(pods.get(0).exec("", "binnacle", "member", "list"));
      assertThat(members).hasLineCount(3).doesNotContain("learner", "unreachable");
    }
  }

  private static List<Pod> beginCluster(Kubelet kubelet) throws Exception {
    List<Pod> pods = new ArrayList<>();
    for (ObjectValue specification : specifications) {
      pods.add(kubelet.create(specification));
    }
    Pod first = pods.getFirst();
    succeeded(first.execInInitContainer("", SCRIPT, "init"));
    first.startContainer();
    first.awaitReady();

    ProcessResult withoutToken = pods.get(1).execInInitContainer("", SCRIPT, "join");
    assertThat(withoutToken.status()).isEqualTo(2);
    assertThat(withoutToken.err()).contains("binnacle member token");

    join(kubelet, first, pods.get(1));
    join(kubelet, first, pods.get(2));
    return pods;
  }

  private static void join(Kubelet kubelet, Pod member, Pod pod) throws Exception {
    kubelet.setAddress(SERVICE, member.address());
    String token = succeeded(member.exec("", "binnacle", "member", "token"));
    succeeded(pod.execInInitContainer(token, SCRIPT, "join"));
    pod.startContainer();
    pod.awaitReady();
  }

  /// The node that has begun the cluster must not begin another.
  private static void replaceFirstNode(Kubelet kubelet, List<Pod> pods) throws Exception {
    pods.getFirst().delete();
    kubelet.deleteClaim("data-binnacle-0");
    pods.set(0, kubelet.create(specifications.getFirst()));
    pods.getFirst().process().awaitLog("this server has no data");

    Pod member = pods.get(1);
    member.awaitReady();
    succeeded(member.exec("", "binnacle", "member", "remove", "binnacle-0"));
    join(kubelet, member, pods.getFirst());
  }

  /// Each Pod comes back with another address, and nobody tells it anything.
  private static void restartAll(Kubelet kubelet, List<Pod> pods) throws Exception {
    for (Pod pod : pods) {
      pod.delete();
    }
    for (int i = 0; i < pods.size(); i++) {
      Pod pod = kubelet.create(specifications.get(i));
      pods.set(i, pod);
      pod.startContainer();
      if (i == 0) {
        eventually("a start without a quorum", () -> pod.passes("startupProbe"));
        assertThat(pod.passes("livenessProbe")).isTrue();
        assertThat(pod.passes("readinessProbe")).isFalse();
      }
    }
    for (Pod pod : pods) {
      pod.awaitReady();
    }
  }

  /// Returns a kubectl that reaches a Pod as if by the Service.
  private static List<String> kubectl(Kubelet kubelet, Path kubeconfig, Pod pod) {
    return kubelet.inNetwork(
        "kubectl",
        "--kubeconfig=" + kubeconfig,
        "--cache-dir=" + folder,
        "--server=https://" + pod.address() + ":6443",
        "--tls-server-name=binnacle.binnacle.svc");
  }

  private static List<ObjectValue> items(List<String> kubectl, String resource) throws Exception {
    return Json.objects(Json.parse(call(kubectl, "get -o json " + resource)), "items");
  }

  private static String call(List<String> kubectl, String arguments) throws Exception {
    return succeeded(run(concat(kubectl, List.of(arguments.split(" ", -1))), ""));
  }
}
