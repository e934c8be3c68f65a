package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptedChannelsTest {
  private final List<String> events = new ArrayList<>();

  private final class Recorder implements ConnectionListener {
    @Override
    public void firstConnectionOpened() {
      events.add("first");
    }

    @Override
    public void lastConnectionClosed() {
      events.add("last");
    }
  }

  @Test
  void aListenerLearnsOfTheFirstAndTheLastConnection() throws Exception {
    AcceptedChannels channels = new AcceptedChannels(List.of(new Recorder()));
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
