package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The modes of impersonation, in the order in which kube-apiserver tries them.
///
/// All but the last are constrained impersonation: the requester needs the verb
/// `impersonate-on:MODE:VERB` for the request itself and `impersonate:MODE` for the user to
/// impersonate. The last is the original one, with the verb `impersonate` for everything.
enum ImpersonationMode {
  ASSOCIATED_NODE("associated-node"),
  ARBITRARY_NODE("arbitrary-node"),
  SERVICE_ACCOUNT("serviceaccount"),
  USER_INFO("user-info"),
  LEGACY("");

  private static final String AUTHENTICATION = "authentication.k8s.io";
  private static final String NODES_GROUP = "system:nodes";
  private static final String NODE_NAME = "authentication.kubernetes.io/node-name";
  private static final String NODE_KEYS = "authentication.kubernetes.io/associated-node-keys";

  /// From this number of names on, permission for all names (`*`) is checked first.
  private static final int CHECK_ALL_FROM = 4;

  private static final Pattern SERVICE_ACCOUNT_NAME =
      Pattern.compile(
          "system:serviceaccount:(?<namespace>[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?):"
              + "(?<name>[a-z0-9]([-a-z0-9]*[a-z0-9])?(?:\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*+)");
  private static final Pattern NODE =
      Pattern.compile(
          "system:node:"
              + "(?<name>[a-z0-9]([-a-z0-9]*[a-z0-9])?(?:\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*+)");
  private static final Pattern DOMAIN_PREFIXED =
      Pattern.compile(
          "[a-z0-9]([-a-z0-9]*[a-z0-9])?(?:\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*+"
              + "/[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+");

  private final String modeName;

  ImpersonationMode(String modeName) {
    this.modeName = modeName;
  }

  /// The mode's name in the metrics.
  String label() {
    return this == LEGACY ? "legacy" : modeName;
  }

  /// The verb that allows to impersonate in this mode; empty for the original one.
  String constraint() {
    return this == LEGACY ? "" : "impersonate:" + modeName;
  }

  /// Whether this mode can impersonate the target user at all.
  boolean applies(UserInfo requester, UserInfo target) {
    boolean nameOnly =
        target.uid().isEmpty() && target.groups().isEmpty() && target.extra().isEmpty();
    Optional<String> node = match(NODE, target.name(), "name");
    boolean isServiceAccount = SERVICE_ACCOUNT_NAME.matcher(target.name()).matches();
    return switch (this) {
      case ASSOCIATED_NODE ->
          nameOnly
              && node.isPresent()
              && SERVICE_ACCOUNT_NAME.matcher(requester.name()).matches()
              && requester.extra().getOrDefault(NODE_NAME, List.of()).equals(List.of(node.get()));
      case ARBITRARY_NODE -> nameOnly && node.isPresent();
      case SERVICE_ACCOUNT -> nameOnly && isServiceAccount;
      case USER_INFO -> node.isEmpty() && !isServiceAccount;
      case LEGACY -> true;
    };
  }

  /// Returns what a group of the pattern matches; empty if the text does not match the pattern.
  private static Optional<String> match(Pattern pattern, String text, String group) {
    return Optional.of(pattern.matcher(text))
        .filter(matcher -> matcher.matches())
        .map(matcher -> matcher.group(group));
  }

  /// Checks the requester's permissions and returns the user to act as.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 403 when this mode does not allow it
  UserInfo impersonate(
      ImpersonationPermissions permissions, AccessRequest request, UserInfo target) {
    UserInfo requester = requesterToAuthorize(request.user());
    if (this != LEGACY) {
      permissions.require(constrainedRequest(requester, request));
    }
    TargetAuthorizer targetAuthorizer = new TargetAuthorizer(permissions, requester);
    List<String> groups = targetAuthorizer.authorizeUser(target);
    if (!target.uid().isEmpty()) {
      permissions.require(targetAuthorizer.accessTo(AUTHENTICATION, "uids", target.uid()));
    }
    targetAuthorizer.authorizeGroups(target.groups());
    targetAuthorizer.authorizeExtra(new TreeMap<>(target.extra()));
    return new UserInfo(
        target.name(), target.uid(), withAuthenticationGroup(target, groups), target.extra());
  }

  /// Returns the requester for the authorizers. For an associated node it has only the keys of its
  /// extra values, since the values differ between the service account's tokens.
  private UserInfo requesterToAuthorize(UserInfo user) {
    return this == ASSOCIATED_NODE
        ? new UserInfo(
            user.name(),
            user.uid(),
            user.groups(),
            Map.of(NODE_KEYS, user.extra().keySet().stream().sorted().toList()))
        : user;
  }

  private AccessRequest constrainedRequest(UserInfo requester, AccessRequest request) {
    String verb = "impersonate-on:" + modeName + ":" + request.verb();
    return switch (request) {
      case PathAccess path -> new PathAccess(requester, verb, path.path());
      case ResourceAccess access ->
          new ResourceAccess(
              requester,
              verb,
              access.group(),
              access.version(),
              access.resource(),
              access.subresource(),
              access.namespace(),
              access.name());
    };
  }

  private static List<String> withAuthenticationGroup(UserInfo target, List<String> groups) {
    String authenticationGroup =
        target.name().equals(UserInfo.ANONYMOUS)
            ? UserInfo.ALL_UNAUTHENTICATED
            : UserInfo.ALL_AUTHENTICATED;
    if (groups.contains(authenticationGroup) || groups.contains(UserInfo.ALL_UNAUTHENTICATED)) {
      return groups;
    }
    List<String> extended = new ArrayList<>(groups);
    extended.add(authenticationGroup);
    return extended;
  }

  /// Authorizes each part of the target user.
  private final class TargetAuthorizer {
    private final ImpersonationPermissions permissions;
    private final UserInfo requester;
    private final boolean constrained = ImpersonationMode.this != LEGACY;

    TargetAuthorizer(ImpersonationPermissions permissions, UserInfo requester) {
      this.permissions = permissions;
      this.requester = requester;
    }

    /// The access to a cluster-scoped resource.
    ResourceAccess accessTo(String group, String resource, String name) {
      return accessTo(group, resource, "", "", name);
    }

    ResourceAccess accessTo(
        String group, String resource, String subresource, String namespace, String name) {
      return new ResourceAccess(
          requester,
          constrained ? "impersonate:" + modeName : "impersonate",
          group,
          group.isEmpty() ? permissions.coreVersion() : "v1",
          resource,
          subresource,
          namespace,
          name);
    }

    private String usersApiGroup() {
      return constrained ? AUTHENTICATION : "";
    }

    /// Authorizes the name.
    ///
    /// @return the groups of that user
    List<String> authorizeUser(UserInfo target) {
      Optional<String> namespace = match(SERVICE_ACCOUNT_NAME, target.name(), "namespace");
      Optional<String> node = match(NODE, target.name(), "name");
      if (namespace.isPresent()) {
        String name = match(SERVICE_ACCOUNT_NAME, target.name(), "name").orElseThrow();
        permissions.require(
            accessTo(usersApiGroup(), "serviceaccounts", "", namespace.get(), name));
        return target.groups().isEmpty()
            ? List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace.get())
            : target.groups();
      }
      if (constrained && node.isPresent()) {
        String name = ImpersonationMode.this == ASSOCIATED_NODE ? "*" : node.get();
        permissions.require(accessTo(AUTHENTICATION, "nodes", name));
        return List.of(NODES_GROUP);
      }
      permissions.require(accessTo(usersApiGroup(), "users", target.name()));
      return target.groups();
    }

    void authorizeGroups(List<String> groups) {
      if (constrained && groups.contains("")) {
        throw AuthorizationChain.forbidden(
            accessTo(AUTHENTICATION, "groups", ""),
            "impersonating the empty string group is not allowed");
      }
      if (constrained && groups.contains(UserInfo.MASTERS)) {
        throw AuthorizationChain.forbidden(
            accessTo(AUTHENTICATION, "groups", UserInfo.MASTERS),
            "impersonating the system:masters group is not allowed");
      }
      if (constrained
          && groups.size() >= CHECK_ALL_FROM
          && permissions.allow(accessTo(AUTHENTICATION, "groups", "*"))) {
        return;
      }
      groups.forEach(group -> permissions.require(accessTo(usersApiGroup(), "groups", group)));
    }

    void authorizeExtra(Map<String, List<String>> extra) {
      if (constrained) {
        extra.forEach(this::requireValidExtra);
        int values = extra.values().stream().mapToInt(List::size).sum();
        if (Math.max(values, extra.size()) >= CHECK_ALL_FROM
            && permissions.allow(accessTo(AUTHENTICATION, "userextras", "*", "", "*"))) {
          return;
        }
      }
      extra.forEach(
          (key, values) ->
              values.forEach(
                  value ->
                      permissions.require(accessTo(AUTHENTICATION, "userextras", key, "", value))));
    }

    private void requireValidExtra(String key, List<String> values) {
      String error = "";
      if (key.isEmpty()) {
        error = "impersonating the empty string key in extra is not allowed";
      } else if (!DOMAIN_PREFIXED.matcher(key).matches()) {
        error =
            "impersonating an invalid key in extra is not allowed: extra.key: Invalid value: \""
                + key
                + "\": must be a domain-prefixed path (such as \"acme.io/foo\")";
      } else if (!key.equals(key.toLowerCase(Locale.ROOT))) {
        error =
            "impersonating a non-lowercase key in extra is not allowed: " + FieldError.quote(key);
      } else if (values.contains("")) {
        error = "impersonating the empty string value in extra is not allowed";
      }
      if (!error.isEmpty()) {
        throw AuthorizationChain.forbidden(accessTo(AUTHENTICATION, "userextras", ""), error);
      }
    }
  }
}
