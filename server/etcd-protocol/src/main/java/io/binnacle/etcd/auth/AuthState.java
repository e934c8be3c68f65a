package io.binnacle.etcd.auth;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.message.NewerFields;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// All users and roles, and whether they are enforced. Immutable; the store has it as one value.
///
/// @param tokenKey the key that signs tokens; a new one each time authentication is enabled
public record AuthState(
    boolean enabled,
    ByteString tokenKey,
    SortedMap<String, User> users,
    SortedMap<String, Role> roles) {
  /// The name of the first user, and of the role that may do everything.
  public static final String ROOT = "root";

  public static final AuthState EMPTY =
      new AuthState(/* enabled= */ false, ByteString.EMPTY, new TreeMap<>(), new TreeMap<>());

  private static final int TOKEN_KEY_BYTES = 32;

  public AuthState {
    users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
    roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
  }

  public User user(String name) throws EtcdException {
    User user = users.get(name);
    if (user == null) {
      throw EtcdError.USER_NOT_FOUND.exception();
    }
    return user;
  }

  public Role role(String name) throws EtcdException {
    Role role = roles.get(name);
    if (role == null) {
      throw EtcdError.ROLE_NOT_FOUND.exception();
    }
    return role;
  }

  public AuthState enable(RandomGenerator random) throws EtcdException {
    if (enabled) {
      return this;
    }
    if (!users.containsKey(ROOT)) {
      throw EtcdError.ROOT_USER_MISSING.exception();
    }
    if (!user(ROOT).getRolesList().contains(ROOT)) {
      throw EtcdError.ROOT_ROLE_MISSING.exception();
    }
    byte[] key = new byte[TOKEN_KEY_BYTES];
    random.nextBytes(key);
    return new AuthState(/* enabled= */ true, ByteString.copyFrom(key), users, roles);
  }

  public AuthState disable() {
    return new AuthState(/* enabled= */ false, ByteString.EMPTY, users, roles);
  }

  public AuthState addUser(User user) throws EtcdException {
    if (user.getName().isEmpty()) {
      throw EtcdError.USER_EMPTY.exception();
    }
    if (users.containsKey(user.getName().toStringUtf8())) {
      throw EtcdError.USER_EXISTS.exception();
    }
    return with(user);
  }

  public AuthState deleteUser(String name) throws EtcdException {
    refuseIfEnabled(name.equals(ROOT));
    SortedMap<String, User> rest = new TreeMap<>(users);
    rest.remove(user(name).getName().toStringUtf8());
    return new AuthState(enabled, tokenKey, rest, roles);
  }

  public AuthState changePassword(String name, ByteString hash) throws EtcdException {
    User user = user(name);
    return NewerFields.noPassword(user) ? this : with(user.toBuilder().setPassword(hash).build());
  }

  public AuthState grantRole(String userName, String roleName) throws EtcdException {
    User user = user(userName);
    if (!roleName.equals(ROOT) && !roles.containsKey(roleName)) {
      throw EtcdError.ROLE_NOT_FOUND.exception();
    }
    SortedSet<String> granted = new TreeSet<>(user.getRolesList());
    granted.add(roleName);
    return with(user.toBuilder().clearRoles().addAllRoles(granted).build());
  }

  public AuthState revokeRole(String userName, String roleName) throws EtcdException {
    refuseIfEnabled(userName.equals(ROOT) && roleName.equals(ROOT));
    User user = user(userName);
    if (!user.getRolesList().contains(roleName)) {
      throw EtcdError.ROLE_NOT_GRANTED.exception();
    }
    return with(withoutRole(user, roleName));
  }

  public AuthState addRole(String name) throws EtcdException {
    if (name.isEmpty()) {
      throw EtcdError.ROLE_EMPTY.exception();
    }
    if (roles.containsKey(name)) {
      throw EtcdError.ROLE_EXISTS.exception();
    }
    return with(Role.newBuilder().setName(ByteString.copyFromUtf8(name)).build());
  }

  public AuthState deleteRole(String name) throws EtcdException {
    refuseIfEnabled(name.equals(ROOT));
    SortedMap<String, Role> rest = new TreeMap<>(roles);
    rest.remove(role(name).getName().toStringUtf8());
    SortedMap<String, User> changedUsers = new TreeMap<>(users);
    changedUsers.replaceAll((_, user) -> withoutRole(user, name));
    return new AuthState(enabled, tokenKey, changedUsers, rest);
  }

  /// Adds a permission to a role, in place of one for the same range.
  public AuthState grantPermission(String roleName, Permission permission) throws EtcdException {
    if (permission.getKey().isEmpty()
        || Messages.range(permission.getKey(), permission.getRangeEnd()).isEmpty()) {
      throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
    }
    Role role = role(roleName);
    List<Permission> granted = othersThan(role, permission.getKey(), permission.getRangeEnd());
    granted.add(permission);
    granted.sort(
        Comparator.comparing(Permission::getKey, ByteString.unsignedLexicographicalComparator()));
    return with(role.toBuilder().clearKeyPermission().addAllKeyPermission(granted).build());
  }

  public AuthState revokePermission(String roleName, ByteString key, ByteString rangeEnd)
      throws EtcdException {
    Role role = role(roleName);
    List<Permission> rest = othersThan(role, key, rangeEnd);
    if (rest.size() == role.getKeyPermissionCount()) {
      throw EtcdError.PERMISSION_NOT_GRANTED.exception();
    }
    return with(role.toBuilder().clearKeyPermission().addAllKeyPermission(rest).build());
  }

  /// Refuses a change after which nobody could administer users and roles.
  private void refuseIfEnabled(boolean removesRoot) throws EtcdException {
    if (enabled && removesRoot) {
      throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
    }
  }

  private static List<Permission> othersThan(Role role, ByteString key, ByteString rangeEnd) {
    List<Permission> others = new ArrayList<>(role.getKeyPermissionList());
    others.removeIf(each -> each.getKey().equals(key) && each.getRangeEnd().equals(rangeEnd));
    return others;
  }

  private static User withoutRole(User user, String role) {
    List<String> rest = user.getRolesList().stream().filter(each -> !each.equals(role)).toList();
    return user.toBuilder().clearRoles().addAllRoles(rest).build();
  }

  private AuthState with(User user) {
    SortedMap<String, User> changed = new TreeMap<>(users);
    changed.put(user.getName().toStringUtf8(), user);
    return new AuthState(enabled, tokenKey, changed, roles);
  }

  private AuthState with(Role role) {
    SortedMap<String, Role> changed = new TreeMap<>(roles);
    changed.put(role.getName().toStringUtf8(), role);
    return new AuthState(enabled, tokenKey, users, changed);
  }

  @Override
  public String toString() {
    return "AuthState[enabled=" + enabled + ", users=" + users.keySet() + "]";
  }
}
