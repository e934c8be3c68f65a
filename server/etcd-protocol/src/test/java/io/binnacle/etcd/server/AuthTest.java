package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.Requests.assertRefused;
import static io.binnacle.etcd.server.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.testing.Tier;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class AuthTest {
  private final TestCluster cluster = new TestCluster();
  private TestClient root;

  /// A client of another member, whose certificate names no user.
  private TestClient nobody;

  @BeforeEach
  void start() throws Exception {
    root = cluster.newMember();
    nobody =
        cluster.connect(
            cluster.startServer(cluster.store()), TestCluster.CERTIFICATES.tls("O=applications"));
    assertRefused(
        EtcdError.ROOT_USER_MISSING, () -> root.run("Auth/AuthEnable", Empty.newBuilder()));
    enableWithAlice(root);
  }

  /// Alice, with the password `secret`, may write below `a` and `b`, and read below `r` too.
  static void enableWithAlice(TestClient root) {
    UnknownFieldSet noPassword =
        UnknownFieldSet.newBuilder()
            .mergeLengthDelimitedField(3, Requests.field(1, 1).toByteString())
            .build();
    root.run(
        "Auth/UserAdd",
        AuthUserAddRequest.newBuilder().setName("root").setUnknownFields(noPassword));
    root.run(
        "Auth/UserGrantRole",
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
    root.run(
        "Auth/UserAdd", AuthUserAddRequest.newBuilder().setName("alice").setPassword("secret"));
    root.run("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName("app"));
    Map.of(
            "a",
            Permission.Type.READWRITE,
            "b",
            Permission.Type.READWRITE,
            "r",
            Permission.Type.READ)
        .forEach(
            (prefix, type) ->
                root.run(
                    "Auth/RoleGrantPermission",
                    AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("app")
                        .setPerm(
                            Permission.newBuilder()
                                .setPermType(type)
                                .setKey(bytes(prefix))
                                .setRangeEnd(Requests.end(prefix)))));
    root.run(
        "Auth/UserGrantRole",
        AuthUserGrantRoleRequest.newBuilder().setUser("alice").setRole("app"));
    root.run("Auth/AuthEnable", Empty.newBuilder());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private String token(String user, String password) {
    return root.call(
            "Auth/Authenticate",
            AuthenticateRequest.newBuilder().setName(user).setPassword(password),
            AuthenticateResponse.getDefaultInstance())
        .getToken();
  }

  @Test
  void aUserMayDoWhatItsRolesAllow() {
    TestClient alice = nobody.with("token", token("alice", "secret"));
    long lease = root.grant(0, 1000);
    root.put(Requests.put("r1", "v").setLease(lease));
    alice.put("a1", "v");

    assertThat(alice.list("r")).containsExactly("r1=v");
    assertThat(alice.range(Requests.get("a").setRangeEnd(bytes("c"))).getCount()).isEqualTo(1);
    alice.run("Auth/RoleGet", AuthRoleGetRequest.newBuilder().setRole("app"));
    List<Runnable> forbidden =
        List.of(
            () -> alice.put("r1", "mine"),
            () -> alice.list(""),
            () ->
                alice.transaction(
                    Requests.all(Requests.put("a2", ""))
                        .addFailure(Requests.operation(Requests.all(Requests.get("x"))))),
            () -> alice.put(Requests.put("a2", "").setLease(lease)),
            () -> alice.revoke(lease),
            () -> alice.compact(2),
            () -> alice.run("Auth/UserList", Empty.newBuilder()),
            () -> alice.run("Auth/UserGet", AuthUserGetRequest.newBuilder().setName("root")),
            () -> alice.run("Auth/AuthDisable", Empty.newBuilder()));
    forbidden.forEach(request -> assertRefused(EtcdError.PERMISSION_DENIED, request::run));
    WatchResponse refusal =
        alice
            .open("Watch/Watch", WatchResponse.getDefaultInstance())
            .send(WatchRequest.newBuilder().setCreateRequest(Requests.watchPrefix("x")))
            .next();
    assertThat(refusal.getCancelReason())
        .isEqualTo("rpc error: code = PermissionDenied desc = etcdserver: permission denied");

    root.run("Auth/RoleDelete", AuthRoleDeleteRequest.newBuilder().setRole("app"));
    assertRefused(EtcdError.PERMISSION_DENIED, () -> alice.put("a1", "v"));
  }

  @Test
  void aTokenIsWorthNothingWhenChangedOrWhenThePasswordIs() {
    assertRefused(EtcdError.USER_EMPTY, () -> nobody.list("a"));
    assertRefused(EtcdError.AUTH_FAILED, () -> token("alice", "wrong"));
    String token = token("alice", "secret");
    String asRoot = "cm9vdA" + token.substring(token.indexOf('.'));
    for (String forged : List.of(asRoot, token.replace(".1", ".9"), "..", "x")) {
      assertRefused(EtcdError.INVALID_AUTH_TOKEN, () -> nobody.with("token", forged).list("a"));
    }

    assertThat(nobody.with("authorization", "Bearer " + token).list("a")).isEmpty();
    root.run(
        "Auth/UserChangePassword",
        AuthUserChangePasswordRequest.newBuilder().setName("alice").setPassword("new"));
    assertRefused(EtcdError.INVALID_AUTH_TOKEN, () -> nobody.with("token", token).list("a"));
  }

  @Test
  void rootStaysWhileAuthenticationIsEnabled() {
    AuthUserDeleteRequest.Builder deletion = AuthUserDeleteRequest.newBuilder().setName("root");
    assertRefused(EtcdError.INVALID_AUTH_MANAGEMENT, () -> root.run("Auth/UserDelete", deletion));
    root.run("Auth/AuthDisable", Empty.newBuilder());
    nobody.run("Auth/UserDelete", deletion);
  }
}
