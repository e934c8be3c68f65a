package io.binnacle.etcd.auth;

import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.KeyRanges;
import io.binnacle.etcd.message.Messages;
import io.binnacle.spi.storage.KeyRange;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// What one user may do.
///
/// @param user the user's name
/// @param isAdmin whether the user may do everything
/// @param readable the keys that the user's roles may read, as [KeyRanges#union] returns them
/// @param writable the same for writing
public record Permissions(
    String user, boolean isAdmin, List<KeyRange> readable, List<KeyRange> writable) {
  /// Those of every client while authentication is not enabled.
  static final Permissions ALL = new Permissions("", /* isAdmin= */ true, List.of(), List.of());

  static Permissions of(User user, Map<String, Role> roles) {
    List<KeyRange> readable = new ArrayList<>();
    List<KeyRange> writable = new ArrayList<>();
    for (String name : user.getRolesList()) {
      for (Permission permission :
          roles.getOrDefault(name, Role.getDefaultInstance()).getKeyPermissionList()) {
        KeyRange range = Messages.range(permission.getKey(), permission.getRangeEnd());
        Permission.Type type = permission.getPermType();
        if (type == Permission.Type.READ || type == Permission.Type.READWRITE) {
          readable.add(range);
        }
        if (type == Permission.Type.WRITE || type == Permission.Type.READWRITE) {
          writable.add(range);
        }
      }
    }
    return new Permissions(
        user.getName().toStringUtf8(),
        user.getRolesList().contains(AuthState.ROOT),
        KeyRanges.union(readable),
        KeyRanges.union(writable));
  }

  public void requireAdmin() throws EtcdException {
    require(List.of(), KeyRange.all());
  }

  public void requireRead(KeyRange range) throws EtcdException {
    require(readable, range);
  }

  public void requireWrite(KeyRange range) throws EtcdException {
    require(writable, range);
  }

  private void require(List<KeyRange> granted, KeyRange range) throws EtcdException {
    if (!isAdmin && granted.stream().noneMatch(each -> KeyRanges.covers(each, range))) {
      throw EtcdError.PERMISSION_DENIED.exception();
    }
  }
}
