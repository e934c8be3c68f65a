package io.binnacle.benchmarks.sweep;

import static io.binnacle.benchmarks.sweep.Task.writing;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/// The controllers and the scheduler, on nodes without a kubelet.
final class ControllerTasks {
  static final int NODES = 100;

  private static final String APPS = "apps/v1";
  private static final String BOUND = "\"nodeName\":";
  private static final String LABELS = "{'app':'web'}";
  private static final String SELECTOR = "{'matchLabels':" + LABELS + "}";
  private static final String CSRS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

  static final List<Task> ALL =
      List.of(
          scheduling("Deployment", ""),
          scheduling(
              "Schedule with node affinity",
              "'affinity':{'nodeAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':{'nodeSelectorTerms':[{'matchExpressions':[{'key':'zone','operator':'In','values':['z1','z2']}]}]}}},"),
          scheduling(
              "Schedule with pod anti-affinity",
              "'affinity':{'podAntiAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':[{'topologyKey':'host','labelSelector':"
                  + SELECTOR
                  + "}]}},"),
          scheduling(
              "Schedule with preferred pod affinity",
              "'affinity':{'podAffinity':{'preferredDuringSchedulingIgnoredDuringExecution':[{'weight':1,'podAffinityTerm':{'topologyKey':'zone','labelSelector':"
                  + SELECTOR
                  + "}}]}},"),
          scheduling(
              "Schedule with topology spread",
              "'topologySpreadConstraints':[{'maxSkew':1,'topologyKey':'zone','whenUnsatisfiable':'DoNotSchedule','labelSelector':"
                  + SELECTOR
                  + "}],"),
          writing(
              "Unschedulable pods",
              10,
              t -> {
                deploy(t, "deployments", "", "'nodeSelector':{'zone':'none'},");
                t.awaitObjects(t.core("pods"), t.size(), "Unschedulable");
              }),
          writing(
              "StatefulSet",
              8,
              t -> {
                deploy(t, "statefulsets", "'podManagementPolicy':'Parallel',", "");
                awaitBound(t);
              }),
          writing(
              "DaemonSet",
              10,
              t -> {
                deploy(
                    t,
                    "daemonsets",
                    "",
                    t.size() <= NODES / 10 ? "'nodeSelector':{'zone':'z1'}," : "");
                awaitBound(t);
              }),
          writing("Job", 8, ControllerTasks::runJob),
          writing(
              "Ready pods with a Service and a PodDisruptionBudget",
              8,
              ControllerTasks::createService,
              ControllerTasks::makeReady),
          writing("Bind claims", 5, ControllerTasks::bindClaims),
          writing("Sign certificates", 8, ControllerTasks::signCertificates),
          writing(
              "Collect garbage",
              20,
              ControllerTasks::createDependents,
              t -> delete(t, t.core("secrets/owner"), "Foreground")),
          writing(
              "Create namespaces",
              5,
              t -> {
                t.createEach(
                    "/api/v1/namespaces", "{'metadata':{'name':'" + t.namespace() + "-#'}}");
                t.each(
                    i ->
                        t.awaitObjects(
                            "/api/v1/namespaces/" + t.namespace() + "-" + i + "/serviceaccounts",
                            1,
                            "default"));
              }),
          writing(
              "Delete a namespace",
              20,
              RequestTasks::createMaps,
              t -> delete(t, "/api/v1/namespaces/" + t.namespace(), "Background")),
          writing(
              "Update the status of nodes",
              20,
              t ->
                  t.each(
                      i ->
                          t.api()
                              .patch(
                                  "/api/v1/nodes/node-" + i % NODES + "/status",
                                  "strategic-merge-patch+json",
                                  "{'status':{'conditions':[{'type':'Ready','message':'"
                                      + t.namespace()
                                      + i
                                      + "'}]}}"))));

  private ControllerTasks() {}

  static void createNode(Client api, int number) {
    String name = "node-" + number;
    api.post(
        "/api/v1/nodes",
        """
        {'metadata':{'name':'%s','labels':{'host':'%s','zone':'z%d'}},
         'status':{'allocatable':{'cpu':'64','memory':'256Gi','pods':'500'},'conditions':[{'type':'Ready','status':'True'}]}}
        """
            .formatted(name, name, number % 10));
    // The node lifecycle controller would remove the taint that admission has added.
    api.merge("/api/v1/nodes/" + name, "{'spec':{'taints':null}}");
  }

  private static Task scheduling(String name, String podSpec) {
    return writing(
        name,
        8,
        t -> {
          deploy(t, "deployments", "", podSpec);
          awaitBound(t);
        });
  }

  private static String template(String podSpec) {
    return "'template':{'metadata':{'labels':%s},'spec':{%s'containers':[{'name':'web','image':'web:1','resources':{'requests':{'cpu':'10m'}}}]}}"
        .formatted(LABELS, podSpec);
  }

  private static void deploy(Trial trial, String resource, String spec, String podSpec) {
    trial
        .api()
        .post(
            trial.path(APPS, resource),
            "{'metadata':{'name':'web'},'spec':{%s'replicas':%d,'selector':%s,%s}}"
                .formatted(spec, trial.size(), SELECTOR, template(podSpec)));
  }

  private static void awaitBound(Trial trial) {
    trial.awaitObjects(trial.core("pods"), trial.size(), BOUND);
  }

  private static List<String> podNames(Trial trial) {
    return Pattern.compile("\"name\":\"(web-[^\"]*)\",\"generateName")
        .matcher(trial.api().get(trial.core("pods")))
        .results()
        .map(name -> name.group(1))
        .toList();
  }

  private static void runJob(Trial trial) throws InterruptedException {
    String jobs = trial.path("batch/v1", "jobs");
    trial
        .api()
        .post(
            jobs,
            "{'metadata':{'name':'web'},'spec':{'parallelism':%d,'completions':%d,%s}}"
                .formatted(trial.size(), trial.size(), template("'restartPolicy':'Never',")));
    awaitBound(trial);
    List<String> pods = podNames(trial);
    trial.each(
        i ->
            trial
                .api()
                .merge(
                    trial.core("pods/" + pods.get(i) + "/status"),
                    "{'status':{'phase':'Succeeded'}}"));
    trial.awaitObjects(jobs, 1, "\"Complete\"");
  }

  static void createService(Trial trial) {
    deploy(trial, "deployments", "", "");
    trial
        .api()
        .post(
            trial.core("services"),
            "{'metadata':{'name':'web'},'spec':{'selector':" + LABELS + ",'ports':[{'port':80}]}}");
    trial
        .api()
        .post(
            trial.path("policy/v1", "poddisruptionbudgets"),
            "{'metadata':{'name':'web'},'spec':{'maxUnavailable':1,'selector':" + SELECTOR + "}}");
    awaitBound(trial);
  }

  private static void makeReady(Trial trial) throws InterruptedException {
    List<String> pods = podNames(trial);
    trial.each(
        i ->
            trial
                .api()
                .merge(
                    trial.core("pods/" + pods.get(i) + "/status"),
                    "{'status':{'phase':'Running','podIP':'10.1.0.%d','conditions':[{'type':'Ready','status':'True'}]}}"
                        .formatted(i + 1)));
    trial.awaitObjects(trial.path(APPS, "deployments"), 1, "\"readyReplicas\":" + trial.size());
  }

  private static void bindClaims(Trial trial) throws InterruptedException {
    String spec =
        "'spec':{'storageClassName':'" + trial.namespace() + "','accessModes':['ReadWriteOnce'],";
    trial.createEach(
        "/api/v1/persistentvolumes",
        "{'metadata':{'name':'"
            + trial.namespace()
            + "-#'},"
            + spec
            + "'capacity':{'storage':'1Gi'},'hostPath':{'path':'/data'}}}");
    trial.awaitObjects("/api/v1/persistentvolumes", trial.size(), "\"Available\"");
    trial.createEach(
        trial.core("persistentvolumeclaims"),
        "{'metadata':{'name':'c#'}," + spec + "'resources':{'requests':{'storage':'1Gi'}}}}");
    trial.awaitObjects(trial.core("persistentvolumeclaims"), trial.size(), "\"Bound\"");
  }

  private static void signCertificates(Trial trial) throws IOException, InterruptedException {
    String name = trial.namespace();
    trial.createEach(
        CSRS,
        "{'metadata':{'name':'%s-#','labels':{'trial':'%s'}},'spec':{'signerName':'kubernetes.io/kube-apiserver-client','usages':['client auth'],'request':'%s'}}"
            .formatted(name, name, trial.credentials().base64("client.csr")));
    trial.each(
        i ->
            trial
                .api()
                .merge(
                    CSRS + "/" + name + "-" + i + "/approval",
                    "{'status':{'conditions':[{'type':'Approved','status':'True'}]}}"));
    trial.awaitObjects(CSRS + "?labelSelector=trial%3D" + name, trial.size(), "\"certificate\":");
  }

  private static void createDependents(Trial trial) throws InterruptedException {
    String uid =
        Trial.field(
            trial.api().post(trial.core("secrets"), "{'metadata':{'name':'owner'}}"), "uid");
    trial.createEach(
        trial.core("configmaps"),
        "{'metadata':{'name':'d#','ownerReferences':[{'apiVersion':'v1','kind':'Secret','name':'owner','uid':'"
            + uid
            + "','blockOwnerDeletion':true}]}}");
  }

  private static void delete(Trial trial, String path, String propagation)
      throws InterruptedException {
    trial.api().send("DELETE", path, "{'propagationPolicy':'" + propagation + "'}");
    trial.await(path + " is gone", () -> trial.api().status("GET", path, "") == 404);
  }
}
