package io.binnacle.servertests.access;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.ControllerOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControllerLeaseAccessTest {
  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final String RELEASE_REQUEST = "binnacle.io/requested-at";

  @Test
  void onlyAClientThatMayUpdateTheLeaseCanStopTheControllers(@TempDir Path data) throws Exception {
    var controller = ExtensionChoice.of(ExtensionPoint.CONTROLLERS, "ttl-controller", "test");
    var controllers = new ControllerOptions(List.of(controller));
    try (RunningServer server = new RunningServer(data, CertificateOptions.none(), controllers)) {
      server.create(
          RBAC + "clusterroles",
          "{'metadata':{'name':'r'},'rules':[{'apiGroups':['*'],'resources':['*'],'verbs':['get']}]}");
      server.create(
          RBAC + "clusterrolebindings",
          "{'metadata':{'name':'r'},'roleRef':{'kind':'ClusterRole','name':'r'},"
              + "'subjects':[{'kind':'User','name':'reader'}]}");

      eventually(() -> readAs(server, "reader").contains("binnacle_"));
      assertThat(readAs(server, "reader")).contains("binnacle_").doesNotContain(RELEASE_REQUEST);

      eventually(() -> readAs(server, "system:kube-controller-manager").contains(RELEASE_REQUEST));
    }
  }

  private static String readAs(RunningServer server, String user) throws Exception {
    return server
        .get(
            server.administrator(),
            LEASE,
            "Impersonate-User",
            user,
            "User-Agent",
            "leader-election")
        .body();
  }
}
