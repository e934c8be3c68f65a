package io.binnacle.servertests;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.SpiException;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// The rules of the house: who may depend on whom, and on which library.
@AnalyzeClasses(packages = "io.binnacle", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String[] PURE = {
    "io.binnacle.apimachinery.value..",
    "io.binnacle.apimachinery.name..",
    "io.binnacle.apimachinery.time..",
    "io.binnacle.apimachinery.cron..",
    "io.binnacle.apimachinery.pod..",
    "io.binnacle.apimachinery.rbac..",
    "io.binnacle.apimachinery.admission..",
    "io.binnacle.apimachinery.token..",
    "io.binnacle.apimachinery.metadata..",
    "io.binnacle.apimachinery.address..",
    "io.binnacle.apimachinery.yaml..",
    "io.binnacle.apimachinery.regex..",
    "io.binnacle.apimachinery.schema..",
    "io.binnacle.apimachinery.patch..",
    "io.binnacle.apimachinery.selector..",
    "io.binnacle.apimachinery.table..",
    "io.binnacle.apimachinery.apply..",
    "io.binnacle.cel",
    "io.binnacle.cel.library..",
    "io.binnacle.cel.step..",
    "io.binnacle.cel.value..",
    "io.binnacle.structural.."
  };

  private static final String[] OF_VALUES =
      Stream.concat(
              Stream.of(PURE), Stream.of("io.binnacle.apimachinery.codec..", "io.binnacle.apis.."))
          .toArray(String[]::new);

  /// Managers that engineers know from Kubernetes, etcd or Java, alone or at the end of a name.
  private static final List<String> KNOWN_MANAGERS =
      List.of(
          "ControllerManager",
          "ControllerRefManager",
          "FieldManager",
          "LeaseManager",
          "KeyManager",
          "TrustManager");

  /// The packages of the modules below `server/`, except the etcd protocol.
  private static final String[] SERVER_MODULES =
      Stream.of(
              "transport",
              "apis",
              "discovery",
              "customresources",
              "audit",
              "flowcontrol",
              "encryption",
              "controllermanager",
              "admissionpolicy",
              "observability",
              "aggregation",
              "cluster",
              "server",
              "cli")
          .map(name -> "io.binnacle." + name + "..")
          .toArray(String[]::new);

  private static final String[] PLUGIN_MODULES = {
    "io.binnacle.backend..",
    "io.binnacle.auth..",
    "io.binnacle.authz..",
    "io.binnacle.admission..",
    "io.binnacle.controllers.."
  };

  @ArchTest
  static final ArchRule modulesAreFreeOfCycles =
      slices()
          .matching("io.binnacle.(*)..")
          .should()
          .beFreeOfCycles()
          .because("a module that can be understood alone can be changed alone");

  @ArchTest
  static final ArchRule packagesAreFreeOfCycles =
      slices()
          .matching("io.binnacle.(**)")
          .that(
              describe(
                  "are in the kernel, a library or the server",
                  slice ->
                      slice
                          .getNamePart(1)
                          .matches(
                              "(kernel|apimachinery|transport|apis|cluster|customresources|controllermanager|observability)\\b.*")))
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
              "io.binnacle.spi.(storage|authentication|authorization|admission|encryption|audit|controller)..")
          .should()
          .notDependOnEachOther()
          .because("a plugin of one kind must not have to learn another kind");

  @ArchTest
  static final ArchRule theSpiHasNoMutableFields =
      noFields()
          .that()
          .areDeclaredInClassesThat()
          .resideInAPackage("io.binnacle.spi..")
          .and()
          .arePublic()
          .should()
          .notBeFinal()
          .because("values cross threads and plugins");

  @ArchTest
  static final ArchRule pluginsDoNotSeeTheServer =
      noClasses()
          .that()
          .resideInAnyPackage(PLUGIN_MODULES)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              with(SERVER_MODULES, "io.binnacle.kernel..", "io.binnacle.launcher.."))
          .because("built-in plugins have no more rights than a stranger's");

  @ArchTest
  static final ArchRule theStateOfStoresNeedsTheSpiAlone =
      classes()
          .that()
          .resideInAPackage("io.binnacle.mvcc..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", "org.jspecify..", "io.binnacle.spi..", "io.binnacle.mvcc..")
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
              "javax.security..",
              "com.fasterxml.jackson..",
              "org.jspecify..",
              "org.bouncycastle..",
              "io.binnacle.spi..",
              "io.binnacle.apimachinery..")
          .because("the server and the plugins share it");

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
              "io.micrometer..",
              "io.prometheus..",
              "io.binnacle.spi..",
              "io.binnacle.apimachinery..",
              "io.binnacle.files..",
              "io.binnacle.kernel..")
          .because("the kernel knows no store, identity source, policy, kind or web server");

  @ArchTest
  static final ArchRule theServerKnowsNoPlugin =
      noClasses()
          .that(
              resideInAnyPackage(SERVER_MODULES)
                  .and(DescribedPredicate.not(resideInAPackage("io.binnacle.cli.."))))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(with(PLUGIN_MODULES, "io.binnacle.mvcc..", "io.binnacle.etcd.."))
          .because("plugins are found by ServiceLoader");

  @ArchTest
  static final ArchRule theProductDoesNotDependOnTheTck =
      fence("io.binnacle.tck..", "the jar does not contain the test kit", "io.binnacle.tck..");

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
          .because("code that plugins share belongs in apimachinery");

  @ArchTest
  static final ArchRule controllersAreIndependent =
      slices()
          .matching("io.binnacle.controllers.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              DescribedPredicate.alwaysTrue(),
              resideInAnyPackage(
                  "io.binnacle.controllers.meta..",
                  "io.binnacle.controllers.pod..",
                  "io.binnacle.controllers.history.."))
          .because("each works with whatever does the work of the others");

  @ArchTest
  static final ArchRule theWebServerStaysInHttp =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.transport.http..", "io.binnacle.controllers.hollownode.https..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.javalin..", "org.eclipse.jetty..", "jakarta..")
          .because("the API server and the hollow kubelet can each replace it in one package");

  @ArchTest
  static final ArchRule textFormatsStayInCodec =
      fence(
          "io.binnacle.apimachinery.codec..",
          "bytes become values in one package",
          "com.fasterxml.jackson..");

  @ArchTest
  static final ArchRule expressionsHaveOneRoom =
      fence(
          "io.binnacle.cel..",
          "expressions that clients send are compiled in one package",
          "dev.cel..",
          "cel.parser..",
          "org.antlr..");

  @ArchTest
  static final ArchRule protobufAndGuavaStayWithTheLibrariesThatBringThem =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.binnacle.cel..", "io.binnacle.etcd..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "com.google.common.base..", "com.google.common.collect..", "com.google.protobuf..")
          .because("they can go when the CEL compiler and gRPC go");

  @ArchTest
  static final ArchRule etcdMessagesStayInEtcd =
      fence("io.binnacle.etcd..", "a server without the endpoint loads none of them", "io.etcd..");

  @ArchTest
  static final ArchRule grpcStaysInEtcdAndTheGrpcClient =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.binnacle.etcd..", "io.binnacle.transport.grpc..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.grpc..")
          .because("a server without the etcd endpoint, KMS or tracing loads none of it");

  @ArchTest
  static final ArchRule nettyStaysInTheGrpcTransports =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.binnacle.etcd.rpc..", "io.binnacle.transport.grpc..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.grpc.netty..")
          .because("the transport of gRPC can be exchanged in these packages");

  @ArchTest
  static final ArchRule etcdNeedsNoServer =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.etcd..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.binnacle..")
                  .and(
                      DescribedPredicate.not(
                          resideInAnyPackage(
                              "io.binnacle.spi..",
                              "io.binnacle.apimachinery..",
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
  static final ArchRule filesInMemoryStayInEmbedded =
      fence(
          "io.binnacle.cli.embedded..",
          "only control planes within a program have no disk",
          "com.google.common.jimfs..");

  @ArchTest
  static final ArchRule joseStaysWithTheTokens =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.auth", "io.binnacle.auth.serviceaccount..", "io.binnacle.auth.oidc..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.nimbusds..")
          .because("only two plugins read the tokens of strangers");

  @ArchTest
  static final ArchRule sqlStaysInH2 =
      fence(
          "io.binnacle.backend.h2..",
          "only the SQL store knows that there is SQL",
          "java.sql..",
          "javax.sql..",
          "org.h2..");

  @ArchTest
  static final ArchRule ratisStaysInThePeer =
      fence(
          "io.binnacle.backend.raft.peer..",
          "the library that orders the log can be exchanged in one package",
          "org.apache.ratis..");

  @ArchTest
  static final ArchRule mapDbStaysInTheSnapshots =
      fence(
          "io.binnacle.backend.raft.snapshot..",
          "only snapshots are files of MapDB",
          "org.mapdb..",
          "org.eclipse.collections..",
          "kotlin..");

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

  @ArchTest
  static final ArchRule theMachineIsDeterministic =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle.backend.raft.machine..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("java.io..", "java.nio..", "java.net..", "java.time..")
                  .and(DescribedPredicate.not(describeAllowedOfIo()))
                  .or(assignableTo(Thread.class))
                  .or(assignableTo(Executor.class))
                  .or(assignableTo(RandomGenerator.class))
                  .or(assignableTo(Logger.class))
                  .or(describe("of no order", ArchitectureTest::hasNoOrder)))
          .orShould()
          .accessTargetWhere(asksTheMachine())
          .orShould()
          .accessTargetWhere(makesAnIdOrTellsTheTime())
          .because("members that apply the same entries must end in the same state");

  @ArchTest
  static final ArchRule picocliStaysInCommand =
      fence(
          "io.binnacle.cli.command..",
          "the command line's library is a detail of the command line",
          "picocli..");

  @ArchTest
  static final ArchRule bouncyCastleStaysInTlsAndCrypto =
      noClasses()
          .that()
          .resideOutsideOfPackages("..tls..", "..crypto..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.bouncycastle..")
          .because("certificates are made in one place");

  @ArchTest
  static final ArchRule certificatesHaveOneParser =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.binnacle.apimachinery.crypto..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                  "org.bouncycastle.openssl..",
                  "org.bouncycastle.pkcs..",
                  "org.bouncycastle.util.io.pem..",
                  "javax.naming.ldap.."))
          .orShould()
          .accessTargetWhere(parsesCertificates())
          .because("two parsers of PEM, CSRs or subjects can disagree about who somebody is");

  @ArchTest
  static final ArchRule servicesAreLoadedByThePluginPackage =
      noClasses()
          .that()
          // Programs find the server by it.
          .resideOutsideOfPackages(
              "io.binnacle.kernel.plugin..", "io.binnacle.embedded.process..", "io.binnacle.test..")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(ServiceLoader.class)
          .because("there is one way in for plugins");

  @ArchTest
  static final ArchRule threadsAreStartedWhereTheyAreStopped =
      noClasses()
          .that(
              resideInAPackage("io.binnacle..")
                  .and(
                      DescribedPredicate.not(
                          resideInAnyPackage(
                              "io.binnacle.server..",
                              "io.binnacle.transport.http..",
                              "io.binnacle.transport.grpc..",
                              "io.binnacle.kernel.registry..",
                              "io.binnacle.controllermanager..",
                              "io.binnacle.audit..",
                              "io.binnacle.controllers.hollownode.https..",
                              "io.binnacle.backend..",
                              "io.binnacle.mvcc..",
                              "io.binnacle.etcd.server..",
                              "io.binnacle.etcd.rpc..",
                              "io.binnacle.etcd.consul..",
                              "io.binnacle.tck..",
                              "io.binnacle.embedded.process..",
                              "io.binnacle.launcher..",
                              "io.binnacle.cli.command..",
                              "io.binnacle.cli.jvm..",
                              "io.binnacle.cli.envtest..",
                              "io.binnacle.cli.process..")))
                  // Their threads end before the call returns, or by a timeout.
                  .and(
                      DescribedPredicate.not(
                          simpleName("LargeStackThread")
                              .or(simpleName("VirtualThreadScope"))
                              .or(simpleName("ConcurrentCalls"))
                              .or(simpleName("SeparateThread"))
                              .or(simpleName("DeletedRangeSweep"))
                              .or(simpleName("WatchService"))
                              .or(simpleName("MemberList"))
                              .or(simpleName("ProviderClient"))
                              .or(simpleName("EnvelopeCipher")))))
          .should()
          .accessTargetWhere(startsThreads())
          .because("a thread needs an owner that ends it");

  @ArchTest
  static final ArchRule pureRoomsHaveNoEffects =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("java.io..", "java.nio.file..", "java.net.http..", "java.sql..")
                  .and(DescribedPredicate.not(describeAllowedOfIo()))
                  .or(assignableTo(Thread.class))
                  .or(assignableTo(Lock.class))
                  .or(assignableTo(Clock.class))
                  .or(assignableTo(Random.class))
                  .or(assignableTo(Logger.class)))
          .because("they are functions of values to values");

  @ArchTest
  static final ArchRule timeIsTakenFromAClock =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle..")
          .should()
          .accessTargetWhere(asksTheMachine())
          .because("a test must be able to say what time it is, and chance what it does");

  @ArchTest
  static final ArchRule failuresAreTyped =
      noClasses()
          .that()
          .areNotAssignableTo(Exception.class)
          .should()
          .accessTargetWhere(makesAnUntypedFailure())
          .because("a caller must be able to tell failures apart");

  @ArchTest
  static final ArchRule failuresAreOfTheSpiOrOfTheApi =
      classes()
          .that()
          .areAssignableTo(Exception.class)
          .and()
          .resideInAnyPackage(
              with(
                  SERVER_MODULES,
                  "io.binnacle.spi..",
                  "io.binnacle.kernel..",
                  "io.binnacle.files.."))
          .should()
          .beAssignableTo(SpiException.class)
          .orShould()
          .beAssignableTo(ApiException.class)
          .orShould()
          .resideInAnyPackage(OF_VALUES)
          .because(
              "each is translated once, where it crosses an edge; functions of values do not know"
                  + " what edge they are called from");

  @ArchTest
  static final ArchRule namesSayWhatAClassIs =
      noClasses()
          .that()
          .resideInAPackage("io.binnacle..")
          .should()
          .haveSimpleNameEndingWith("Util")
          .orShould()
          .haveSimpleNameEndingWith("Utils")
          .orShould()
          .haveSimpleNameEndingWith("Helper")
          .orShould()
          .haveSimpleNameEndingWith("Impl")
          .orShould(beManagersThatOnlyWeKnow())
          .because("such names do not say what belongs inside");

  @ArchTest
  static void everyPackageIsNullMarked(JavaClasses classes) {
    assertThat(classes)
        .filteredOn(type -> !type.getPackage().isAnnotatedWith(NullMarked.class))
        .as("classes in packages without @NullMarked")
        .isEmpty();
  }

  private static String[] with(String[] packages, String... more) {
    return Stream.concat(Stream.of(packages), Stream.of(more)).toArray(String[]::new);
  }

  private static ArchRule fence(String inside, String why, String... libraries) {
    return noClasses()
        .that()
        .resideOutsideOfPackage(inside)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(libraries)
        .because(why);
  }

  private static ArchCondition<JavaClass> beManagersThatOnlyWeKnow() {
    return have(
        describe(
            "a name that ends with Manager and is none of " + KNOWN_MANAGERS,
            type ->
                type.getSimpleName().endsWith("Manager")
                    && KNOWN_MANAGERS.stream().noneMatch(type.getSimpleName()::endsWith)));
  }

  /// Streams of bytes in memory are values too; exceptions come with them.
  private static DescribedPredicate<JavaClass> describeAllowedOfIo() {
    return describe(
        "what has no effect",
        type ->
            type.getSimpleName().startsWith("ByteArray")
                || type.getName().equals("java.io.Serializable")
                || type.isAssignableTo(Exception.class));
  }

  private static boolean hasNoOrder(JavaClass type) {
    return Stream.of(HashMap.class, HashSet.class, IdentityHashMap.class, WeakHashMap.class)
        .anyMatch(type::isEquivalentTo);
  }

  private static DescribedPredicate<JavaAccess<?>> makesAnIdOrTellsTheTime() {
    return describe(
        "make a random id or ask for the running time",
        access -> {
          JavaClass owner = access.getTargetOwner();
          String target = access.getTarget().getName();
          return (owner.isEquivalentTo(UUID.class) && target.equals("randomUUID"))
              || (owner.isEquivalentTo(System.class) && target.equals("nanoTime"))
              || (owner.isEquivalentTo(System.class) && target.equals("identityHashCode"));
        });
  }

  private static DescribedPredicate<JavaAccess<?>> parsesCertificates() {
    return describe(
        "parse certificates",
        access ->
            access.getTargetOwner().isEquivalentTo(CertificateFactory.class)
                && access.getTarget().getName().startsWith("generateCertificate"));
  }

  private static DescribedPredicate<JavaAccess<?>> startsThreads() {
    return describe(
        "start threads",
        access -> {
          JavaClass owner = access.getTargetOwner();
          String target = access.getTarget().getName();
          return owner.isAssignableTo(Executor.class)
              || owner.getName().equals("java.util.concurrent.Executors")
              || owner.getName().startsWith("java.lang.Thread$Builder")
              || (owner.isAssignableTo(Thread.class)
                  && (target.equals("<init>")
                      || target.equals("start")
                      || target.equals("startVirtualThread")));
        });
  }

  private static DescribedPredicate<JavaAccess<?>> makesAnUntypedFailure() {
    return describe(
        "make a RuntimeException or an Exception",
        access ->
            access.getTarget().getName().equals("<init>")
                && (access.getTargetOwner().isEquivalentTo(RuntimeException.class)
                    || access.getTargetOwner().isEquivalentTo(Exception.class)));
  }

  private static DescribedPredicate<JavaAccess<?>> asksTheMachine() {
    return describe(
        "ask the machine for time or chance",
        access -> {
          JavaClass owner = access.getTargetOwner();
          String target = access.getTarget().getName();
          return (owner.isEquivalentTo(Instant.class) && target.equals("now"))
              || (owner.isEquivalentTo(System.class) && target.equals("currentTimeMillis"))
              || (owner.isEquivalentTo(Math.class) && target.equals("random"));
        });
  }
}
