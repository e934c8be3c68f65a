package io.binnacle.etcd.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.binnacle.etcd.auth.AuthState;
import io.binnacle.etcd.crypto.Passwords;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.etcd.rpc.GrpcCall;
import io.binnacle.etcd.rpc.Service;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleListResponse;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGetResponse;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListResponse;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;

/// The service `Auth`: users, roles, and tokens for passwords.
public final class AuthService {
  private static final Permission EVERYTHING =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setRangeEnd(ByteString.copyFrom(new byte[1]))
          .build();

  private final KeySpace keySpace;
  private final ResponseHeaders headers;
  private final RandomGenerator random;

  public AuthService(KeySpace keySpace, ResponseHeaders headers, RandomGenerator random) {
    this.keySpace = keySpace;
    this.headers = headers;
    this.random = random;
  }

  @FunctionalInterface
  private interface AuthChange {
    AuthState apply(AuthState auth) throws EtcdException;
  }

  public Service service() {
    Service service =
        new Service("etcdserverpb.Auth")
            .unary(
                "AuthEnable",
                Empty.getDefaultInstance(),
                (call, _) -> change(call, auth -> auth.enable(random)))
            .unary(
                "AuthDisable",
                Empty.getDefaultInstance(),
                (call, _) -> change(call, AuthState::disable))
            .unary("AuthStatus", Empty.getDefaultInstance(), (call, _) -> read(call, this::status))
            .unary("Authenticate", AuthenticateRequest.getDefaultInstance(), this::authenticate);
    return withRoleMethods(withUserMethods(service));
  }

  private Service withUserMethods(Service service) {
    return service
        .unary("UserAdd", AuthUserAddRequest.getDefaultInstance(), this::addUser)
        .unary(
            "UserGet",
            AuthUserGetRequest.getDefaultInstance(),
            (call, request) -> read(call, view -> user(view, request.getName())))
        .unary("UserList", Empty.getDefaultInstance(), (call, _) -> read(call, this::users))
        .unary(
            "UserDelete",
            AuthUserDeleteRequest.getDefaultInstance(),
            (call, request) -> change(call, auth -> auth.deleteUser(request.getName())))
        .unary(
            "UserChangePassword",
            AuthUserChangePasswordRequest.getDefaultInstance(),
            this::changePassword)
        .unary(
            "UserGrantRole",
            AuthUserGrantRoleRequest.getDefaultInstance(),
            (call, request) ->
                change(call, auth -> auth.grantRole(request.getUser(), request.getRole())))
        .unary(
            "UserRevokeRole",
            AuthUserRevokeRoleRequest.getDefaultInstance(),
            (call, request) ->
                change(call, auth -> auth.revokeRole(request.getName(), request.getRole())));
  }

  private Service withRoleMethods(Service service) {
    return service
        .unary(
            "RoleAdd",
            AuthRoleAddRequest.getDefaultInstance(),
            (call, request) -> change(call, auth -> auth.addRole(request.getName())))
        .unary(
            "RoleGet",
            AuthRoleGetRequest.getDefaultInstance(),
            (call, request) -> read(call, view -> role(view, request.getRole())))
        .unary("RoleList", Empty.getDefaultInstance(), (call, _) -> read(call, this::roles))
        .unary(
            "RoleDelete",
            AuthRoleDeleteRequest.getDefaultInstance(),
            (call, request) -> change(call, auth -> auth.deleteRole(request.getRole())))
        .unary(
            "RoleGrantPermission",
            AuthRoleGrantPermissionRequest.getDefaultInstance(),
            this::grantPermission)
        .unary(
            "RoleRevokePermission",
            AuthRoleRevokePermissionRequest.getDefaultInstance(),
            (call, request) ->
                change(
                    call,
                    auth ->
                        auth.revokePermission(
                            request.getRole(), request.getKey(), request.getRangeEnd())));
  }

  private Message read(GrpcCall<?> call, KeySpace.Query<Message> query)
      throws EtcdException, StorageException {
    return keySpace.read(call.caller(), Consistency.LINEARIZABLE, query);
  }

  /// Changes users or roles for an admin. The responses of all changes have a header and nothing
  /// else, so one type serves for all.
  private AuthEnableResponse change(GrpcCall<?> call, AuthChange change)
      throws EtcdException, StorageException {
    return keySpace.write(
        call.caller(),
        (view, mutation) -> {
          AuthState before = forAdmin(view);
          AuthState after = change.apply(before);
          if (!after.equals(before)) {
            mutation.setAuth(after);
          }
          return applied ->
              AuthEnableResponse.newBuilder().setHeader(headers.at(applied.revision())).build();
        });
  }

  private static AuthState forAdmin(View view) throws EtcdException {
    view.permissions().requireAdmin();
    return view.accessControl().state();
  }

  private Message status(View view) {
    // etcd's revision of users and roles begins with 1.
    return NewerFields.authStatusResponse(
        headers.at(view.revision()),
        view.accessControl().state().enabled(),
        view.state().authRevision() + 1);
  }

  private Message authenticate(GrpcCall<?> call, AuthenticateRequest request)
      throws EtcdException, StorageException {
    return read(
        call,
        view ->
            AuthenticateResponse.newBuilder()
                .setHeader(headers.at(view.revision()))
                .setToken(
                    view.accessControl()
                        .authenticate(request.getName(), request.getPasswordBytes()))
                .build());
  }

  private Message addUser(GrpcCall<?> call, AuthUserAddRequest request)
      throws EtcdException, StorageException {
    User.Builder user = User.newBuilder().setName(request.getNameBytes());
    User added =
        NewerFields.noPassword(request)
            ? NewerFields.withoutPassword(user).build()
            : user.setPassword(
                    hash(call, request.getPasswordBytes(), NewerFields.hashedPassword(request)))
                .build();
    return change(call, auth -> auth.addUser(added));
  }

  private Message changePassword(GrpcCall<?> call, AuthUserChangePasswordRequest request)
      throws EtcdException, StorageException {
    ByteString hash = hash(call, request.getPasswordBytes(), NewerFields.hashedPassword(request));
    return change(call, auth -> auth.changePassword(request.getName(), hash));
  }

  /// @param hashed a hash that the client has made, in Base64; empty for none
  private ByteString hash(GrpcCall<?> call, ByteString password, String hashed)
      throws EtcdException, StorageException {
    // Only admins get to use the processor for it.
    keySpace.readLocalFirst(call.caller(), AuthService::forAdmin);
    if (hashed.isEmpty()) {
      return Passwords.hash(password, random);
    }
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(hashed));
    } catch (IllegalArgumentException e) {
      throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
    }
  }

  private Message grantPermission(GrpcCall<?> call, AuthRoleGrantPermissionRequest request)
      throws EtcdException, StorageException {
    if (!request.hasPerm()) {
      throw EtcdError.PERMISSION_NOT_GIVEN.exception();
    }
    return change(call, auth -> auth.grantPermission(request.getName(), request.getPerm()));
  }

  private Message user(View view, String name) throws EtcdException {
    boolean isOwn = view.permissions().user().equals(name);
    AuthState auth = isOwn ? view.accessControl().state() : forAdmin(view);
    return AuthUserGetResponse.newBuilder()
        .setHeader(headers.at(view.revision()))
        .addAllRoles(auth.user(name).getRolesList())
        .build();
  }

  private Message users(View view) throws EtcdException {
    return AuthUserListResponse.newBuilder()
        .setHeader(headers.at(view.revision()))
        .addAllUsers(forAdmin(view).users().keySet())
        .build();
  }

  private Message role(View view, String name) throws EtcdException {
    AuthState auth = view.accessControl().state();
    User caller = auth.users().getOrDefault(view.permissions().user(), User.getDefaultInstance());
    Role role = (caller.getRolesList().contains(name) ? auth : forAdmin(view)).role(name);
    return AuthRoleGetResponse.newBuilder()
        .setHeader(headers.at(view.revision()))
        .addAllPerm(name.equals(AuthState.ROOT) ? List.of(EVERYTHING) : role.getKeyPermissionList())
        .build();
  }

  private Message roles(View view) throws EtcdException {
    return AuthRoleListResponse.newBuilder()
        .setHeader(headers.at(view.revision()))
        .addAllRoles(forAdmin(view).roles().keySet())
        .build();
  }
}
