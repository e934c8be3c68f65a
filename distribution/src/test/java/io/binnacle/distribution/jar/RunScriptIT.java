package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The README's command `./run`, and the Maven command of the installation page.
class RunScriptIT {
  private static final String NO_JDK =
      "Binnacle needs JDK 25 or later: install one from https://adoptium.net or your package manager, and"
          + " set JAVA_HOME to it.";

  /// Unpacks a source archive into a path with `src`, `target`, a space and a non-ASCII letter. The
  /// shell does that, because this JVM's locale may be unable to name the directory.
  private static final String UNPACK =
      """
      set -e
      sources="$PWD/src/target/my projects/$(printf 'b\\303\\257nnacle')"
      mkdir -p "$sources"
      trap 'rm -rf "$OLDPWD/src"' EXIT
      tar -C "$CHECKOUT" --exclude=.git --exclude=target --exclude=node_modules -c . | tar -C "$sources" -x
      cd "$sources"
      """;

  @TempDir Path folder;

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.DOCS)
  void buildsAndServesFromAnyPathInAnAsciiLocale() throws Exception {
    ProcessResult ended =
        shell(
            UNPACK
                + """
                mkfifo output
                ./run --secure-port 0 > output &
                read -r ready < output
                echo "$ready"
                kill $!
                wait $!
                find . -name test-classes
                echo 'class  Unformatted {}' > spi/src/main/java/Unformatted.java
                LC_ALL=C.UTF-8 mvn -q -N -Plint '-Dlint.includes=Format.java,Unformatted.java' verify \
                  | grep -o 'needs formatting.*'
                """,
            Map.of("LC_ALL", "C"));

    assertThat(ended.status()).as(ended.err()).isZero();
    assertThat(ended.out().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("binnacle is ready at https://127.0.0.1:"),
            line ->
                assertThat(line).isEqualTo("needs formatting: spi/src/main/java/Unformatted.java"));
    assertThat(ended.err()).containsPattern("\\[\\d+/\\d+] kernel\n");
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.DOCS)
  void theManualsMavenCommandBuildsTheJarWithoutRunningTests() throws Exception {
    ProcessResult ended =
        shell(
            UNPACK
                + """
                install=$(grep -o 'mvn [^`]* install' docs/getting-started/install.md)
                $install -Dmaven.install.skip >&2
                find . -name '*-reports' -o -path ./distribution/target/binnacle.jar
                """,
            Map.of());

    assertThat(ended.status()).as(ended.err()).isZero();
    assertThat(ended.out().lines()).containsExactly("./distribution/target/binnacle.jar");
  }

  @Test
  @Tag(Tier.FULL)
  void printsWhatToInstallWhenMavenFindsNoSuitableJdk() throws Exception {
    ProcessResult ended =
        shell(
            UNPACK + "./run",
            Map.of("MAVEN_ARGS", "-Dtoolchain.phase=validate -Dtoolchain.jdk.version=[999,)"));

    assertThat(ended.status()).isEqualTo(1);
    assertThat(ended.err().lines().filter(line -> !line.startsWith("  downloaded")))
        .containsExactly("Building Binnacle", NO_JDK);
  }

  @Test
  void printsWhatToInstallWhenThereIsNoJava() throws Exception {
    ProcessResult ended =
        shell("\"$CHECKOUT/run\"", Map.of("PATH", folder.toString(), "JAVA_HOME", ""));

    assertThat(ended).isEqualTo(new ProcessResult(1, "", NO_JDK + "\n"));
  }

  private ProcessResult shell(String script, Map<String, String> more) throws Exception {
    Map<String, String> environment = new HashMap<>();
    environment.put("CHECKOUT", Checkout.root().toString());
    environment.put(
        "PATH", ExampleBuild.maven().getParent() + File.pathSeparator + System.getenv("PATH"));
    environment.put("BINNACLE_FAST_START", "false");
    environment.putAll(more);
    return ProcessResult.of(
        List.of("/bin/sh", "-c", script), folder, environment, "", Duration.ofMinutes(15));
  }
}
