package io.binnacle.httpserver;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;

/// Handles requests, each on a virtual thread of its own. Thread-safe. Never throws because of an
/// invalid request.
@FunctionalInterface
public interface RequestHandler {
  Response handle(RawRequest request);
}
