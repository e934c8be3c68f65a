package io.binnacle.kernel.request;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.selector.FieldSelector;
import io.binnacle.apimachinery.selector.SelectorReader;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.read.CollectionOptions;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Makes the [RequestInfo] of a request as apiserver's `RequestInfoFactory` does. Thread-safe.
final class RequestInfoFactory {
  /// After `namespaces/NAME/` these are subresources of the Namespace, not resources in it.
  private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");

  /// Selectors are parsed here before authentication and flow control. A longer one is left to the
  /// operation, and the request is authorized as if it had none, which never allows more.
  private static final int MAX_SELECTOR_LENGTH = 16 << 10;

  private RequestInfoFactory() {}

  static RequestInfo resolve(RawRequest request) {
    List<String> parts = segments(request.path());
    RequestInfo path =
        new RequestInfo.PathInfo(request.method().toLowerCase(Locale.ROOT), request.path());
    if (parts.isEmpty()) {
      return path;
    }
    String group = "";
    switch (parts.getFirst()) {
      case "api" -> parts = parts.subList(1, parts.size());
      case "apis" -> {
        if (parts.size() < 3) {
          return path;
        }
        group = parts.get(1);
        parts = parts.subList(2, parts.size());
      }
      default -> {
        return path;
      }
    }
    if (parts.size() < 2) {
      return path;
    }
    return resource(request, group, parts.getFirst(), parts.subList(1, parts.size()));
  }

  private static List<String> segments(String path) {
    List<String> segments = new ArrayList<>();
    int start = 0;
    int end = path.length();
    while (start < end && path.charAt(start) == '/') {
      start++;
    }
    while (end > start && path.charAt(end - 1) == '/') {
      end--;
    }
    if (start < end) {
      for (String segment : path.substring(start, end).split("/", -1)) {
        segments.add(segment);
      }
    }
    return segments;
  }

  private static RequestInfo resource(
      RawRequest request, String group, String version, List<String> rest) {
    List<String> parts = rest;
    boolean isWatchPath = parts.getFirst().equals("watch") && parts.size() > 1;
    if (isWatchPath) {
      parts = parts.subList(1, parts.size());
    }
    String namespace = "";
    boolean inNamespace = false;
    if (parts.getFirst().equals("namespaces") && parts.size() > 1) {
      namespace = parts.get(1);
      if (parts.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(parts.get(2))) {
        parts = parts.subList(2, parts.size());
        inNamespace = true;
      }
    }
    String name = part(parts, 1);
    Verb verb = verb(request, isWatchPath, name.isEmpty());
    boolean mayHaveSelector =
        name.isEmpty() && !isWatchPath && (verb == Verb.LIST || verb == Verb.WATCH);
    return new RequestInfo.ResourceInfo(
        verb,
        new GroupVersionResource(group, version, parts.getFirst()),
        part(parts, 2),
        parts.size() > 3 ? String.join("/", parts.subList(3, parts.size())) : "",
        inNamespace,
        namespace,
        name,
        mayHaveSelector ? selectedName(request.query()) : "",
        isWatchPath ? SelectorRequirements.none() : selectors(verb, request.query()));
  }

  private static SelectorRequirements selectors(Verb verb, Query query) {
    return switch (verb) {
      case LIST, WATCH, DELETE_COLLECTION ->
          SelectorReader.read(selector(query, "fieldSelector"), selector(query, "labelSelector"));
      case GET, CREATE, UPDATE, PATCH, DELETE, OPTIONS, NONE -> SelectorRequirements.none();
    };
  }

  private static Optional<String> selector(Query query, String parameter) {
    return query.first(parameter).filter(text -> text.length() <= MAX_SELECTOR_LENGTH);
  }

  private static String part(List<String> parts, int index) {
    return parts.size() > index ? parts.get(index) : "";
  }

  private static Verb verb(RawRequest request, boolean isWatchPath, boolean isCollection) {
    if (isWatchPath) {
      return Verb.WATCH;
    }
    return switch (request.method()) {
      case "POST" -> Verb.CREATE;
      case "PUT" -> Verb.UPDATE;
      case "PATCH" -> Verb.PATCH;
      case "DELETE" -> isCollection ? Verb.DELETE_COLLECTION : Verb.DELETE;
      case "GET", "HEAD" -> {
        if (!isCollection) {
          yield Verb.GET;
        }
        // A request must be authorized as a watch whenever the operation treats it as one.
        boolean watch = CollectionOptions.requestsWatch(request.query());
        yield watch ? Verb.WATCH : Verb.LIST;
      }
      case "OPTIONS" -> Verb.OPTIONS;
      default -> Verb.NONE;
    };
  }

  /// The name to which a field selector limits a collection; empty for any. Invalid parameters are
  /// ignored here: the operation rejects them later.
  private static String selectedName(Query query) {
    try {
      CollectionOptions.checkIntegers(query);
      return FieldSelector.parse(selector(query, "fieldSelector").orElse(""))
          .requirements()
          .stream()
          .filter(term -> term.equal() && term.field().equals("metadata.name"))
          .map(FieldSelector.Requirement::value)
          .findFirst()
          .filter(name -> NameRules.pathSegment(name).isEmpty())
          .orElse("");
    } catch (ApiException invalid) {
      return "";
    }
  }
}
