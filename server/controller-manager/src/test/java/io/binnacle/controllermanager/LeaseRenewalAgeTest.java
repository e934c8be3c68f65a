package io.binnacle.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseRenewalAgeTest {

  private static final Duration EXPIRY = Duration.ofSeconds(15);

  private final LeaseRenewalAge age = new LeaseRenewalAge(Duration.ofSeconds(10));

  private boolean hasExpiredAt(long seconds) {
    long now = Duration.ofSeconds(seconds).toNanos();
    age.noteCheck(now);
    return age.reaches(EXPIRY, now);
  }

  @Test
  void aLeaseThatIsCheckedRegularlyExpiresOnTime() {
    for (int seconds = 0; seconds < 15; seconds++) {
      assertThat(hasExpiredAt(seconds)).isFalse();
    }
    assertThat(hasExpiredAt(15)).isTrue();
  }

  @Test
  void oneGapAfterEachRenewalLeavesTimeForTheNext() {
    assertThat(hasExpiredAt(1000)).isFalse();
    assertThat(hasExpiredAt(1004)).isFalse();
    age.reset(Duration.ofSeconds(1004).toNanos());

    assertThat(hasExpiredAt(2000)).isFalse();
    assertThat(hasExpiredAt(3000)).isTrue();
  }
}
