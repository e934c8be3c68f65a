package io.binnacle.servertests;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.binnacle.servertests.LibraryRules.fence;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.PackageMatcher;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.memory.BudgetAccounting;
import io.binnacle.memory.ConnectionBudget;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.api.ApiRequest;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.testing.Tier;
import io.binnacle.threads.CarrierGuard;
import io.binnacle.threads.ClientThreadLimit;
import io.binnacle.threads.PlatformThread;
import io.binnacle.threads.RequestContext;
import io.binnacle.threads.WorkPriority;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Which packages may depend on which. Also runs the other rules, so that the classes are imported
/// only once.
@AnalyzeClasses(
    packages = "io.binnacle",
    importOptions = {
      ImportOption.DoNotIncludeTests.class,
      ArchitectureTest.WithoutTestJars.class,
      ArchitectureTest.WithoutGeneratedViews.class
    })
@ArchTag(Tier.ESSENTIAL)
class ArchitectureTest {

  /// The packages of the modules below `server/`, except the etcd protocol.
  static final String[] SERVER_MODULES =
      Stream.of(
              "tls",
              "httpserver",
              "clients",
              "apis",
              "discovery",
              "customresources",
              "audit",
              "flowcontrol",
              "encryption",
              "controllermanager",
              "admissionpolicy",
              "observability",
              "dashboard",
              "aggregation",
              "cluster",
              "manifests",
              "undelete",
              "server",
              "process",
              "settings")
          .map(name -> "io.binnacle." + name + "..")
          .toArray(String[]::new);

  /// The packages of the modules below `tools/`.
  static final String[] TOOLS = {
    "io.binnacle.cli..",
    "io.binnacle.embeddedserver..",
    "io.binnacle.explore..",
    "io.binnacle.rehearse..",
    "io.binnacle.validate.."
  };

  private static final String[] PLUGIN_MODULES = {
    "io.binnacle.backend..",
    "io.binnacle.auth..",
    "io.binnacle.authz..",
    "io.binnacle.admission..",
    "io.binnacle.controllers.."
  };

  @ArchTest static final ArchTests libraries = ArchTests.in(LibraryRules.class);

  @ArchTest static final ArchTests coding = ArchTests.in(CodingRules.class);

  @ArchTest
  static final ArchRule modulesAreFreeOfCycles =
      slices()
          .assignedFrom(packagesMatching("io.binnacle.(*).."))
          .should()
          .beFreeOfCycles()
          .because("a module that can be understood alone can be changed alone");

  @ArchTest
  static final ArchRule packagesAreFreeOfCycles =
      slices()
          .assignedFrom(packagesMatching("io.binnacle.(**)"))
          .that(
              describe(
                  "are in the kernel, a library, the server or the Raft store",
                  slice ->
                      slice
                          .getNamePart(1)
                          .matches(
                              "(backend.raft|kernel|apimachinery|server|clients|kinds|apis|cluster|customresources|controllermanager|observability|dashboard|explore|process|settings|embeddedserver|cli)\\b.*")))
          .should()
          .beFreeOfCycles()
          .because("each package can be understood with those below it");

  @ArchTest
  static final ArchRule theSpiNeedsNothing =
      classes()
          .that()
          .resideInAPackage("io.binnacle.spi..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", "javax.net..", "org.jspecify..", "io.binnacle.spi..")
          .because("whatever the SPI depends on would be pinned for every plugin");

  @ArchTest
  static final ArchRule viewsNeedOnlyTheSpi =
      classes()
          .that()
          .resideInAPackage("io.binnacle.views..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..", "org.jspecify..", "io.binnacle.spi..", "io.binnacle.views..")
          .because("a plugin bundles them as one jar");

  @ArchTest
  static final ArchRule embeddedControlPlanesAreSeenByTheJdkAlone =
      classes()
          .that()
          .resideInAPackage("io.binnacle.embedded..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", "org.jspecify..", "io.binnacle.embedded..")
          .because("programs share these types with the server, whose libraries they do not have");

  @ArchTest
  static final ArchRule extensionPointsDoNotKnowEachOther =
      slices()
          .matching(
              "io.binnacle.spi.(storage|authentication|authorization|admission|encryption|audit|controller|scheduler|api)..")
          .should()
          .notDependOnEachOther()
          // The one client of the API, which every extension's context has too.
          .ignoreDependency(ApiRequest.class, ControllerClient.class)
          .because("a plugin of one kind must not have to learn another kind");

  @ArchTest
  static final ArchRule pluginsDoNotSeeTheServer =
      noClasses()
          .that()
          .resideInAnyPackage(PLUGIN_MODULES)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              with(SERVER_MODULES, "io.binnacle.kernel..", "io.binnacle.launcher.."))
          .because("built-in plugins reach the server through the SPI, as all others do");

  /// A plugin that bundles these classes gets copies that know nothing of the server's.
  @ArchTest
  static final ArchRule pluginsGetTheStateOfTheProcessFromTheirContext =
      noClasses()
          .that()
          .resideInAnyPackage(PLUGIN_MODULES)
          .should()
          .dependOnClassesThat(
              belongToAnyOf(
                  BudgetAccounting.class,
                  CarrierGuard.class,
                  ClientThreadLimit.class,
                  ConnectionBudget.class,
                  ObjectMemory.class,
                  RequestContext.class,
                  WorkPriority.class))
          .orShould()
          .callMethod(MemoryBudget.class, "ofProcess")
          .orShould()
          .callMethod(RequestMemory.class, "current")
          .orShould()
          .accessField(RequestMemory.class, "UNLIMITED")
          .because("built-in plugins have no more rights than others");

  @ArchTest
  static final ArchRule whatStoresShareNeedsNoServer =
      classes()
          .that()
          .resideInAPackage("io.binnacle.mvcc..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "org.jspecify..",
              "io.binnacle.spi..",
              "io.binnacle.apimachinery.collection..",
              "io.binnacle.apimachinery.hash..",
              "io.binnacle.apimachinery.storage..",
              "io.binnacle.apimachinery.cache..",
              "io.binnacle.threads..",
              "org.slf4j..",
              "io.binnacle.mvcc..")
          .because("every store may build on it, whatever its log and its files are");

  @ArchTest
  static final ArchRule apiMachineryNeedsNoServer =
      classes()
          .that()
          .resideInAPackage("io.binnacle.apimachinery..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "com.github.benmanes.caffeine..",
              "org.jspecify..",
              "io.binnacle.spi..",
              "io.binnacle.threads..",
              "io.binnacle.apimachinery..")
          .because("the server and the plugins share it");

  @ArchTest
  static final ArchRule apiMachineryHasNoThreadsOfItsOwn =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.apimachinery..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.binnacle.threads..")
                  .and(not(type(PlatformThread.class)))
                  .or(assignableTo(ExecutorService.class)))
          .because("a call may move to a larger stack, but ends before it returns");

  @ArchTest
  static final ArchRule theJsonBindingNeedsNoServer =
      classes()
          .that()
          .resideInAPackage("io.binnacle.json..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "org.jspecify..",
              "tools.jackson..",
              "com.fasterxml.jackson.annotation..",
              "io.binnacle.spi..",
              "io.binnacle.apimachinery..",
              "io.binnacle.json..")
          .because("the server and the commands share it");

  @ArchTest
  static final ArchRule theKernelKnowsNoPluginAndNoFeature =
      classes()
          .that()
          .resideInAPackage("io.binnacle.kernel..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "org.jspecify..",
              "org.slf4j..",
              "com.sun.management..",
              "javax.management..",
              "io.prometheus..",
              "io.binnacle.spi..",
              "io.binnacle.apimachinery..",
              "io.binnacle.threads..",
              "io.binnacle.memory..",
              "io.binnacle.files..",
              "io.binnacle.x509..",
              "io.binnacle.kernel..")
          .because("the kernel knows no store, identity source, policy, kind or web server");

  @ArchTest
  static final ArchRule theKernelKnowsNoFeatureGateAndNoVersion =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.kernel..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.binnacle.apimachinery.features..", "io.binnacle.apimachinery.version..")
          .because("what differs between Kubernetes versions reaches it as a definition");

  @ArchTest
  static void whatOnlyTheKernelUsesIsInTheKernel(JavaClasses classes) {
    assertThat(classes.that(resideInAPackage("io.binnacle.apimachinery..")))
        .filteredOn(type -> type.isTopLevelClass() && isOnlyForTheKernel(type))
        .isEmpty();
  }

  /// A class that needs the internals of its package is a part of it.
  private static boolean isOnlyForTheKernel(JavaClass type) {
    List<JavaClass> users =
        type.getDirectDependenciesToSelf().stream()
            .map(Dependency::getOriginClass)
            .filter(user -> !user.getName().startsWith(type.getName() + "$"))
            .toList();
    return !users.isEmpty()
        && users.stream().allMatch(resideInAPackage("io.binnacle.kernel.."))
        && type.getAccessesFromSelf().stream()
            .filter(access -> !access.getTargetOwner().getName().startsWith(type.getName()))
            .flatMap(access -> access.getTarget().resolveMember().stream())
            .allMatch(member -> member.getModifiers().contains(JavaModifier.PUBLIC));
  }

  /// A dispatcher takes nothing but an [OperationRequest], so no other class can bypass the
  /// pipeline.
  @ArchTest
  static final ArchRule onlyThePipelineCreatesOperationRequests =
      noClasses()
          .that()
          .doNotBelongToAnyOf(RequestPipeline.class, OperationRequest.class)
          .should()
          .accessTargetWhere(
              describe(
                  "create an OperationRequest",
                  access ->
                      access.getTargetOwner().isEquivalentTo(OperationRequest.class)
                          && access.getName().equals("<init>")))
          .because(
              "every request must pass audit, flow control and authorization; controllers use"
                  + " LoopbackClient");

  @ArchTest
  static final ArchRule serversGetTheirKubernetesVersionFromTheOptions =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.binnacle.server..",
              "io.binnacle.discovery..",
              "io.binnacle.customresources..",
              "io.binnacle.aggregation..",
              "io.binnacle.manifests..",
              "io.binnacle.validate..")
          .and()
          .resideOutsideOfPackage("io.binnacle.server.options..")
          .and()
          .haveSimpleNameNotStartingWith("Offline")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(BuiltInApis.class)
          .because("the servers in one process need not have the same version");

  @ArchTest
  static final ArchRule onlyTestsUseTheDefaultApi =
      noClasses()
          .that()
          .doNotBelongToAnyOf(BuiltInApis.class)
          .should()
          .accessTargetWhere(
              targetOwner(type(BuiltInApis.class)).and(target(nameMatching("defaults|catalog"))))
          .because(
              "it lacks the kinds and fields of other versions, whose objects would be damaged");

  @ArchTest
  static final ArchRule theDefaultVersionIsOnlyForNewClusters =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.apimachinery.features..",
              "io.binnacle.embeddedserver.envtest.flags..",
              "io.binnacle.cli..",
              "io.binnacle.settings..",
              "io.binnacle.server.options..",
              "io.binnacle.process..")
          .and()
          .haveNameNotMatching(".*[.](BuiltInApis|VersionCheck)")
          // These read types that are the same in all versions.
          .and()
          .haveNameNotMatching(".*[.](ObjectMeta[$]Holder|CrdVersions)")
          .should()
          .accessField(KubernetesRelease.class, "DEFAULT")
          .because("a running server follows the version of its store");

  @ArchTest
  static final ArchRule theServerKnowsNoPlugin =
      noClasses()
          .that(
              resideInAnyPackage(SERVER_MODULES)
                  .and(not(resideInAPackage("io.binnacle.settings.."))))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(with(PLUGIN_MODULES, "io.binnacle.mvcc..", "io.binnacle.etcd.."))
          .because("plugins are found by ServiceLoader");

  @ArchTest
  static final ArchRule theProductDoesNotDependOnTheTck =
      fence("io.binnacle.tck..", "the jar does not contain the test kit", "io.binnacle.tck..");

  @ArchTest
  static final ArchRule nothingElseDependsOnTheTools =
      noClasses()
          .that()
          .resideOutsideOfPackages(TOOLS)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(TOOLS)
          .because("the server can be understood without the commands and test hosts");

  @ArchTest
  static final ArchRule nobodyDependsOnTheCommandLine =
      fence(
          "io.binnacle.cli..",
          "it puts the parts together and is no part itself",
          "io.binnacle.cli..");

  @ArchTest
  static final ArchRule pluginsOfOneModuleAreIndependent =
      slices()
          .matching("io.binnacle.(auth|authz|admission).(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              DescribedPredicate.alwaysTrue(), resideInAnyPackage("io.binnacle.authz.cache.."))
          .because("each plugin can be left out or replaced alone");

  @ArchTest
  static final ArchRule controllersDoNotUseOtherPlugins =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.controllers..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.binnacle.admission..",
              "io.binnacle.auth..",
              "io.binnacle.authz..",
              "io.binnacle.backend..")
          .because("code that plugins share belongs in lib");

  @ArchTest
  static final ArchRule controllersAreIndependent =
      slices()
          .matching("io.binnacle.controllers.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              DescribedPredicate.alwaysTrue(),
              resideInAnyPackage(
                  "io.binnacle.controllers.common..",
                  "io.binnacle.controllers.history..",
                  "io.binnacle.controllers.discovery.."))
          .because("each works with whatever does the work of the others");

  @ArchTest
  static final ArchRule etcdNeedsNoServer =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.etcd..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.binnacle..")
                  .and(
                      not(
                          resideInAnyPackage(
                              "io.binnacle.spi..",
                              "io.binnacle.apimachinery..",
                              "io.binnacle.threads..",
                              "io.binnacle.memory..",
                              "io.binnacle.connections..",
                              "io.binnacle.json..",
                              "io.binnacle.x509..",
                              "io.binnacle.etcd.."))))
          .because("it serves every store, with an API server or without");

  @ArchTest
  static final ArchRule packagesOfEtcdAreFreeOfCycles =
      slices()
          .matching("io.binnacle.etcd.(*)..")
          .should()
          .beFreeOfCycles()
          .because("each can be understood with those below it");

  @ArchTest
  static final ArchRule theMachineKnowsNeitherLogNorFiles =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.backend.raft.machine..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.binnacle.backend.raft.peer..",
              "io.binnacle.backend.raft.snapshot..",
              "io.binnacle.backend.raft.codec..")
          .because("it is the same function of its entries on every member");

  /// Like `slices().matching`, which compiles its pattern again for every dependency.
  private static SliceAssignment packagesMatching(String pattern) {
    PackageMatcher matcher = PackageMatcher.of(pattern);
    return new SliceAssignment() {
      @Override
      public SliceIdentifier getIdentifierOf(JavaClass type) {
        return matcher
            .match(type.getPackageName())
            .map(match -> SliceIdentifier.of(match.getGroup(1)))
            .orElse(SliceIdentifier.ignore());
      }

      @Override
      public String getDescription() {
        return pattern;
      }
    };
  }

  static String[] with(String[] packages, String... more) {
    return Stream.concat(Stream.of(packages), Stream.of(more)).toArray(String[]::new);
  }

  /// ArchUnit recognizes tests only in directories, but other modules' fixtures come as jars.
  static final class WithoutTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  /// The packages of API versions have thousands of generated methods, which follow one pattern.
  static final class WithoutGeneratedViews implements ImportOption {
    private static final Pattern GENERATED = Pattern.compile(".*/io/binnacle/views/\\w+/v\\d.*");

    @Override
    public boolean includes(Location location) {
      return !location.matches(GENERATED);
    }
  }
}
