package io.binnacle.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerJvmTest {
  private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final long HEAP = 8L << 30;
  private static final List<String> DURABLE_OPTIONS =
      Stream.concat(ServerJvm.COMPILER_OPTIONS.stream(), Stream.of(ServerJvm.COMPACT_HEADERS))
          .toList();

  @TempDir Path folder;

  private ServerJvm jvm(List<String> userOptions, Map<String, String> environment) {
    return jvm(userOptions, environment, 4);
  }

  private ServerJvm jvm(List<String> userOptions, Map<String, String> environment, int processors) {
    return new ServerJvm(
        userOptions, environment, folder.resolve("huge-pages").toFile(), processors);
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : Arrays.asList(text.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "'',true",
    "--ephemeral,true",
    "dev --store h2,true",
    "server --init,true",
    "--help,false",
    "dev --help,false",
    "dev --help-all,false",
    "-V,false",
    "version,false",
    "status --data-dir dev,false",
    "envtest -- go test -h,true",
    "envtest --help,false",
    "with-cluster --nodes 2 -- helm --help,true",
    "with-cluster --help,false",
    "validate -,true",
    "validate --help,false",
    "kubeconfig,false"
  })
  void serversAreRecognized(String arguments, boolean isServer) {
    assertThat(ServerJvm.isServer(words(arguments).toArray(String[]::new))).isEqualTo(isServer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-javaagent:profiler.jar",
        "-agentlib:jdwp=transport=dt_socket",
        "-XX:AOTCache=mine.aot",
        "-Xmx1g -Xshare:off",
        "-Dcom.sun.management.jmxremote.port=9010",
        "-XX:VMOptionsFile=options",
        "@options"
      })
  void agentsAndOwnCachesAreLeftAlone(String options) {
    assertThat(jvm(words(options), Map.of()).mayAddOptions()).isFalse();
    assertThat(jvm(List.of(), Map.of("JAVA_TOOL_OPTIONS", options)).mayAddOptions()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"2,dev,false", "2,'',false", "2,server,true", "4,dev,true"})
  void recordedMethodsAreCompiledAtStartupWhereThatPays(
      int processors, String arguments, boolean compiles) {
    assertThat(ServerJvm.compilesAtStartup(processors, words(arguments).toArray(String[]::new)))
        .isEqualTo(compiles);
  }

  @Test
  void aVariableDisablesIt() {
    assertThat(jvm(List.of("-Xmx1g"), Map.of()).mayAddOptions()).isTrue();
    assertThat(jvm(List.of(), Map.of(ServerJvm.FAST_START_VARIABLE, "false")).mayAddOptions())
        .isFalse();
  }

  @Test
  void shortAndLongLivesGetDifferentOptions() {
    ServerJvm jvm = jvm(List.of("-Xmx1g"), Map.of());
    assertThat(jvm.options(Optional.empty(), HEAP, "dev", "--ephemeral"))
        .startsWith(QUICK_COMPILER, SERIAL);
    assertThat(jvm.options(Optional.empty(), HEAP, "dev")).isEqualTo(DURABLE_OPTIONS);
  }

  @Test
  void theFlagWinsOverTheVariable() {
    ServerJvm jvm = jvm(List.of(), Map.of("BINNACLE_EPHEMERAL", "true"));
    assertThat(jvm.isShortLived("dev")).isTrue();
    assertThat(jvm.isShortLived("dev", "--ephemeral=false")).isFalse();
  }

  @Test
  void keepsTheUsersOptions() {
    assertThat(
            jvm(List.of("-XX:+UseParallelGC"), Map.of())
                .options(Optional.empty(), HEAP, "--ephemeral"))
        .contains(QUICK_COMPILER)
        .doesNotContain(SERIAL);
    assertThat(
            jvm(List.of(), Map.of("JDK_JAVA_OPTIONS", "-Xss1m -XX:-TieredCompilation"))
                .options(Optional.empty(), HEAP, "--ephemeral"))
        .contains(SERIAL)
        .doesNotContain(QUICK_COMPILER);
    assertThat(
            jvm(
                    List.of(),
                    Map.of("JAVA_TOOL_OPTIONS", "-XX:MaxInlineLevel=15 " + ServerJvm.PLAIN_HEADERS))
                .options(Optional.empty(), HEAP, "server"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'',8,--ephemeral,true",
    "-Dname=value,8,--ephemeral,true",
    "'',8,dev,false",
    "'',2,--ephemeral,false",
    "-Xms16m,8,--ephemeral,false",
    "-XX:+UseG1GC,8,--ephemeral,false"
  })
  void theYoungGenerationIsLimitedOnLargeMachinesUnlessTheUserTunes(
      String userOptions, long gibibytes, String argument, boolean isLimited) {
    List<String> options =
        jvm(words(userOptions), Map.of()).options(Optional.empty(), gibibytes << 30, argument);
    assertThat(options.contains("-XX:NewSize=64m")).isEqualTo(isLimited);
  }

  @ParameterizedTest
  @CsvSource({
    "always [madvise] never,'',dev,true",
    "[always] madvise never,'',dev,false",
    "always madvise [never],'',dev,false",
    "always [madvise] never,'',--ephemeral,false",
    "always [madvise] never,-XX:-UseTransparentHugePages,dev,false",
    "always [madvise] never,-XX:+UseLargePages,dev,false"
  })
  void hugePagesAreRequestedWhereLinuxWaitsForThat(
      String setting, String userOptions, String argument, boolean isRequested) throws Exception {
    Files.writeString(folder.resolve("huge-pages"), setting + "\n");
    List<String> options =
        jvm(words(userOptions), Map.of()).options(Optional.empty(), HEAP, argument);
    assertThat(options.contains("-XX:+UseTransparentHugePages")).isEqualTo(isRequested);
  }

  @ParameterizedTest
  @CsvSource({
    "1,'',server,-Djdk.virtualThreadScheduler.parallelism=2",
    "2,'',dev,''",
    "1,'',--ephemeral,''",
    "1,-Djdk.virtualThreadScheduler.maxPoolSize=2,dev,''"
  })
  void aMachineWithOneCoreGetsTwoCarrierThreads(
      int processors, String userOptions, String argument, String added) {
    assertThat(
            jvm(words(userOptions), Map.of(), processors).options(Optional.empty(), HEAP, argument))
        .filteredOn(option -> option.contains("virtualThreadScheduler"))
        .isEqualTo(words(added));
  }

  @ParameterizedTest
  @CsvSource({"31,durable.aot", "32,-large-portable.aot"})
  void theInstalledCacheIsNotForLargeHeaps(long gibibytes, String suffix) throws Exception {
    File jar = Files.createFile(folder.resolve("binnacle.jar")).toFile();
    Path runtime = Files.createDirectory(folder.resolve("runtime"));
    Files.createFile(runtime.resolve("release"));
    Path caches = Files.createDirectory(folder.resolve("aot"));
    Files.createFile(caches.resolve("durable.aot"));
    Files.writeString(caches.resolve("jar-modified"), Long.toString(jar.lastModified() / 1000));
    ServerJvm jvm = jvm(List.of(), Map.of("XDG_CACHE_HOME", folder.toString()));

    assertThat(jvm.cache(jar, runtime.toFile(), gibibytes << 30).orElseThrow().getName())
        .endsWith(suffix);
  }

  @Test
  void theStartScriptKnowsTheOptionsThatDisableTheCache() throws Exception {
    String script = Files.readString(Checkout.resolve("distribution/archive/binnacle"));

    assertThat(ServerJvm.DISABLING_OPTIONS)
        .allSatisfy(prefix -> assertThat(script).contains(prefix + "*"));
  }

  @Test
  void theStartScriptHasTheSameCompilerOptions() throws Exception {
    assertThat(Files.readString(Checkout.resolve("distribution/archive/binnacle")))
        .contains(String.join(" ", ServerJvm.COMPILER_OPTIONS));
  }

  @Test
  void aCacheIsUsedOnceItExists() throws Exception {
    ServerJvm jvm = jvm(List.of(), Map.of());
    File cache = folder.resolve("binnacle.aot").toFile();
    assertThat(jvm.options(Optional.of(cache), HEAP, "dev")).isEqualTo(DURABLE_OPTIONS);
    Files.writeString(cache.toPath(), "classes");
    assertThat(jvm.options(Optional.of(cache), HEAP, "dev"))
        .contains("-XX:AOTCache=" + cache, "-XX:-AOTAdapterCaching");
  }

  @ParameterizedTest
  @CsvSource({
    "-XX:+UseCompactObjectHeaders,dev,true",
    "-XX:-UseCompactObjectHeaders,dev,false",
    "-XX:+UseCompactObjectHeaders,--ephemeral,false",
    "-XX:-UseCompactObjectHeaders,--ephemeral,true"
  })
  void aCacheFitsOnlyTheObjectHeadersOfItsTraining(String option, String argument, boolean fits)
      throws Exception {
    File jar = Files.writeString(folder.resolve("binnacle.jar"), "classes").toFile();
    Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25\"\n");
    ServerJvm jvm = jvm(List.of(option), Map.of("XDG_CACHE_HOME", folder.toString()));
    assertThat(jvm.cache(jar, folder.toFile(), 1, argument).isPresent()).isEqualTo(fits);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseZGC", "--add-opens=java.base/java.lang=ALL-UNNAMED"})
  void optionsThatNoCacheFitsGetNone(String option) throws Exception {
    File jar = Files.writeString(folder.resolve("binnacle.jar"), "classes").toFile();
    Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25\"\n");
    Map<String, String> environment = Map.of("XDG_CACHE_HOME", folder.toString());
    assertThat(jvm(List.of(option), environment).cache(jar, folder.toFile(), 1)).isEmpty();
    assertThat(jvm(List.of(SERIAL), environment).cache(jar, folder.toFile(), 1)).isPresent();
  }
}
