package io.binnacle.kernel.trace;

import java.util.List;
import java.util.Map;

/// A request as OpenTelemetry tells of it. Its steps and calls become spans below it.
///
/// @param parentId the client's span; empty if there is none
/// @param start in nanoseconds since 1970
/// @param duration in nanoseconds
/// @param status the HTTP status of the response
public record Span(
    String traceId,
    String id,
    String parentId,
    String name,
    long start,
    long duration,
    Map<String, String> attributes,
    int status,
    List<RequestTrace.Step> steps,
    List<RequestTrace.Call> calls) {}
