package io.binnacle.cel;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;

/// The variables of CEL expressions in admission policies and in `matchConditions` of webhooks.
/// Immutable.
///
/// @param hasParams whether `params` is declared
/// @param hasAuthorizer whether `authorizer` is declared
/// @param hasPatchTypes whether expressions can create patches, by types such as `JSONPatch`
/// @param variables the fields of the variable `variables`
public record AdmissionVariables(
    KubernetesVersion version,
    boolean hasParams,
    boolean hasAuthorizer,
    boolean hasPatchTypes,
    PolicyVariables variables) {
  private static final DeclaredType STRING_LIST =
      DeclaredType.ListType.unlimited(ScalarTypes.STRING);
  private static final DeclaredType STRING_MAP =
      DeclaredType.MapType.unlimited(ScalarTypes.STRING, ScalarTypes.STRING);
  private static final DeclaredType REQUEST = requestType();
  private static final DeclaredType NAMESPACE = namespaceType();

  /// The variables that an admission policy defines. Expressions read them as `variables.name`.
  public sealed interface PolicyVariables {
    /// The expression cannot use `variables`.
    record Undeclared() implements PolicyVariables {}

    /// The expression can use variables that were defined before it, by [PolicyVariableTypes].
    ///
    /// @param types the types of the variables by name
    record Declared(Map<String, DeclaredType> types) implements PolicyVariables {
      public Declared {
        types = HashTables.copyOf(types);
      }
    }
  }

  /// Returns the variables of the `matchConditions` of a webhook.
  public static AdmissionVariables ofWebhook(KubernetesVersion version) {
    return ofPolicy(version, /* hasParams= */ false);
  }

  /// Returns the variables of the `matchConditions` of a policy, which cannot use `variables`.
  ///
  /// @param hasParams whether the policy has a `paramKind`
  public static AdmissionVariables ofPolicy(KubernetesVersion version, boolean hasParams) {
    return new AdmissionVariables(
        version,
        hasParams,
        /* hasAuthorizer= */ true,
        /* hasPatchTypes= */ false,
        new PolicyVariables.Undeclared());
  }

  /// Returns these variables with those that the policy defines.
  public AdmissionVariables with(PolicyVariables defined) {
    return new AdmissionVariables(version, hasParams, hasAuthorizer, hasPatchTypes, defined);
  }

  /// Returns these variables for an expression that creates a patch.
  public AdmissionVariables forPatches() {
    return new AdmissionVariables(
        version, hasParams, hasAuthorizer, /* hasPatchTypes= */ true, variables);
  }

  /// Returns these variables without `authorizer`.
  public AdmissionVariables withoutAuthorizer() {
    return new AdmissionVariables(
        version, hasParams, /* hasAuthorizer= */ false, hasPatchTypes, variables);
  }

  /// Returns the environment to compile expressions in.
  public Environment environment() {
    Map<String, DeclaredType> declarations = declarations(ScalarTypes.DYN, ScalarTypes.DYN);
    if (hasAuthorizer) {
      declarations.put(
          "authorizer.requestResource", simpleType("kubernetes.authorization.ResourceCheck"));
    }
    return Environment.of(
        version,
        declarations,
        hasPatchTypes ? Environment.Extra.PATCH_TYPES : Environment.Extra.NONE);
  }

  /// Returns the environment to check expressions in for objects of one kind. Like upstream's, it
  /// does not have `authorizer.requestResource`.
  ///
  /// @param object the type of `object` and `oldObject`
  /// @param params the type of `params`
  public Environment typedEnvironment(DeclaredType object, DeclaredType params) {
    return Environment.of(version, declarations(object, params), Environment.Extra.NONE);
  }

  private Map<String, DeclaredType> declarations(DeclaredType object, DeclaredType params) {
    Map<String, DeclaredType> declarations = new HashMap<>();
    declarations.put("object", object);
    declarations.put("oldObject", object);
    declarations.put("namespaceObject", NAMESPACE);
    declarations.put("request", REQUEST);
    if (hasAuthorizer) {
      declarations.put("authorizer", simpleType("kubernetes.authorization.Authorizer"));
    }
    if (hasParams) {
      declarations.put("params", params);
    }
    if (variables instanceof PolicyVariables.Declared(Map<String, DeclaredType> types)) {
      declarations.put("variables", DeclaredType.ObjectType.of("kubernetes.variables", types));
    }
    return declarations;
  }

  private static DeclaredType simpleType(String type) {
    return new DeclaredType.SimpleType(type, 0, 1);
  }

  private static DeclaredType requestType() {
    DeclaredType kind = objectOfStrings("kubernetes.GroupVersionKind", "group", "version", "kind");
    DeclaredType resource =
        objectOfStrings("kubernetes.GroupVersionResource", "group", "version", "resource");
    DeclaredType user =
        DeclaredType.ObjectType.of(
            "kubernetes.UserInfo",
            Map.of(
                "username",
                ScalarTypes.STRING,
                "uid",
                ScalarTypes.STRING,
                "groups",
                STRING_LIST,
                "extra",
                DeclaredType.MapType.unlimited(ScalarTypes.STRING, STRING_LIST)));
    Map<String, DeclaredType> fields = new HashMap<>();
    fields.put("kind", kind);
    fields.put("resource", resource);
    fields.put("subResource", ScalarTypes.STRING);
    fields.put("requestKind", kind);
    fields.put("requestResource", resource);
    fields.put("requestSubResource", ScalarTypes.STRING);
    fields.put("name", ScalarTypes.STRING);
    fields.put("namespace", ScalarTypes.STRING);
    fields.put("operation", ScalarTypes.STRING);
    fields.put("userInfo", user);
    fields.put("dryRun", ScalarTypes.BOOL);
    fields.put("options", ScalarTypes.DYN);
    return DeclaredType.ObjectType.of("kubernetes.AdmissionRequest", fields);
  }

  private static DeclaredType objectOfStrings(String name, String... fields) {
    Map<String, DeclaredType> types = new HashMap<>();
    for (String field : fields) {
      types.put(field, ScalarTypes.STRING);
    }
    return DeclaredType.ObjectType.of(name, types);
  }

  /// Returns the type of `namespaceObject`, which has some of the fields of a Namespace.
  private static DeclaredType namespaceType() {
    Map<String, DeclaredType> metadata = new HashMap<>();
    metadata.put("name", ScalarTypes.STRING);
    metadata.put("generateName", ScalarTypes.STRING);
    metadata.put("namespace", ScalarTypes.STRING);
    metadata.put("labels", STRING_MAP);
    metadata.put("annotations", STRING_MAP);
    metadata.put("UID", ScalarTypes.STRING);
    metadata.put("creationTimestamp", ScalarTypes.TIMESTAMP);
    metadata.put("deletionGracePeriodSeconds", ScalarTypes.INT);
    metadata.put("deletionTimestamp", ScalarTypes.TIMESTAMP);
    metadata.put("generation", ScalarTypes.INT);
    metadata.put("resourceVersion", ScalarTypes.STRING);
    metadata.put("finalizers", STRING_LIST);
    DeclaredType condition =
        DeclaredType.ObjectType.of(
            "kubernetes.NamespaceCondition",
            Map.of(
                "status", ScalarTypes.STRING,
                "type", ScalarTypes.STRING,
                "lastTransitionTime", ScalarTypes.TIMESTAMP,
                "message", ScalarTypes.STRING,
                "reason", ScalarTypes.STRING));
    DeclaredType status =
        DeclaredType.ObjectType.of(
            "kubernetes.NamespaceStatus",
            Map.of(
                "conditions",
                DeclaredType.ListType.unlimited(condition),
                "phase",
                ScalarTypes.STRING));
    return DeclaredType.ObjectType.of(
        "kubernetes.Namespace",
        Map.of(
            "metadata",
            DeclaredType.ObjectType.of("kubernetes.NamespaceMetadata", metadata),
            "spec",
            DeclaredType.ObjectType.of(
                "kubernetes.NamespaceSpec", Map.of("finalizers", STRING_LIST)),
            "status",
            status));
  }
}
