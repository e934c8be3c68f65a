package io.binnacle.files;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileStampTest {
  private final FileStamp first = FileStamp.NONE.next("a", SECONDS.toNanos(100));

  @Test
  void aReadSoonAfterAChangeIsNotKept() {
    assertThat(first.isCurrent("a")).isFalse();
    assertThat(first.next("a", SECONDS.toNanos(102)).isCurrent("a")).isFalse();
  }

  @Test
  void aLaterReadIsKeptUntilTheAttributesChange() {
    FileStamp settled = first.next("a", SECONDS.toNanos(102)).next("a", SECONDS.toNanos(104));

    assertThat(settled.isCurrent("a")).isTrue();
    assertThat(settled.isCurrent("b")).isFalse();
    assertThat(settled.next("b", SECONDS.toNanos(200)).isCurrent("b")).isFalse();
  }
}
