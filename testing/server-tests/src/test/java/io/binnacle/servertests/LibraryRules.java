package io.binnacle.servertests;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.security.cert.CertificateFactory;
import java.util.ServiceLoader;

/// Which packages may use which library.
final class LibraryRules {
  @ArchTest
  static final ArchRule theWebServerStaysInHttp =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.httpserver..",
              "io.binnacle.connections..",
              "io.binnacle.etcd.consul..",
              "io.binnacle.embeddedserver.control..",
              "io.binnacle.cli.command.dashboard..",
              "io.binnacle.controllers.hollownode.https..")
          .and()
          .haveNameNotMatching("io[.]binnacle[.]clients[.]http[.]Http2.*")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.javalin..", "org.eclipse.jetty..", "jakarta..")
          .because(
              "each server can replace it in one package, and the HTTP/2 client borrows only its"
                  + " frames");

  @ArchTest
  static final ArchRule jettyServesTlsOnlyWithoutSharedBuffers =
      noClasses()
          .that()
          .haveNameNotMatching(".*[.](TlsConnectionFactory|TlsConnector|ConsulServer)")
          .should()
          .callConstructorWhere(targetOwner(simpleName("SslConnectionFactory")))
          .because(
              "with Jetty's buffer pool, a connection can send the bytes of another; see"
                  + " TlsBufferPool");

  @ArchTest
  static final ArchRule jettyServesOnlyBudgetedConnections =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*[.](BudgetedHttpConnectionFactory|Http[12]ConnectionFactory|SharedJetty[$]NoPort)")
          .should()
          .callConstructorWhere(
              targetOwner(
                  simpleName("HttpConnectionFactory")
                      .or(simpleName("HTTP2ServerConnectionFactory"))))
          .because("clients without credentials could fill the heap; see ConnectionBudget");

  @ArchTest
  static final ArchRule jacksonHasOneMapper =
      fence(
          "io.binnacle.json..",
          "another mapper would have other limits; records need only Jackson's annotations",
          "tools.jackson..");

  @ArchTest
  static final ArchRule jacksonBindsOnlyBinnaclesOwnJson =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.json..",
              "io.binnacle.cli..",
              "io.binnacle.cluster..",
              "io.binnacle.dashboard..",
              "io.binnacle.embeddedserver.control..",
              "io.binnacle.etcd.consul..",
              "io.binnacle.manifests.plugin..",
              "io.binnacle.rehearse..",
              "io.binnacle.server.localprocess..",
              "io.binnacle.tls..",
              "io.binnacle.undelete..",
              "io.binnacle.process.logging..")
          .and()
          .haveNameNotMatching(".*[.]httpserver[.]JsonResponse")
          .or()
          .resideInAnyPackage("io.binnacle.cluster.migration..", "io.binnacle.cluster.presence..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.binnacle.json..")
          .because("Kubernetes objects are trees, which are decoded as Go decodes them");

  @ArchTest
  static final ArchRule theCelCompilerStaysInCel =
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
          .resideOutsideOfPackages(
              "io.binnacle.cel..", "io.binnacle.etcd..", "io.binnacle.backend.etcd..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "com.google.common.base..", "com.google.common.collect..", "com.google.protobuf..")
          .because("they can go when the CEL compiler and gRPC go");

  @ArchTest
  static final ArchRule etcdMessagesStayInEtcd =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.binnacle.etcd..", "io.binnacle.backend.etcd..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.etcd..")
          .because("a server without the etcd endpoint or store loads none of them");

  @ArchTest
  static final ArchRule grpcStaysInEtcdAndTheGrpcClient =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.etcd..",
              "io.binnacle.backend.etcd.client..",
              "io.binnacle.clients.grpc..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.grpc..")
          .because("a server without the etcd endpoint, KMS or tracing loads none of it");

  @ArchTest
  static final ArchRule nettyStaysInTheGrpcTransports =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.binnacle.etcd.rpc..",
              "io.binnacle.backend.etcd.client..",
              "io.binnacle.clients.grpc..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.grpc.netty..")
          .because("the transport of gRPC can be exchanged in these packages");

  @ArchTest
  static final ArchRule filesInMemoryStayInEmbedded =
      fence(
          "io.binnacle.embeddedserver..",
          "only control planes within a program have no disk",
          "com.google.common.jimfs..");

  @ArchTest
  static final ArchRule caffeineStaysInTheCaches =
      fence(
          "io.binnacle.apimachinery.cache..",
          "by default it uses the common pool; see BoundedCache",
          "com.github.benmanes.caffeine..");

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
  static final ArchRule picocliStaysInTheCommandLine =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.binnacle.cli.commandline..", "io.binnacle.settings.flags..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("picocli..")
          .because("the command line's library is a detail of the command line");

  @ArchTest
  static final ArchRule bouncyCastleStaysInTlsAndCrypto =
      noClasses()
          .that()
          .resideOutsideOfPackages("..tls..", "..crypto..", "io.binnacle.x509..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.bouncycastle..")
          .because("certificates are made in one place");

  @ArchTest
  static final ArchRule certificatesHaveOneParser =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.binnacle.x509..", "io.binnacle.testing..")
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

  private LibraryRules() {}

  static ArchRule fence(String inside, String why, String... libraries) {
    return noClasses()
        .that()
        .resideOutsideOfPackage(inside)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(libraries)
        .because(why);
  }

  private static DescribedPredicate<JavaAccess<?>> parsesCertificates() {
    return describe(
        "parse certificates",
        access ->
            access.getTargetOwner().isEquivalentTo(CertificateFactory.class)
                && access.getTarget().getName().startsWith("generateCertificate"));
  }
}
