package io.binnacle.benchmarks.sweep;

import static io.binnacle.benchmarks.sweep.Task.reading;
import static io.binnacle.benchmarks.sweep.Task.writing;

import io.binnacle.benchmarks.sweep.Task.Fixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Custom resources, webhooks and admission policies.
final class ExtensionTasks {
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
  private static final String RULES =
      "[{'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['configmaps']}]";
  private static final String NO_CONVERSION = "{'strategy':'None'}";
  private static final String WIDGET =
      "{'apiVersion':'%s','kind':'Widget','metadata':{'name':'w#'},'spec':{"
          + IntStream.range(0, 20)
              .mapToObj(i -> "'f" + i + "':{'name':'value-#','size':3}")
              .collect(Collectors.joining(","))
          + "}}";

  private static final Fixture WIDGETS =
      new Fixture(
          "widgets",
          t -> {
            define(t, NO_CONVERSION);
            createWidgets(t, "v1");
          });

  static final List<Task> ALL =
      List.of(
          writing(
              "Create with a validating webhook",
              30,
              t -> register(t, "validating", "/validate"),
              RequestTasks::createMaps),
          writing(
              "Create with a mutating webhook",
              30,
              t -> register(t, "mutating", "/mutate"),
              RequestTasks::createMaps),
          writing(
              "Create with a validating policy",
              40,
              t ->
                  bindPolicy(
                      t,
                      "validating",
                      "'validations':[{'expression':'object.data.all(k, size(k) < 63 && !k.contains(object.metadata.name))'}]",
                      ",'validationActions':['Deny']"),
              RequestTasks::createMaps),
          writing(
              "Create with a mutating policy",
              30,
              t ->
                  bindPolicy(
                      t,
                      "mutating",
                      "'reinvocationPolicy':'Never','mutations':[{'patchType':'ApplyConfiguration','applyConfiguration':{'expression':'Object{metadata: Object.metadata{labels: {request.name: request.operation}}}'}}]",
                      ""),
              RequestTasks::createMaps),
          writing("Create with a quota", 20, ExtensionTasks::createQuota, RequestTasks::createMaps),
          writing(
              "Create custom resources with rules",
              20,
              t -> define(t, NO_CONVERSION),
              t -> createWidgets(t, "v1")),
          writing(
              "Create custom resources with a conversion webhook",
              10,
              t ->
                  define(
                      t,
                      "{'strategy':'Webhook','webhook':{'conversionReviewVersions':['v1'],"
                          + t.services().clientConfig("/convert")
                          + "}}"),
              t -> createWidgets(t, "v2")),
          reading(
              "List custom resources",
              40,
              WIDGETS,
              t -> t.repeat(8, _ -> t.api().gzipped().drain(widgets(t, "v1")))),
          reading(
              "List custom resources in another version",
              40,
              WIDGETS,
              t -> t.repeat(8, _ -> t.api().gzipped().drain(widgets(t, "v2")))),
          writing("Establish CRDs", 1, ExtensionTasks::establish),
          writing(
              "OpenAPI after a CRD has changed",
              1,
              t -> define(t, NO_CONVERSION),
              ExtensionTasks::changeSchemas));

  private ExtensionTasks() {}

  private static String selector(Trial trial) {
    return "'namespaceSelector':{'matchLabels':{'kubernetes.io/metadata.name':'"
        + trial.namespace()
        + "'}}";
  }

  private static void register(Trial trial, String phase, String path) throws InterruptedException {
    trial
        .api()
        .post(
            ADMISSION + phase + "webhookconfigurations",
            "{'metadata':{'name':'%s'},'webhooks':[{'name':'a.example.com','sideEffects':'None','admissionReviewVersions':['v1'],'rules':%s,%s,%s}]}"
                .formatted(
                    trial.namespace(),
                    RULES,
                    selector(trial),
                    trial.services().clientConfig(path)));
    awaitAdmission();
  }

  private static void bindPolicy(Trial trial, String phase, String policy, String binding)
      throws InterruptedException {
    String name = trial.namespace();
    trial
        .api()
        .post(
            ADMISSION + phase + "admissionpolicies",
            "{'metadata':{'name':'%s'},'spec':{'matchConstraints':{'resourceRules':%s,%s},%s}}"
                .formatted(name, RULES, selector(trial), policy));
    trial
        .api()
        .post(
            ADMISSION + phase + "admissionpolicybindings",
            "{'metadata':{'name':'%s'},'spec':{'policyName':'%s'%s}}"
                .formatted(name, name, binding));
    awaitAdmission();
  }

  /// kube-apiserver reloads its policies once a second, and does not report when.
  private static void awaitAdmission() throws InterruptedException {
    Thread.sleep(Duration.ofMillis(1100));
  }

  private static void createQuota(Trial trial) {
    trial
        .api()
        .post(
            trial.core("resourcequotas"),
            "{'metadata':{'name':'q'},'spec':{'hard':{'configmaps':'100k'}}}");
    trial.awaitObjects(trial.core("resourcequotas"), 1, "\"used\":{\"");
  }

  private static String definition(String group, String conversion) {
    String fields =
        IntStream.range(0, 50)
            .mapToObj(
                i ->
                    "'f%d':{'type':'object','description':'%s','x-kubernetes-validations':[{'rule':'self.size < 10'}],'properties':{'name':{'type':'string','maxLength':63,'pattern':'^[a-z0-9-]+$'},'size':{'type':'integer','default':1}}}"
                        .formatted(i, "What this field means. ".repeat(8)))
            .collect(Collectors.joining(","));
    String schema =
        "'served':true,'schema':{'openAPIV3Schema':{'type':'object','properties':{'spec':{'type':'object','properties':{"
            + fields
            + "}}}}}";
    return """
        {'metadata':{'name':'widgets.%s'},'spec':{'group':'%s','scope':'Namespaced','names':{'plural':'widgets','kind':'Widget'},
         'conversion':%s,'versions':[{'name':'v1','storage':true,%s},{'name':'v2','storage':false,%s}]}}
        """
        .formatted(group, group, conversion, schema, schema);
  }

  private static String group(Trial trial) {
    return trial.namespace() + ".example.com";
  }

  private static String widgets(Trial trial, String version) {
    return trial.path(group(trial) + "/" + version, "widgets");
  }

  private static void define(Trial trial, String conversion) throws InterruptedException {
    trial.api().post(CRDS, definition(group(trial), conversion));
    trial.await(
        "the CRD is served", () -> trial.api().status("GET", widgets(trial, "v1"), "") == 200);
  }

  private static void createWidgets(Trial trial, String version) throws InterruptedException {
    trial.createEach(widgets(trial, version), WIDGET.formatted(group(trial) + "/" + version));
  }

  private static void establish(Trial trial) throws InterruptedException {
    trial.each(
        i -> trial.api().post(CRDS, definition("g" + i + "." + group(trial), NO_CONVERSION)));
    for (int i = 0; i < trial.size(); i++) {
      String path = trial.path("g" + i + "." + group(trial) + "/v1", "widgets");
      trial.await("the CRD is served", () -> trial.api().status("GET", path, "") == 200);
    }
  }

  private static void changeSchemas(Trial trial) throws InterruptedException {
    for (int i = 0; i < trial.size(); i++) {
      String text = "change " + i + ".";
      trial
          .api()
          .patch(
              CRDS + "/widgets." + group(trial),
              "json-patch+json",
              "[{'op':'add','path':'/spec/versions/0/schema/openAPIV3Schema/description','value':'"
                  + text
                  + "'}]");
      trial.await(
          "OpenAPI has the change",
          () -> trial.api().get("/openapi/v3/apis/" + group(trial) + "/v1").contains(text));
    }
    trial.api().gzipped().drain("/openapi/v2");
  }
}
