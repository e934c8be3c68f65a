package io.binnacle.kernel.operation;

/// The verb of a request, as in authorization and discovery.
public enum Verb {
  GET("get"),
  LIST("list"),
  WATCH("watch"),
  CREATE("create"),
  UPDATE("update"),
  PATCH("patch"),
  DELETE("delete"),
  DELETE_COLLECTION("deletecollection"),
  /// The HTTP method OPTIONS. As in kube-apiserver, it is authorized and audited with an empty
  /// verb, and discovery does not list it.
  OPTIONS(""),
  /// Other HTTP methods, and requests that no operation may handle.
  NONE("");

  private final String word;

  Verb(String word) {
    this.word = word;
  }

  /// The verb as Kubernetes writes it, e.g. `deletecollection`.
  public String word() {
    return word;
  }
}
