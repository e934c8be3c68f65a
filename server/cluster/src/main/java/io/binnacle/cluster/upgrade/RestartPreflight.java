package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What a restart on another Kubernetes version would mean for one server.
///
/// @param obstacle why it could not start
/// @param missingApis the APIs that its clients have used and would lose, each with some users
record RestartPreflight(Optional<String> obstacle, Map<String, List<String>> missingApis) {
  ObjectValue toJson() {
    ObjectValue.Builder apis = ObjectValue.builder();
    missingApis.forEach((api, users) -> apis.put(api, TextLists.of(users)));
    ObjectValue.Builder json = ObjectValue.builder().put("missingApis", apis.build());
    obstacle.ifPresent(text -> json.put("obstacle", text));
    return json.build();
  }

  static RestartPreflight of(ObjectValue json) {
    ObjectValue apis = json.object("missingApis").orElse(ObjectValue.empty());
    return new RestartPreflight(
        json.text("obstacle"),
        apis.names().stream().collect(Collectors.toMap(api -> api, api -> apis.texts(api))));
  }
}
