package io.binnacle.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LauncherTest {
  @Test
  void argumentsThatLostTheirLettersAreNoticed() {
    assertThat(Launcher.haveUndecodableCharacters("--data-dir", "d\uFFFDt")).isTrue();
    assertThat(Launcher.haveUndecodableCharacters("--data-dir", "d\u00FCt")).isFalse();
  }
}
