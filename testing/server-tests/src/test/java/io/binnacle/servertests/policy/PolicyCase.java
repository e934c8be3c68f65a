package io.binnacle.servertests.policy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A case of a table: policies, and a request with the answer of kube-apiserver.
///
/// @param usual the members that cases without them have
record PolicyCase(String name, ObjectValue members, ObjectValue usual) {
  private static final String POLICIES = "POST /apis/admissionregistration.k8s.io/v1/";

  /// Returns the request whose answer counts.
  ObjectValue request() {
    return members.has("send")
        ? members
        : ObjectValue.builder().putAll(usual).putAll(members).build();
  }

  /// Returns the requests that create the policies with their bindings.
  List<Value> policies() {
    List<Value> requests = new ArrayList<>();
    addPolicies("mutating", requests);
    addPolicies("validating", requests);
    return requests;
  }

  private void addPolicies(String sort, List<Value> requests) {
    List<Value> bindings = new ArrayList<>();
    List<Value> policies = members.items(sort);
    for (int i = 0; i < policies.size(); i++) {
      String policy = "$ns-" + i;
      ObjectValue spec = (ObjectValue) policies.get(i);
      if (!spec.has("matchConstraints")) {
        spec = spec.with("matchConstraints", usual.get("matchConstraints").orElseThrow());
      }
      if (sort.equals("mutating") && !spec.has("reinvocationPolicy")) {
        spec = spec.with("reinvocationPolicy", Value.of("Never"));
      }
      requests.add(creation(sort + "admissionpolicies", policy, spec.without("bindings")));
      List<Value> ofPolicy =
          spec.has("bindings") ? spec.items("bindings") : List.of(ObjectValue.empty());
      for (int j = 0; j < ofPolicy.size(); j++) {
        ObjectValue binding = ((ObjectValue) ofPolicy.get(j)).with("policyName", Value.of(policy));
        if (sort.equals("validating") && !binding.has("validationActions")) {
          binding = binding.with("validationActions", ListValue.of(Value.of("Deny")));
        }
        bindings.add(creation(sort + "admissionpolicybindings", policy + "-" + j, binding));
      }
    }
    requests.addAll(bindings);
  }

  private static ObjectValue creation(String resource, String name, ObjectValue spec) {
    return PolicyApi.request(
        POLICIES + resource,
        ObjectValue.of("metadata", ObjectValue.of("name", Value.of(name))).with("spec", spec));
  }

  /// Returns the answer of kube-apiserver.
  ///
  /// @param namespace stands for `$ns`
  ObjectValue answer(String namespace) {
    String json = JsonWriter.text(members.object("answer").orElseThrow());
    return JsonReader.readStored(PolicyApi.fill(json, namespace).getBytes(StandardCharsets.UTF_8));
  }

  /// Returns an answer in the form of the tables.
  ObjectValue describe(PolicyApi.Answer answer) {
    ObjectValue.Builder told = ObjectValue.builder().put("code", answer.code());
    if (answer.code() >= 300) {
      told.put("reason", answer.body().text("reason").orElse(""))
          .put("message", answer.body().text("message").orElse(""));
      List<Value> causes =
          answer.body().items("details", "causes").stream()
              .<Value>map(cause -> Value.of(((ObjectValue) cause).text("message").orElse("")))
              .toList();
      if (!causes.isEmpty()) {
        told.put("causes", new ListValue(causes));
      }
    }
    if (!answer.warnings().isEmpty()) {
      told.put(
          "warnings", new ListValue(answer.warnings().stream().<Value>map(Value::of).toList()));
    }
    if (answer.code() < 300 && members.has("see")) {
      ObjectValue.Builder values = ObjectValue.builder();
      for (Value pointer : members.items("see")) {
        String text = ((TextValue) pointer).text();
        values.put(text, at(answer.body(), text));
      }
      told.put("values", values.build());
    }
    return told.build();
  }

  private static Value at(Value value, String pointer) {
    Value current = value;
    for (String step : pointer.substring(1).split("/", -1)) {
      String name = step.replace("~1", "/").replace("~0", "~");
      current =
          switch (current) {
            case ObjectValue object -> object.get(name).orElse(NullValue.NULL);
            case ListValue list when Integer.parseInt(name) < list.size() ->
                list.get(Integer.parseInt(name));
            default -> NullValue.NULL;
          };
    }
    return current;
  }
}
