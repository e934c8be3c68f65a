package io.binnacle.cel.library;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.selector.SelectorReader;
import io.binnacle.cel.library.Implementation.Binary;
import io.binnacle.cel.library.Implementation.Unary;
import io.binnacle.cel.library.Implementation.Variadic;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.Map;

/// The functions that check permissions, such as
/// `authorizer.group('').resource('pods').check('get').allowed()`.
public final class AuthorizationLibrary {
  private static final String SERVICE_ACCOUNTS = "system:serviceaccounts";

  private AuthorizationLibrary() {}

  /// Returns the value of the variable `authorizer`.
  ///
  /// @param user the user whose permissions expressions can check
  public static CelValue authorizer(UserInfo user, Authorizer authorizer) {
    return new Permissions(user, authorizer);
  }

  /// Returns the value of the variable `authorizer.requestResource`.
  ///
  /// @param access what the expression checks; the verb is the argument of `check`
  public static CelValue resourceCheck(AccessRequest.ResourceAccess access, Authorizer authorizer) {
    return new ResourceCheck(access, authorizer);
  }

  /// A value that has functions, but neither fields nor a content to compare.
  private abstract static class Receiver extends OpaqueValue {
    @Override
    public CelValue equalTo(CelValue other) {
      return CelError.NO_OVERLOAD;
    }

    @Override
    protected boolean sameAs(OpaqueValue other) {
      return false;
    }
  }

  private static final class Permissions extends Receiver {
    private final UserInfo user;
    private final Authorizer authorizer;

    Permissions(UserInfo user, Authorizer authorizer) {
      this.user = user;
      this.authorizer = authorizer;
    }

    @Override
    public String typeName() {
      return "kubernetes.authorization.Authorizer";
    }
  }

  private static final class PathCheck extends Receiver {
    private final Permissions permissions;
    private final String path;

    PathCheck(Permissions permissions, String path) {
      this.permissions = permissions;
      this.path = path;
    }

    @Override
    public String typeName() {
      return "kubernetes.authorization.PathCheck";
    }
  }

  private static final class GroupCheck extends Receiver {
    private final Permissions permissions;
    private final String group;

    GroupCheck(Permissions permissions, String group) {
      this.permissions = permissions;
      this.group = group;
    }

    @Override
    public String typeName() {
      return "kubernetes.authorization.GroupCheck";
    }
  }

  private static final class ResourceCheck extends Receiver {
    private final AccessRequest.ResourceAccess access;
    private final Authorizer authorizer;

    ResourceCheck(AccessRequest.ResourceAccess access, Authorizer authorizer) {
      this.access = access;
      this.authorizer = authorizer;
    }

    @Override
    public String typeName() {
      return "kubernetes.authorization.ResourceCheck";
    }
  }

  private static final class DecisionValue extends Receiver {
    private final Decision decision;
    private final String error;

    /// @param error why the authorizer failed; empty if it did not
    DecisionValue(Decision decision, String error) {
      this.decision = decision;
      this.error = error;
    }

    @Override
    public String typeName() {
      return "kubernetes.authorization.Decision";
    }
  }

  static void addTo(Map<String, Implementation> functions) {
    functions.put(
        "authorizer_path",
        new Binary(
            (authorizer, path) ->
                path.toString().isBlank()
                    ? new CelError("path must not be empty")
                    : new PathCheck((Permissions) authorizer, path.toString())));
    functions.put(
        "authorizer_group",
        new Binary(
            (authorizer, group) -> new GroupCheck((Permissions) authorizer, group.toString())));
    functions.put(
        "authorizer_serviceaccount",
        new Variadic(
            args ->
                ofServiceAccount((Permissions) args[0], args[1].toString(), args[2].toString())));
    functions.put(
        "groupcheck_resource",
        new Binary((group, resource) -> resourceCheck((GroupCheck) group, resource.toString())));
    addRestriction(
        functions,
        "resourcecheck_subresource",
        (access, name) -> access(access, access.verb(), name, access.namespace(), access.name()));
    addRestriction(
        functions,
        "resourcecheck_namespace",
        (access, name) -> access(access, access.verb(), access.subresource(), name, access.name()));
    addRestriction(
        functions,
        "resourcecheck_name",
        (access, name) ->
            access(access, access.verb(), access.subresource(), access.namespace(), name));
    addRestriction(
        functions,
        "authorizer_fieldselector",
        (access, selector) ->
            withSelectors(
                access,
                new SelectorRequirements(
                    SelectorReader.fields(selector).orElse(List.of()),
                    access.selectors().labels())));
    addRestriction(
        functions,
        "authorizer_labelselector",
        (access, selector) ->
            withSelectors(
                access,
                new SelectorRequirements(
                    access.selectors().fields(),
                    SelectorReader.labels(selector).orElse(List.of()))));
    functions.put(
        "pathcheck_check", new Binary((check, verb) -> check((PathCheck) check, verb.toString())));
    functions.put(
        "resourcecheck_check",
        new Binary((check, verb) -> check((ResourceCheck) check, verb.toString())));
    functions.put(
        "decision_allowed",
        new Unary(value -> CelBool.of(decision(value).decision instanceof Decision.Allow)));
    functions.put(
        "decision_reason", new Unary(value -> new CelString(decision(value).decision.reason())));
    functions.put(
        "decision_errored", new Unary(value -> CelBool.of(!decision(value).error.isEmpty())));
    functions.put("decision_error", new Unary(value -> new CelString(decision(value).error)));
  }

  private static DecisionValue decision(CelValue value) {
    return (DecisionValue) value;
  }

  /// Returns what to check after a function such as `namespace(...)`.
  @FunctionalInterface
  private interface Restriction {
    AccessRequest.ResourceAccess apply(AccessRequest.ResourceAccess access, String argument);
  }

  private static void addRestriction(
      Map<String, Implementation> functions, String overload, Restriction restriction) {
    functions.put(
        overload,
        new Binary(
            (value, argument) -> {
              ResourceCheck check = (ResourceCheck) value;
              return new ResourceCheck(
                  restriction.apply(check.access, argument.toString()), check.authorizer);
            }));
  }

  private static AccessRequest.ResourceAccess access(
      AccessRequest.ResourceAccess access,
      String verb,
      String subresource,
      String namespace,
      String name) {
    return new AccessRequest.ResourceAccess(
        access.user(),
        verb,
        access.group(),
        access.version(),
        access.resource(),
        subresource,
        namespace,
        name,
        access.selectors());
  }

  private static AccessRequest.ResourceAccess withSelectors(
      AccessRequest.ResourceAccess access, SelectorRequirements selectors) {
    return new AccessRequest.ResourceAccess(
        access.user(),
        access.verb(),
        access.group(),
        access.version(),
        access.resource(),
        access.subresource(),
        access.namespace(),
        access.name(),
        selectors);
  }

  private static CelValue ofServiceAccount(Permissions permissions, String namespace, String name) {
    if (!NameRules.dnsSubdomain(name).isEmpty()) {
      return new CelError("Invalid service account name");
    }
    if (!NameRules.dnsLabel(namespace).isEmpty()) {
      return new CelError("Invalid service account namespace");
    }
    UserInfo account =
        new UserInfo(
            "system:serviceaccount:" + namespace + ":" + name,
            "",
            List.of(SERVICE_ACCOUNTS, SERVICE_ACCOUNTS + ":" + namespace),
            Map.of());
    return new Permissions(account, permissions.authorizer);
  }

  private static CelValue resourceCheck(GroupCheck check, String resource) {
    return resource.isBlank()
        ? new CelError("resource must not be empty")
        : new ResourceCheck(
            new AccessRequest.ResourceAccess(
                check.permissions.user, "", check.group, "*", resource, "", "", ""),
            check.permissions.authorizer);
  }

  private static CelValue check(PathCheck check, String verb) {
    return decide(
        new AccessRequest.PathAccess(check.permissions.user, verb, check.path),
        check.permissions.authorizer);
  }

  private static CelValue check(ResourceCheck check, String verb) {
    AccessRequest.ResourceAccess access = check.access;
    return decide(
        access(access, verb, access.subresource(), access.namespace(), access.name()),
        check.authorizer);
  }

  private static CelValue decide(AccessRequest access, Authorizer authorizer) {
    try {
      return new DecisionValue(authorizer.authorize(access), "");
    } catch (SpiException failure) {
      return new DecisionValue(Decision.noOpinion(), String.valueOf(failure.getMessage()));
    }
  }
}
