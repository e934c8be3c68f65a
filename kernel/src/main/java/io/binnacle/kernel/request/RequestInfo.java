package io.binnacle.kernel.request;

import io.binnacle.kernel.operation.Verb;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.model.GroupVersionResource;

/// The verb of a request and the resource or path that it addresses, as apiserver's `RequestInfo`.
public sealed interface RequestInfo {

  /// The verb by its name in authorization and metrics.
  String verbWord();

  /// A request for a resource.
  ///
  /// @param resource group, version and plural name in the path
  /// @param subresource empty for the resource itself
  /// @param subpath what follows the subresource
  /// @param inNamespace whether the path is `namespaces/NAMESPACE/RESOURCE...`, unlike that of a
  ///   Namespace itself
  /// @param namespace empty when the path names none; for a Namespace, its own name
  /// @param name the name in the path; empty for collections
  /// @param selectedName the name to which a field selector on `metadata.name` limits a collection;
  ///   empty otherwise
  /// @param selectors the selectors that limit a request for a collection
  record ResourceInfo(
      Verb verb,
      GroupVersionResource resource,
      String subresource,
      String subpath,
      boolean inNamespace,
      String namespace,
      String name,
      String selectedName,
      SelectorRequirements selectors)
      implements RequestInfo {
    @Override
    public String verbWord() {
      return verb.word();
    }

    boolean isLongRunning() {
      return verb == Verb.WATCH
          || subresource.equals("proxy")
          || subresource.equals("exec")
          || subresource.equals("attach")
          || subresource.equals("log")
          || subresource.equals("portforward");
    }
  }

  /// A request for any other path.
  record PathInfo(String verbWord, String path) implements RequestInfo {}
}
