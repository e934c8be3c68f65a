package io.binnacle.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.launcher.ServerJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AotCacheBuilderTest {
  @Test
  void recordsMethodsOfShortLivedServersOnlyWithASpareCpuCore() {
    assertThat(AotCacheBuilder.recordsMethods(AotTraining.EPHEMERAL, 2)).isFalse();
    assertThat(AotCacheBuilder.recordsMethods(AotTraining.EPHEMERAL, 4)).isTrue();
    assertThat(AotCacheBuilder.recordsMethods(AotTraining.DURABLE, 2)).isTrue();
  }

  @Test
  void aCacheHasTheObjectHeadersOfTheServersThatWillUseIt() {
    assertThat(headers(List.of())).isEqualTo(ServerJvm.COMPACT_HEADERS);
    assertThat(headers(AotCacheCommand.headerOption(List.of("-Xmx1g"))))
        .isEqualTo(ServerJvm.PLAIN_HEADERS);
    assertThat(headers(AotCacheCommand.headerOption(List.of(ServerJvm.COMPACT_HEADERS))))
        .isEqualTo(ServerJvm.COMPACT_HEADERS);
  }

  /// Returns the option that takes effect in the training of a durable server.
  private static String headers(List<String> overrides) {
    AotCacheBuilder builder =
        new AotCacheBuilder(Path.of("cache"), AotTraining.DURABLE, 1L << 30, overrides);
    return builder.options(Map.of()).stream()
        .filter(option -> option.endsWith("ObjectHeaders"))
        .toList()
        .getLast();
  }
}
