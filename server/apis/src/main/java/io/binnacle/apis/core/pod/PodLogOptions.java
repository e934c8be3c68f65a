package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.GoTime;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.spi.model.GroupVersionKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// The options of a request for a log: `core/v1 PodLogOptions`.
///
/// @param container the name of the container; empty when it is left out
/// @param follow whether to stream new lines
/// @param skipsTlsVerification whether to skip verification of the kubelet's certificate
/// @param kubeletQuery the query for the kubelet
record PodLogOptions(
    String container,
    boolean follow,
    boolean skipsTlsVerification,
    Map<String, List<String>> kubeletQuery) {
  private static final GroupVersionKind KIND = new GroupVersionKind("", "", "PodLogOptions");

  /// @param name the name of the pod
  /// @throws io.binnacle.apimachinery.error.ApiException 400 for malformed options, 422 for invalid
  ///   ones
  static PodLogOptions of(Query query, String name) {
    Map<String, List<String>> kubeletQuery = new TreeMap<>();
    boolean follow = copyFlag(query, "follow", kubeletQuery);
    copyFlag(query, "previous", kubeletQuery);
    copyFlag(query, "timestamps", kubeletQuery);
    OptionalLong sinceSeconds = copyNumber(query, "sinceSeconds", kubeletQuery);
    OptionalLong tailLines = copyNumber(query, "tailLines", kubeletQuery);
    OptionalLong limitBytes = copyNumber(query, "limitBytes", kubeletQuery);
    Optional<Instant> sinceTime = time(query);
    sinceTime.ifPresent(
        time ->
            kubeletQuery.put(
                "sinceTime", List.of(time.truncatedTo(ChronoUnit.SECONDS).toString())));
    List<FieldError> errors = new ArrayList<>();
    if (tailLines.orElse(0) < 0) {
      errors.add(invalid("tailLines", tailLines, "must be greater than or equal to 0"));
    }
    if (limitBytes.orElse(1) < 1) {
      errors.add(invalid("limitBytes", limitBytes, "must be greater than 0"));
    }
    if (sinceSeconds.isPresent() && sinceTime.isPresent()) {
      errors.add(
          FieldError.forbidden(
              "", "at most one of `sinceTime` or `sinceSeconds` may be specified"));
    } else if (sinceSeconds.orElse(1) < 1) {
      errors.add(invalid("sinceSeconds", sinceSeconds, "must be greater than 0"));
    }
    if (query.first("stream").isPresent()) {
      errors.add(FieldError.forbidden("stream", "may not be specified"));
    }
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(KIND, name, errors);
    }
    return new PodLogOptions(
        QueryParameters.text(query, "container"),
        follow,
        QueryParameters.flag(query, "insecureSkipTLSVerifyBackend").orElse(false),
        kubeletQuery);
  }

  /// Reads a flag, and copies it to the query for the kubelet if it is set.
  private static boolean copyFlag(
      Query query, String name, Map<String, List<String>> kubeletQuery) {
    boolean on = QueryParameters.flag(query, name).orElse(false);
    if (on) {
      kubeletQuery.put(name, List.of("true"));
    }
    return on;
  }

  /// Reads a number, and copies it to the query for the kubelet if there is one.
  private static OptionalLong copyNumber(
      Query query, String name, Map<String, List<String>> kubeletQuery) {
    OptionalLong number = QueryParameters.integer(query, name);
    number.ifPresent(value -> kubeletQuery.put(name, List.of(Long.toString(value))));
    return number;
  }

  private static FieldError invalid(String field, OptionalLong value, String why) {
    return FieldError.invalid(field, Long.toString(value.orElseThrow()), why);
  }

  private static Optional<Instant> time(Query query) {
    String text = QueryParameters.text(query, "sinceTime");
    if (text.isEmpty() || text.equals("null")) {
      return Optional.empty();
    }
    try {
      return Optional.of(GoTime.parse(text, GoTime.Layout.SECONDS).time());
    } catch (IllTypedException malformed) {
      throw ApiErrors.badRequest(String.valueOf(malformed.getMessage()));
    }
  }
}
