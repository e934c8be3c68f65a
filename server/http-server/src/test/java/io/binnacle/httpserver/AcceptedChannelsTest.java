package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptedChannelsTest {
  private final List<String> events = new ArrayList<>();

  @Test
  void theFirstAndTheLastConnectionAreReported() throws Exception {
    AcceptedChannels channels =
        new AcceptedChannels(() -> events.add("first"), () -> events.add("last"));
    try (SocketChannel one = SocketChannel.open();
        SocketChannel two = SocketChannel.open()) {
      channels.add(one);
      channels.add(two);
      channels.close(one);
      assertThat(events).containsExactly("first");
      channels.closeAll();
      assertThat(events).containsExactly("first", "last");
    }
  }
}
