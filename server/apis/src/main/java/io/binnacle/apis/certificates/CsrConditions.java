package io.binnacle.apis.certificates;

import io.binnacle.apis.defaults.ListItems;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sets the times of the conditions of CertificateSigningRequests, and keeps updates of `/status`
/// from changing `Approved` and `Denied`. Pure.
public final class CsrConditions {
  private static final String TYPE = "type";
  private static final String UPDATE_TIME = "lastUpdateTime";
  private static final String TRANSITION_TIME = "lastTransitionTime";

  private CsrConditions() {}

  /// Sets the missing times of conditions: the update time to `now`, the transition time to the
  /// stored one if the condition's status did not change, else also to `now`.
  public static ObjectValue withTimes(ObjectValue request, ObjectValue old, Instant now) {
    Map<List<Optional<Value>>, Value> storedTimes = new HashMap<>();
    for (ObjectValue before : conditions(old)) {
      if (!lacks(before, TRANSITION_TIME)) {
        storedTimes.putIfAbsent(typeAndStatus(before), before.get(TRANSITION_TIME).orElseThrow());
      }
    }
    return ListItems.mapObjectsAt(
        request,
        condition -> withMissingTimes(condition, storedTimes, now),
        "status",
        "conditions");
  }

  private static ObjectValue withMissingTimes(
      ObjectValue condition, Map<List<Optional<Value>>, Value> storedTimes, Instant now) {
    ObjectValue dated = condition;
    if (lacks(condition, UPDATE_TIME)) {
      dated = dated.with(UPDATE_TIME, Value.of(now.toString()));
    }
    if (lacks(condition, TRANSITION_TIME)) {
      Value transitionTime =
          storedTimes.getOrDefault(typeAndStatus(condition), Value.of(now.toString()));
      dated = dated.with(TRANSITION_TIME, transitionTime);
    }
    return dated;
  }

  private static List<Optional<Value>> typeAndStatus(ObjectValue condition) {
    return List.of(condition.get(TYPE), condition.get("status"));
  }

  private static boolean lacks(ObjectValue condition, String member) {
    return condition.get(member).filter(value -> value != NullValue.NULL).isEmpty();
  }

  /// Restores the stored conditions `Approved` and `Denied`. If one was added or removed, the
  /// conditions of its type stay as they are, so that validation refuses them.
  static ObjectValue withStoredDecisions(ObjectValue request, ObjectValue old) {
    List<Value> conditions = new ArrayList<>(request.items("status", "conditions"));
    for (String type : List.of("Approved", "Denied")) {
      List<ObjectValue> before = conditions(old).stream().filter(c -> hasType(c, type)).toList();
      if (before.size() != conditions.stream().filter(c -> hasType(c, type)).count()) {
        continue;
      }
      int next = 0;
      for (int i = 0; i < conditions.size(); i++) {
        if (hasType(conditions.get(i), type)) {
          conditions.set(i, before.get(next++));
        }
      }
    }
    return conditions.isEmpty() ? request : withConditions(request, conditions);
  }

  private static boolean hasType(Value condition, String type) {
    return condition instanceof ObjectValue object && object.text(TYPE).orElse("").equals(type);
  }

  private static List<ObjectValue> conditions(ObjectValue request) {
    return request.objects("status", "conditions");
  }

  private static ObjectValue withConditions(ObjectValue request, List<Value> conditions) {
    return request.withAt(new ListValue(conditions), "status", "conditions");
  }
}
