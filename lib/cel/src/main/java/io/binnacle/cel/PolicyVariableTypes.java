package io.binnacle.cel;

import java.util.HashMap;
import java.util.Map;

/// The types of the variables that an admission policy has defined so far. Confined to one thread.
public final class PolicyVariableTypes {
  /// The maximum depth of nested lists and maps in a type. A deeper type is replaced by `dyn`,
  /// since code that works on types is recursive, and each variable can put the previous one into
  /// another list.
  private static final int MAX_LEVELS = 100;

  private final Map<String, DeclaredType> types = new HashMap<>();

  public void add(String name, DeclaredType type) {
    types.put(name, isTooDeep(type, MAX_LEVELS) ? ScalarTypes.DYN : type);
  }

  private static boolean isTooDeep(DeclaredType type, int levels) {
    return switch (type) {
      case DeclaredType.ListType list -> levels == 0 || isTooDeep(list.element(), levels - 1);
      case DeclaredType.MapType map -> levels == 0 || isTooDeep(map.value(), levels - 1);
      default -> false;
    };
  }

  /// Returns all variables.
  public AdmissionVariables.PolicyVariables all() {
    return new AdmissionVariables.PolicyVariables.Declared(types);
  }

  /// Returns the variables whose names occur in an expression, which are all that it can refer to.
  /// Declaring all variables for each expression would take time proportional to the square of
  /// their number.
  public AdmissionVariables.PolicyVariables in(String expression) {
    Map<String, DeclaredType> named = new HashMap<>();
    for (String identifier : MutationTypes.identifiers(expression)) {
      DeclaredType type = types.get(identifier);
      if (type != null) {
        named.put(identifier, type);
      }
    }
    return new AdmissionVariables.PolicyVariables.Declared(named);
  }
}
