package io.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// A green build means the same on every machine, and every test is in a tier that runs it.
class TierRulesTest {
  /// Public properties, and those by which Maven passes paths to tests.
  private static final Set<String> PROPERTIES =
      Set.of(
          "binnacle.jar",
          "binnacle.launcher.cache",
          "binnacle.maven.home",
          "binnacle.maven.repository");

  /// The text of every test source, by its path.
  private static final Map<Path, String> SOURCES = new TreeMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (String module : matches("<module>(.*)</module>", read("pom.xml"))) {
      Path tests = Checkout.resolve(module + "/src/test/java");
      if (Files.isDirectory(tests)) {
        try (Stream<Path> files = Files.walk(tests)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            SOURCES.put(Checkout.root().relativize(file), Files.readString(file));
          }
        }
      }
    }
    assertThat(SOURCES.size()).isGreaterThan(500);
  }

  @Test
  void noTestSkipsItself() {
    assertThat(
            sourcesWith(
                "(?m)^import .*org\\.(junit|assertj|opentest4j).*\\.(Assumptions|Disabled|Enabled|TestAborted)"))
        .as("tests that can skip; tag them with a tier and fail if a tool is missing")
        .isEmpty();
  }

  @Test
  void testsDefineNoSystemProperties() {
    String lookup = "get(?:Property|Integer|Long|Boolean)\\(\\s*\"(binnacle\\.[^\"]+)";

    assertThat(SOURCES.values().stream().flatMap(text -> matches(lookup, text).stream()).distinct())
        .as("system properties; use TestRun instead")
        .isSubsetOf(PROPERTIES);
  }

  @Test
  void everyTestOfTheLongTierIsInASuite() {
    assertThat(sourcesWith("@Tag\\(Tier\\.LONG\\)"))
        .isNotEmpty()
        .isSubsetOf(sourcesWith("@Tag\\(Suite\\."));
  }

  @Test
  void everySuiteHasTestsAndIsKnownToMavenAndDocumented() throws Exception {
    List<String> known =
        List.of(matches("<suites>(.*)</suites>", read("pom.xml")).getFirst().split("\\|"));
    Field[] suites = Suite.class.getFields();

    assertThat(known).hasSameSizeAs(suites);
    for (Field suite : suites) {
      String name = (String) suite.get(null);
      assertThat(sourcesWith("@Tag\\(Suite\\." + suite.getName() + "\\)")).as(name).isNotEmpty();
      assertThat(known).contains(name);
      assertThat(read("testing/README.md")).contains("\n| `" + name + "` |");
    }
  }

  @Test
  void unitTestsRunsExactlyTheModulesThatLeaveTheirTestsToIt() throws IOException {
    List<String> skipping = new ArrayList<>();
    List<Path> settings = new ArrayList<>();
    for (String module : matches("<module>(.*)</module>", read("pom.xml"))) {
      String pom = read(module + "/pom.xml");
      if (pom.contains("<skipTests>")) {
        skipping.addAll(matches("</parent>\\s*<artifactId>(.*)<", pom));
        settings.add(Checkout.resolve(module + "/src/test/resources/junit-platform.properties"));
      }
    }
    String testJar = "<artifactId>(.*)<.*\\s*<version>.*\\s*<type>test-jar";

    assertThat(matches(testJar, read("testing/unit-tests/pom.xml")))
        .containsExactlyInAnyOrderElementsOf(skipping);
    assertThat(settings).as("JUnit reads only the first").filteredOn(Files::exists).hasSize(1);
  }

  /// On the shared class path, one class would hide the other, and its tests would never run.
  @Test
  void noTwoModulesHaveATestClassOfTheSameName() {
    assertThat(SOURCES.keySet())
        .filteredOn(file -> !file.endsWith("package-info.java"))
        .map(file -> file.toString().replaceFirst(".*/src/test/java/", ""))
        .doesNotHaveDuplicates();
  }

  private static List<Path> sourcesWith(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return SOURCES.keySet().stream()
        .filter(file -> pattern.matcher(SOURCES.get(file)).find())
        .toList();
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(Checkout.resolve(file));
  }
}
