package io.binnacle.cluster.join;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.PeerSettings;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The responses of a server with data at the [FormationEndpoint]. They need no quorum, except for
/// the admission of a server that is not a founder. Thread-safe.
public final class MemberResponses implements UnaryOperator<ObjectValue> {
  private static final Logger LOG = LoggerFactory.getLogger(MemberResponses.class);

  private final PeerSettings self;
  private final JoinOffers offers;
  private final UnaryOperator<ObjectValue> state;

  /// @param state responds to a [FormationRequest#STATE]
  public MemberResponses(PeerSettings self, JoinOffers offers, UnaryOperator<ObjectValue> state) {
    this.state = state;
    this.self = self;
    this.offers = offers;
  }

  @Override
  public ObjectValue apply(ObjectValue request) {
    if (request.hasTextAt(FormationRequest.STATE.name(), "type")) {
      return state.apply(request);
    }
    JoinRequest join = JoinRequest.read(request.toJsonBytes());
    join.check();
    if (request.hasTextAt(FormationRequest.KEYS.name(), "type")) {
      ObjectValue keys = ObjectValue.of("files", offers.files());
      LOG.atInfo()
          .addKeyValue("name", join.name())
          .log("sent the shared keys to a server that has lost one");
      return keys;
    }
    if (!request.hasTextAt(FormationRequest.JOIN.name(), "type")) {
      throw ApiErrors.badRequest("this release does not know the type of the request");
    }
    ObjectValue offer =
        self.entrance() instanceof Entrance.Join founding && isFounder(join, request)
            ? founding(founding, self.founders()).with("files", offers.files())
            : offers.forReplacement(join);
    LOG.atInfo()
        .addKeyValue("name", join.name())
        .addKeyValue("peerAddress", join.peerAddress())
        .log("admitted a joining server");
    return offer;
  }

  private boolean isFounder(JoinRequest join, ObjectValue request) {
    return request.text("id").filter(id -> id.equals(self.founders().get(join.name()))).isPresent();
  }

  /// Returns what all founders of a cluster agree on.
  ///
  /// @param founders their member ids, by their names
  public static ObjectValue founding(Entrance.Join cluster, Map<String, String> founders) {
    return ObjectValue.builder()
        .put("cluster", cluster.cluster())
        .put("members", TextMaps.of(cluster.members()))
        .put("founders", TextMaps.of(founders))
        .build();
  }
}
