package io.binnacle.admissionpolicy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import java.util.HashMap;
import java.util.Map;

/// Caches the decisions of an authorizer during the admission of one request, since several
/// policies often check the same permission. Confined to the thread of the request.
final class CachingAuthorizer implements Authorizer {
  private final Authorizer authorizer;
  private final Map<AccessRequest, Decision> decisions = new HashMap<>();

  CachingAuthorizer(Authorizer authorizer) {
    this.authorizer = authorizer;
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    Decision decision = decisions.get(request);
    if (decision == null) {
      decision = authorizer.authorize(request);
      decisions.put(request, decision);
    }
    return decision;
  }
}
