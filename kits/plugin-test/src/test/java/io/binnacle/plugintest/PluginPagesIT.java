package io.binnacle.plugintest;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.distribution.server.Walkthrough;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guide to plugins and the pages of the examples, followed word for word with the built jar
/// and kubectl. Only their ports are others.
@Tag(Tier.LONG)
@Tag(Suite.DOCS)
class PluginPagesIT {
  private static final String KUBECTL = "KUBECONFIG=binnacle-data/admin.kubeconfig\nkubectl ";
  private static final String SERVER = "binnacle --ephemeral";
  private static final String UNAUTHORIZED = "error: You must be logged in to the server …";
  private static final String[] MODULES = {
    "spi",
    "lib/apimachinery",
    "lib/embedded",
    "lib/threads",
    "distribution/launcher",
    "kits/binnacle-test",
    "kits/plugin-test"
  };

  @TempDir static Path work;

  /// Stands for `mvn install` of the SPI and the test kit: each `mvn` below this folder takes these
  /// options.
  @BeforeAll
  static void installSpi() throws IOException {
    Files.write(
        Files.createDirectory(work.resolve(".mvn")).resolve("maven.config"),
        ExampleBuild.options(work, MODULES));
  }

  private static Walkthrough inCopyOf(String example) throws IOException {
    ExampleBuild.copy(Checkout.resolve("examples/" + example), work.resolve(example));
    return new Walkthrough(work.resolve(example));
  }

  private static String pageOf(String example) throws IOException {
    return Files.readString(work.resolve(example).resolve("README.md"));
  }

  private static void assertTested(String example, String test) {
    assertThat(work.resolve(example).resolve("target/surefire-reports"))
        .isDirectoryContaining("glob:**." + test + ".txt");
  }

  @Test
  void theGuideLeadsFromAnEmptyDirectoryToAPolicy(@TempDir Path empty) throws Exception {
    try (Walkthrough reader = new Walkthrough(empty)) {
      reader.follow(Files.readString(Checkout.resolve("docs/getting-started/plugin.md")));
      reader.run(KUBECTL + "get deployment web -o jsonpath='{.spec.replicas}'", "3");
    }
  }

  @Test
  void theTemplateWorksAsItIs() throws Exception {
    try (Walkthrough reader = inCopyOf("template")) {
      reader.follow(pageOf("template"));
      assertTested("template", "ReplicaLimitTest");
      reader.run("ls target/plugins", "my-plugin.jar");
    }
  }

  @Test
  void theLabelPolicyPassesItsTests() throws Exception {
    assertThat(ExampleBuild.jar("required-label", work, MODULES)).isNotEmptyFile();
    assertTested("required-label", "RequiredLabelTest");
  }

  @Test
  void theControllerCopies() throws Exception {
    try (Walkthrough reader = inCopyOf("configmap-copier")) {
      reader.follow(pageOf("configmap-copier"));
      assertTested("configmap-copier", "ConfigMapCopierTest");
    }
  }

  @Test
  void theBackupApiRestores() throws Exception {
    try (Walkthrough reader = inCopyOf("backup-api")) {
      reader.follow(pageOf("backup-api"));
      assertTested("backup-api", "BackupPluginTest");
    }
  }

  @Test
  void theSchedulerPluginSeparatesTenants() throws Exception {
    try (Walkthrough reader = inCopyOf("tenant-isolation")) {
      reader.follow(pageOf("tenant-isolation"));
      assertTested("tenant-isolation", "TenantIsolationTest");
      reader.run("binnacle plugins --plugins-dir plugins", "…scheduling/tenant-isolation…");
    }
  }

  @Test
  void thePolicyQueriesTheCalendarAndFailsWithoutIt() throws Exception {
    try (Walkthrough reader = inCopyOf("change-freeze")) {
      reader.follow(pageOf("change-freeze").replace("8099", "" + ReservedPorts.next()));
      assertTested("change-freeze", "ChangeFreezeTest");

      reader.stop("Calendar.java");
      reader.run(
          KUBECTL + "scale deployment web --replicas 2",
          "Error from server (InternalError): …\"change-freeze\" failed: the calendar …");
      reader.run(KUBECTL + "create configmap unaffected", "");
      reader.run(
          KUBECTL + "get --raw /metrics | grep change_freeze",
          """
          binnacle_admission_change_freeze_calls_total{result="allowed"} 1…
          binnacle_admission_change_freeze_calls_total{result="failed"} 1…
          binnacle_admission_change_freeze_calls_total{result="frozen"} 1…
          """);
    }
  }

  @Test
  void usersOfTheDirectoryLogInByKubectl() throws Exception {
    try (Walkthrough reader = inCopyOf("ldap-authenticator")) {
      reader.follow(pageOf("ldap-authenticator").replace("3636", "" + ReservedPorts.next()));
      assertTested("ldap-authenticator", "LdapAuthenticatorTest");

      reader.run(logIn("ann", "guess"), UNAUTHORIZED);
      reader.run(logIn("ann", ""), UNAUTHORIZED);
      reader.run(logIn("an*", "ann-secret"), UNAUTHORIZED);
      reader.stop("demo/directory");
      reader.run(logIn("cy", "cy-secret"), UNAUTHORIZED);
      reader.run(KUBECTL + "get configmap demo", "");
      eventually(() -> reader.printedBy(SERVER).contains("connect error"));
      assertThat(reader.printedBy(SERVER))
          .contains("wrong password for cn=Ann", "the password is empty", "no such user")
          .doesNotContain("guess", "-secret");
    }
  }

  private static String logIn(String name, String password) {
    return KUBECTL
        + "config set-credentials other --username '%s' --password '%s'\n".formatted(name, password)
        + "kubectl --user other get --raw /api";
  }
}
