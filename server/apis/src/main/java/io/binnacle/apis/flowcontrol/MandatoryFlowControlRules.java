package io.binnacle.apis.flowcontrol;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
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
      spec.reportInvalid(
          "spec of '" + name + "' must equal the fixed value",
          GoStruct.FLOW_SCHEMA_SPEC.toJson(spec));
    }
  }

  static void checkPriorityLevel(ValidatedField object) {
    String name = object.field("metadata", "name").text();
    ValidatedField spec = object.field("spec");
    if (name.equals("exempt")
        && !spec.object().without("exempt").equals(ObjectValue.of("type", Value.of("Exempt")))) {
      spec.reportInvalid(
          "spec of 'exempt' except the 'spec.exempt' field must equal the fixed value",
          GoStruct.PRIORITY_LEVEL_SPEC.toJson(spec));
    } else if (name.equals("catch-all") && !spec.object().equals(CATCH_ALL_LEVEL)) {
      spec.reportInvalid(
          "spec of 'catch-all' must equal the fixed value",
          GoStruct.PRIORITY_LEVEL_SPEC.toJson(spec));
    }
  }
}
