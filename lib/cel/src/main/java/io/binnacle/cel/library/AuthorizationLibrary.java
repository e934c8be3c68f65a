package io.binnacle.cel.library;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.selector.SelectorReader;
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
import java.util.function.BiFunction;

/// The functions that check permissions, such as
/// `authorizer.group('').resource('pods').check('get').allowed()`.
public final class AuthorizationLibrary {
  private static final String SERVICE_ACCOUNTS = "system:serviceaccounts";

  private AuthorizationLibrary() {}

  /// Returns the value of the variable `authorizer`.
  ///
  /// @param user the user whose permissions expressions can check
  public static CelValue authorizer(UserInfo user, Authorizer authorizer) {
    return new Receiver<>("Authorizer", new Permissions(user, authorizer));
  }

  /// Returns the value of the variable `authorizer.requestResource`.
  ///
  /// @param access what the expression checks; the verb is the argument of `check`
  public static CelValue resourceCheck(AccessRequest.ResourceAccess access, Authorizer authorizer) {
    return new Receiver<>("ResourceCheck", new ResourceCheck(access, authorizer));
  }

  /// A value that has functions, but neither fields nor a content to compare.
  private static final class Receiver<T> extends OpaqueValue<T> {
    Receiver(String type, T content) {
      super("kubernetes.authorization." + type, content);
    }

    @Override
    public CelValue equalTo(CelValue other) {
      return CelError.NO_OVERLOAD;
    }

    /// Keeps the user and the authorizer out of error messages.
    @Override
    public String toString() {
      return typeName();
    }
  }

  private record Permissions(UserInfo user, Authorizer authorizer) {}

  private record PathCheck(Permissions permissions, String path) {}

  private record GroupCheck(Permissions permissions, String group) {}

  private record ResourceCheck(AccessRequest.ResourceAccess access, Authorizer authorizer) {}

  /// @param error why the authorizer failed; empty if it did not
  private record Outcome(Decision decision, String error) {}

  static void addTo(Functions functions) {
    addMethod(
        functions,
        "authorizer_path",
        (Permissions permissions, String path) ->
            path.isBlank()
                ? new CelError("path must not be empty")
                : new Receiver<>("PathCheck", new PathCheck(permissions, path)));
    addMethod(
        functions,
        "authorizer_group",
        (Permissions permissions, String group) ->
            new Receiver<>("GroupCheck", new GroupCheck(permissions, group)));
    functions.variadic(
        "authorizer_serviceaccount",
        args ->
            ofServiceAccount(
                (Permissions) ((Receiver<?>) args[0]).content(),
                args[1].toString(),
                args[2].toString()));
    addMethod(functions, "groupcheck_resource", AuthorizationLibrary::ofResource);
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
    addMethod(functions, "pathcheck_check", AuthorizationLibrary::checkPath);
    addMethod(functions, "resourcecheck_check", AuthorizationLibrary::checkResource);
    functions.unary(
        "decision_allowed", value -> CelBool.of(outcome(value).decision instanceof Decision.Allow));
    functions.unary("decision_reason", value -> new CelString(outcome(value).decision.reason()));
    functions.unary("decision_errored", value -> CelBool.of(!outcome(value).error.isEmpty()));
    functions.unary("decision_error", value -> new CelString(outcome(value).error));
  }

  private static Outcome outcome(CelValue value) {
    return (Outcome) ((Receiver<?>) value).content();
  }

  private static <T> void addMethod(
      Functions functions, String overload, BiFunction<T, String, CelValue> method) {
    functions.binary(
        overload,
        (Receiver<T> receiver, CelString text) -> method.apply(receiver.content(), text.value()));
  }

  /// Returns what to check after a function such as `namespace(...)`.
  @FunctionalInterface
  private interface Restriction {
    AccessRequest.ResourceAccess apply(AccessRequest.ResourceAccess access, String argument);
  }

  private static void addRestriction(
      Functions functions, String overload, Restriction restriction) {
    addMethod(
        functions,
        overload,
        (ResourceCheck check, String argument) ->
            resourceCheck(restriction.apply(check.access, argument), check.authorizer));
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
    return authorizer(account, permissions.authorizer);
  }

  private static CelValue ofResource(GroupCheck check, String resource) {
    return resource.isBlank()
        ? new CelError("resource must not be empty")
        : resourceCheck(
            new AccessRequest.ResourceAccess(
                check.permissions.user, "", check.group, "*", resource, "", "", ""),
            check.permissions.authorizer);
  }

  private static CelValue checkPath(PathCheck check, String verb) {
    return decide(
        new AccessRequest.PathAccess(check.permissions.user, verb, check.path),
        check.permissions.authorizer);
  }

  private static CelValue checkResource(ResourceCheck check, String verb) {
    AccessRequest.ResourceAccess access = check.access;
    return decide(
        access(access, verb, access.subresource(), access.namespace(), access.name()),
        check.authorizer);
  }

  private static CelValue decide(AccessRequest access, Authorizer authorizer) {
    try {
      return new Receiver<>("Decision", new Outcome(authorizer.authorize(access), ""));
    } catch (SpiException failure) {
      return new Receiver<>(
          "Decision", new Outcome(Decision.noOpinion(), String.valueOf(failure.getMessage())));
    }
  }
}
