package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A client written in Go, built from its module under `testing/compatibility/go` the first time it
/// is asked for. Where Go is missing its tests fail.
///
/// Thread-safe.
public final class GoProgram {
  /// kubectl.
  public static final GoProgram KUBECTL =
      new GoProgram("kubectl", "kubectl", ".", "k8s.io/kubectl");

  /// Cases of client-go, and an informer that tells what it sees.
  public static final GoProgram CLIENT_GO =
      new GoProgram("clientgo", "clientgo", ".", "k8s.io/client-go");

  /// Informers of client-go that are harmed and must miss nothing.
  static final GoProgram RESUME =
      new GoProgram("resume", "clientgo", "./resume", "k8s.io/client-go");

  /// Writers and informers of client-go behind a load balancer.
  static final GoProgram STEADY =
      new GoProgram("steady", "clientgo", "./steady", "k8s.io/client-go");

  /// Compares a server's responses with recorded ones.
  static final GoProgram RESPONSES =
      new GoProgram("responses", "clientgo", "./responses", "k8s.io/client-go");

  /// Cases of controller-runtime.
  static final GoProgram CONTROLLERS =
      new GoProgram("controllers", "newest", "./controllers", "k8s.io/client-go");

  /// Helm.
  public static final GoProgram HELM =
      new GoProgram("helm", "newest", "./helm", "k8s.io/client-go");

  /// The Helm before, which is still maintained.
  static final GoProgram HELM_3 =
      new GoProgram("helm3", "newest", "helm.sh/helm/v3/cmd/helm", "k8s.io/client-go");

  /// What a kubelet serves to the API server.
  public static final GoProgram KUBELET =
      new GoProgram("kubelet-api", "kubelet", ".", "k8s.io/apiserver");

  /// The server of an aggregated API.
  static final GoProgram AGGREGATED =
      new GoProgram("aggregated", "aggregated", ".", "k8s.io/apiserver");

  /// The control plane's other programs, as they are released.
  static final GoProgram CONTROLLER_MANAGER = ofControlPlane("kube-controller-manager");

  static final GoProgram SCHEDULER = ofControlPlane("kube-scheduler");

  static final GoProgram KUBECTL_CONVERT = ofControlPlane("kubectl-convert");

  /// Hollow nodes of the kubelet's own code.
  static final GoProgram KUBEMARK = ofControlPlane("kubemark");

  /// The programs of a real node.
  static final GoProgram KUBEADM = ofControlPlane("kubeadm");

  static final GoProgram REAL_KUBELET = ofControlPlane("kubelet");

  static final GoProgram KUBE_PROXY = ofControlPlane("kube-proxy");

  static final GoProgram COREDNS = new GoProgram("coredns", "coredns", ".", GoProgram.NO_LIBRARY);

  /// The programs in the images of the Conformance specs.
  static final GoProgram AGNHOST = ofTestImage("agnhost");

  static final GoProgram NO_NEW_PRIVILEGES = ofTestImage("nonewprivs");

  static final GoProgram SAMPLE_API_SERVER =
      new GoProgram(
          "sample-apiserver", "controlplane", "k8s.io/sample-apiserver", "k8s.io/client-go");

  /// Programs that run in pods on real nodes.
  static final GoProgram CERT_MANAGER_CONTROLLER = ofCertManager("controller");

  static final GoProgram CERT_MANAGER_WEBHOOK = ofCertManager("webhook");

  static final GoProgram CERT_MANAGER_CA_INJECTOR = ofCertManager("cainjector");

  static final GoProgram METRICS_SERVER =
      new GoProgram(
          "metrics-server",
          "metrics-server",
          "sigs.k8s.io/metrics-server/cmd/metrics-server",
          "k8s.io/client-go");

  static final GoProgram KONNECTIVITY_SERVER = ofKonnectivity("server");
  static final GoProgram KONNECTIVITY_AGENT = ofKonnectivity("agent");

  static final List<GoProgram> CONTAINERD =
      Stream.of("containerd", "containerd-shim-runc-v2", "ctr")
          .map(
              name ->
                  new GoProgram(
                      name,
                      "containerd",
                      "github.com/containerd/containerd/v2/cmd/" + name,
                      GoProgram.NO_LIBRARY))
          .toList();

  /// Programs that run beside a control plane.
  static final GoProgram CLOUD_CONTROLLER =
      new GoProgram("cloudcontroller", "controlplane", "./cloudcontroller", "k8s.io/client-go");

  static final GoProgram TOKEN_SIGNER =
      new GoProgram("signer", "controlplane", "./signer", "k8s.io/client-go");
  static final GoProgram KARPENTER =
      new GoProgram("karpenter", "karpenter", "sigs.k8s.io/karpenter/kwok", GoProgram.NO_LIBRARY);
  static final GoProgram KWOK =
      new GoProgram("kwok", "kwok", "sigs.k8s.io/kwok/cmd/kwok", GoProgram.NO_LIBRARY);

  static final GoProgram OPERATOR =
      new GoProgram("operator", "newest", "./operator", "k8s.io/client-go");

  static final GoProgram PLANTED_BUGS =
      new GoProgram("plantedbugs", "newest", "./plantedbugs", "k8s.io/client-go");

  /// What envtest starts unless it is told otherwise.
  static final GoProgram API_SERVER = ofControlPlane("kube-apiserver");

  /// Records which statements of its validation and its strategies have run.
  static final GoProgram COVERED_API_SERVER =
      new GoProgram(
          "covered-kube-apiserver",
          "controlplane",
          "k8s.io/kubernetes/cmd/kube-apiserver",
          "k8s.io/client-go",
          List.of(
              "go",
              "build",
              "-coverpkg=k8s.io/kubernetes/cmd/kube-apiserver,k8s.io/kubernetes/pkg/registry/...,"
                  + "k8s.io/kubernetes/pkg/apis/.../validation,"
                  + "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation"));

  static final GoProgram ETCD =
      new GoProgram("etcd", "controlplane", "go.etcd.io/etcd/server/v3", "k8s.io/client-go");

  /// Measures how long envtest takes to start.
  static final GoProgram ENVTEST =
      new GoProgram("envtest", "newest", "./envtest", "k8s.io/client-go");

  /// Nodes and wishes for those two.
  static final GoProgram WORKLOADS =
      new GoProgram("workloads", "clientgo", "./workloads", "k8s.io/client-go");

  /// Compares the controllers and schedulers of two clusters.
  static final GoProgram DIFFERENTIAL =
      new GoProgram("differential", "clientgo", "./differential", "k8s.io/client-go");

  static final GoProgram DIFFERENTIAL_TESTS =
      ofTests("differential.test", "clientgo", "./differential");

  /// End-to-end specs of the Kubernetes project.
  static final GoProgram SPECS = ofTests("e2e.test", "e2e", ".");

  /// etcd's programs in the release whose protocol is served.
  static final GoProgram ETCDCTL = ofEtcd("etcdctl", "go.etcd.io/etcd/etcdctl/v3");

  static final GoProgram ETCDUTL = ofEtcd("etcdutl", "go.etcd.io/etcd/etcdutl/v3");

  static final GoProgram NEWEST_ETCD = ofEtcd("newest-etcd", "go.etcd.io/etcd/server/v3");

  /// Checks the guarantees of watches through etcd's protocol.
  static final GoProgram GUARANTEES = ofEtcd("guarantees", "./guarantees");

  /// A client and a server of S3.
  static final GoProgram RCLONE = new GoProgram("rclone", "rclone", ".", GoProgram.NO_LIBRARY);

  private static final String NO_LIBRARY = "";

  /// The modules whose programs are built from the Kubernetes release of `-Dkubernetes`.
  private static final Set<String> VERSIONED_MODULES = Set.of("controlplane", "e2e", "kubectl");

  private static final Tool GO = new Tool("go", "clients that are built with it");

  private static final Duration BUILT_WITHIN = Duration.ofMinutes(15);

  /// The compiler takes more memory and less time. What it writes is the same.
  private static final Map<String, String> FEWER_COLLECTIONS = Map.of("GOGC", "400");

  private final String name;
  private final String module;
  private final String sources;
  private final String library;
  private final List<String> building;
  private final Optional<String> version;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean built;

  private GoProgram(String name, String module, String sources, String library) {
    this(name, module, sources, library, List.of("go", "build"));
  }

  /// @param module the folder of the module that has the program
  /// @param sources the program's package
  /// @param library whose release tells the program's; `NO_LIBRARY` if it is not of Kubernetes
  /// @param building the command that builds it
  private GoProgram(
      String name, String module, String sources, String library, List<String> building) {
    this(
        name,
        module,
        sources,
        library,
        building,
        // kubectl works with the neighboring versions, and shares its libraries with other clients.
        module.equals("kubectl")
            ? TestRun.current().kubernetes()
            : Optional.of(versionUnderTest()));
  }

  private GoProgram(
      String name,
      String module,
      String sources,
      String library,
      List<String> building,
      Optional<String> version) {
    this.version = version;
    this.name = name;
    this.building = building;
    this.module = module;
    this.sources = sources;
    this.library = library;
  }

  /// The test suite of a package of controller-runtime, as its authors wrote it.
  static GoProgram controllerRuntimeSuite(String folder) {
    return suite("controller-runtime/pkg/" + folder);
  }

  /// The test suite of a package of Kubernetes' special interest groups.
  ///
  /// @param path the package's, after `sigs.k8s.io/`
  static GoProgram suite(String path) {
    return ofTests(path.replace('/', '-') + ".test", "newest", "sigs.k8s.io/" + path);
  }

  private static GoProgram ofTests(String name, String module, String sources) {
    // Otherwise vet reads every library of the tests, which takes minutes.
    List<String> building = List.of("go", "test", "-c", "-vet=off");
    return new GoProgram(name, module, sources, "k8s.io/client-go", building);
  }

  private static GoProgram ofControlPlane(String name) {
    return new GoProgram(name, "controlplane", "k8s.io/kubernetes/cmd/" + name, "k8s.io/client-go");
  }

  private static GoProgram ofTestImage(String name) {
    String sources = "k8s.io/kubernetes/test/images/" + name;
    return new GoProgram(name, "controlplane", sources, "k8s.io/client-go");
  }

  private static GoProgram ofKonnectivity(String program) {
    return new GoProgram(
        "konnectivity-" + program,
        "konnectivity",
        "sigs.k8s.io/apiserver-network-proxy/cmd/" + program,
        NO_LIBRARY);
  }

  private static GoProgram ofCertManager(String name) {
    String sources = "github.com/cert-manager/cert-manager/cmd/" + name;
    return new GoProgram("cert-manager-" + name, "cert-manager", sources, NO_LIBRARY);
  }

  private static GoProgram ofEtcd(String name, String sources) {
    return new GoProgram(name, "etcd", sources, NO_LIBRARY);
  }

  /// Returns this program as a minor version of Kubernetes has it, whatever `-Dkubernetes` says.
  GoProgram inRelease(String minorVersion) {
    return new GoProgram(name, module, sources, library, building, Optional.of(minorVersion));
  }

  /// Returns `-Dkubernetes`, or else the version of a new cluster, as [KubectlClusterIT] checks.
  static String versionUnderTest() {
    return TestRun.current().kubernetes().orElse("1.37");
  }

  /// Skips a test where Go is missing.
  static void require() {
    GO.require();
  }

  /// Makes a folder `programs` with links to these, for a `PATH`.
  static Path linkAll(List<GoProgram> programs, Path parent) throws Exception {
    Path links = Files.createDirectories(parent.resolve("programs"));
    for (GoProgram program : programs) {
      Files.createSymbolicLink(links.resolve(program.name), program.path());
    }
    return links;
  }

  /// The program's file.
  public Path path() throws Exception {
    GO.require();
    lock.lock();
    try {
      Path target = target();
      if (!built) {
        build(target);
        built = true;
      }
      return target;
    } finally {
      lock.unlock();
    }
  }

  /// The folder with the program's sources. Test suites are run there, beside their data.
  Path sourceFolder() throws Exception {
    return listed("{{.Dir}}");
  }

  /// The root folder of the Go module that has the program's sources.
  Path sourceRoot() throws Exception {
    return listed("{{.Module.Dir}}");
  }

  private Path listed(String template) throws Exception {
    GO.require();
    List<String> command = new ArrayList<>(List.of("go", "list"));
    command.addAll(releaseFlags());
    command.addAll(List.of("-f", template, sources));
    ProcessResult ended = ProcessResult.of(command, moduleFolder(), Map.of(), "", BUILT_WITHIN);
    assertThat(ended.status()).as("%s: %s", command, ended.err()).isZero();
    return Path.of(ended.out().strip());
  }

  /// The Kubernetes release whose client this is, such as `v1.36.3`: libraries count from 0.
  String release() throws IOException {
    String modules = Files.readString(moduleFile());
    Matcher required =
        Pattern.compile(Pattern.quote(library) + " v0\\.(\\d+\\.\\d+)").matcher(modules);
    assertThat(required.find()).as("%s in go.mod of %s", library, module).isTrue();
    return "v1." + required.group(1);
  }

  private Path moduleFolder() {
    return ModulePaths.GO_SOURCES.resolve(module);
  }

  private Path target() {
    return ModulePaths.GO_PROGRAMS.resolve(otherRelease().orElse("")).resolve(name);
  }

  /// The minor version of Kubernetes that replaces the one in the module's own `go.mod`.
  private Optional<String> otherRelease() {
    // The version that the modules require themselves has no file.
    return version.filter(
        minor -> VERSIONED_MODULES.contains(module) && Files.exists(versionFile(minor)));
  }

  Path moduleFile() {
    return otherRelease().map(GoProgram::versionFile).orElse(moduleFolder().resolve("go.mod"));
  }

  private static Path versionFile(String minorVersion) {
    return ModulePaths.GO_SOURCES.resolve("versions").resolve(minorVersion + ".mod");
  }

  private List<String> releaseFlags() {
    return otherRelease()
        .map(_ -> List.of("-modfile=" + moduleFile(), "-tags=otherrelease"))
        .orElse(List.of());
  }

  private void build(Path target) throws Exception {
    List<String> command = new ArrayList<>(building);
    command.addAll(releaseFlags());
    command.addAll(
        List.of("-trimpath", "-ldflags", versionFlags(), "-o", target.toString(), sources));
    ProcessResult ended =
        ProcessResult.of(command, moduleFolder(), FEWER_COLLECTIONS, "", BUILT_WITHIN);
    assertThat(ended.status()).as("go build of %s: %s", name, ended.err()).isZero();
  }

  /// Upstream sets the version by the linker too: a program built without says 0.0.0.
  private String versionFlags() throws IOException {
    if (library.equals(NO_LIBRARY)) {
      return "-s -w";
    }
    String release = release();
    String[] numbers = release.substring(1).split("\\.", -1);
    List<String> flags = new ArrayList<>(List.of("-s -w"));
    for (String path : List.of("component-base/version", "client-go/pkg/version")) {
      String set = "-X k8s.io/" + path + ".";
      flags.add(set + "gitVersion=" + release);
      flags.add(set + "gitMajor=" + numbers[0]);
      flags.add(set + "gitMinor=" + numbers[1]);
      flags.add(set + "gitTreeState=clean");
    }
    return String.join(" ", flags);
  }
}
