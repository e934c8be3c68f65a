package io.binnacle.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class EventNamesTest {
  @Test
  void eventsAtTheSameInstantGetDifferentNames() {
    EventNames names = new EventNames();
    Instant time = Instant.ofEpochSecond(1);

    assertThat(names.next("web", time)).isEqualTo("web.3b9aca00");
    assertThat(names.next("web", time)).isEqualTo("web.3b9aca01");
    assertThat(names.next("web", time.plusSeconds(1))).isEqualTo("web.77359400");
  }
}
