package io.binnacle.apimachinery.table;

/// How much of its object a row of a Table contains (the query parameter `includeObject`).
public enum IncludeObject {
  NONE,
  METADATA,
  OBJECT
}
