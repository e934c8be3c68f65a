package io.binnacle.apis.flowcontrol;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// Checks that the mandatory objects of API Priority and Fairness have their fixed specification:
/// the FlowSchemas and PriorityLevelConfigurations `exempt` and `catch-all`.
final class MandatoryFlowControlRules {
  private static final String RULES_FOR_ALL_REQUESTS =
      "'resourceRules':[{'verbs':['*'],'apiGroups':['*'],'resources':['*'],'clusterScope':true,"
          + "'namespaces':['*']}],'nonResourceRules':[{'verbs':['*'],'nonResourceURLs':['*']}]";
  private static final Map<String, ObjectValue> FLOW_SCHEMAS =
      Map.of(
          "exempt",
          read(
              "{'priorityLevelConfiguration':{'name':'exempt'},'matchingPrecedence':1,'rules':["
                  + "{'subjects':[{'kind':'Group','group':{'name':'system:masters'}}],"
                  + RULES_FOR_ALL_REQUESTS
                  + "}]}"),
          "catch-all",
          read(
              "{'priorityLevelConfiguration':{'name':'catch-all'},'matchingPrecedence':10000,"
                  + "'distinguisherMethod':{'type':'ByUser'},'rules':[{'subjects':["
                  + "{'kind':'Group','group':{'name':'system:unauthenticated'}},"
                  + "{'kind':'Group','group':{'name':'system:authenticated'}}],"
                  + RULES_FOR_ALL_REQUESTS
                  + "}]}"));
  private static final ObjectValue CATCH_ALL_LEVEL =
      read(
          "{'type':'Limited','limited':{'nominalConcurrencyShares':5,'limitResponse':{'type':"
              + "'Reject'},'lendablePercent':0}}");

  private MandatoryFlowControlRules() {}

  private static ObjectValue read(String json) {
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  static void checkFlowSchema(ValidatedField object) {
    String name = object.field("metadata", "name").text();
    ValidatedField spec = object.field("spec");
    ObjectValue fixed = FLOW_SCHEMAS.get(name);
    if (fixed != null && !fixed.equals(spec.object())) {
      spec.withValue(goFlowSchemaSpec(spec.object()))
          .reportInvalid("spec of '" + name + "' must equal the fixed value");
    }
  }

  static void checkPriorityLevel(ValidatedField object) {
    String name = object.field("metadata", "name").text();
    ValidatedField spec = object.field("spec");
    if (name.equals("exempt")
        && !spec.object().without("exempt").equals(ObjectValue.of("type", Value.of("Exempt")))) {
      spec.withValue(goPriorityLevelSpec(spec.object()))
          .reportInvalid(
              "spec of 'exempt' except the 'spec.exempt' field must equal the fixed value");
    } else if (name.equals("catch-all") && !spec.object().equals(CATCH_ALL_LEVEL)) {
      spec.withValue(goPriorityLevelSpec(spec.object()))
          .reportInvalid("spec of 'catch-all' must equal the fixed value");
    }
  }

  // The following methods convert a specification to the Go struct that upstream's error messages
  // print. `GoStruct` explains the notation of the field lists.

  private static ObjectValue goPriorityLevelSpec(ObjectValue spec) {
    ObjectValue struct = GoStruct.of(spec, "type,limited?,exempt?");
    struct =
        GoStruct.convertMember(
            struct,
            "Limited",
            limited ->
                GoStruct.convertMember(
                    GoStruct.of(
                        limited,
                        "nominalConcurrencyShares#,limitResponse?,lendablePercent?,"
                            + "borrowingLimitPercent?"),
                    "LimitResponse",
                    response ->
                        GoStruct.convertMember(
                            GoStruct.of(response, "type,queuing?"),
                            "Queuing",
                            q -> GoStruct.of(q, "queues#,handSize#,queueLengthLimit#"))));
    return GoStruct.convertMember(
        struct, "Exempt", e -> GoStruct.of(e, "nominalConcurrencyShares?,lendablePercent?"));
  }

  private static ObjectValue goFlowSchemaSpec(ObjectValue spec) {
    ObjectValue struct =
        GoStruct.of(
            spec, "priorityLevelConfiguration?,matchingPrecedence#,distinguisherMethod?,rules?");
    struct =
        GoStruct.convertMember(struct, "PriorityLevelConfiguration", l -> GoStruct.of(l, "name"));
    struct = GoStruct.convertMember(struct, "DistinguisherMethod", m -> GoStruct.of(m, "type"));
    return GoStruct.convertItems(struct, "Rules", MandatoryFlowControlRules::goRule);
  }

  private static ObjectValue goRule(ObjectValue rule) {
    ObjectValue struct = GoStruct.of(rule, "subjects?,resourceRules?,nonResourceRules?");
    struct = GoStruct.convertItems(struct, "Subjects", MandatoryFlowControlRules::goSubject);
    struct =
        GoStruct.convertItems(
            struct,
            "ResourceRules",
            r ->
                GoStruct.of(r, "verbs?,apiGroups=APIGroups?,resources?,clusterScope!,namespaces?"));
    return GoStruct.convertItems(
        struct, "NonResourceRules", r -> GoStruct.of(r, "verbs?,nonResourceURLs?"));
  }

  private static ObjectValue goSubject(ObjectValue subject) {
    ObjectValue struct = GoStruct.of(subject, "kind,user?,group?,serviceAccount?");
    for (String member : List.of("User", "Group")) {
      struct = GoStruct.convertMember(struct, member, s -> GoStruct.of(s, "name"));
    }
    return GoStruct.convertMember(struct, "ServiceAccount", s -> GoStruct.of(s, "namespace,name"));
  }
}
