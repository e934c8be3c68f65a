package io.binnacle.cel;

/// CEL's scalar types and `dyn`, without a maximum length, as upstream's `apiservercel` declares
/// them.
public final class ScalarTypes {
  public static final DeclaredType ANY = new DeclaredType.SimpleType("any", 0, 1);
  public static final DeclaredType BOOL = new DeclaredType.SimpleType("bool", 0, 4);
  public static final DeclaredType BYTES = new DeclaredType.SimpleType("bytes", 0, 2);
  public static final DeclaredType DOUBLE = new DeclaredType.SimpleType("double", 0, 1);
  public static final DeclaredType DURATION = new DeclaredType.SimpleType("duration", 0, 3);
  public static final DeclaredType DYN = new DeclaredType.SimpleType("dyn", 0, 1);
  public static final DeclaredType INT = new DeclaredType.SimpleType("int", 0, 1);
  public static final DeclaredType STRING = new DeclaredType.SimpleType("string", 0, 2);
  public static final DeclaredType TIMESTAMP = new DeclaredType.SimpleType("timestamp", 0, 12);
  static final DeclaredType QUANTITY = new DeclaredType.SimpleType("kubernetes.Quantity", 0, 8);

  private ScalarTypes() {}
}
