package io.binnacle.memory;

import static io.binnacle.memory.ConnectionMemory.CONNECTION_BYTES;
import static io.binnacle.memory.ConnectionMemory.HEADER_ALLOWANCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ConnectionBudgetTest {
  private static final int SLOTS = 20;
  private static final long CAPACITY = (long) SLOTS * CONNECTION_BYTES;

  private final AtomicLong now = new AtomicLong();
  private final ConnectionBudget budget =
      new ConnectionBudget(CAPACITY, now::incrementAndGet, Runnable::run);
  private final List<String> closed = new ArrayList<>();

  private ConnectionMemory open(String name) {
    return open(name, "192.0.2.1");
  }

  private ConnectionMemory open(String name, String address) {
    return budget.open(
        new InetSocketAddress(InetAddress.ofLiteral(address), 1), () -> closed.add(name));
  }

  private void flood(int connections) {
    for (int i = 0; i < connections; i++) {
      open("flood");
    }
  }

  @Test
  void aNewConnectionReplacesTheOldest() {
    ConnectionMemory oldest = open("oldest");
    flood(SLOTS);
    oldest.add(1000);

    assertThat(closed).containsExactly("oldest");
    assertThat(budget.reserved()).isEqualTo(CAPACITY);
    assertThat(budget.evictions()).isOne();
  }

  @Test
  void smallConnectionsThatWaitMakeRoomForALargeToken() {
    flood(SLOTS);
    now.addAndGet(1000);
    open("large").growParser(CAPACITY / 2);

    assertThat(closed).containsOnly("flood");
  }

  @Test
  void overdueConnectionsGoFirst() {
    flood(SLOTS);
    now.addAndGet(TimeUnit.SECONDS.toNanos(6));
    ConnectionMemory large = open("large");
    now.addAndGet(TimeUnit.SECONDS.toNanos(6));
    large.growParser(CAPACITY / 2);

    assertThat(closed).containsOnly("flood");
  }

  @Test
  void aFloodFromOneAddressSparesASlowClientAtAnother() {
    open("slow", "192.0.2.2");
    flood(10 * SLOTS);

    assertThat(closed).containsOnly("flood");
  }

  @Test
  void anAuthenticatedConnectionHoldsOnlyLargeHeaders() {
    try (ConnectionMemory user = open("user")) {
      user.growParser(HEADER_ALLOWANCE);
      user.markAuthenticated();
      user.addUntilAuthenticated(CAPACITY);
      assertThat(budget.reserved()).isZero();

      user.growParser(HEADER_ALLOWANCE + 100);
      user.growParser(0);
      user.add(30);
      user.release(10);
      assertThat(budget.reserved()).isEqualTo(120);
    }
    assertThat(budget.reserved()).isZero();
    assertThat(closed).isEmpty();
  }

  @Test
  void authenticatedConnectionsKeepHalfAndThenLoseTheLargest() {
    ConnectionMemory small = open("small");
    ConnectionMemory large = open("large");
    small.markAuthenticated();
    large.markAuthenticated();
    small.add(CAPACITY / 4);
    large.add(CAPACITY / 4);
    flood(10 * SLOTS);
    assertThat(closed).containsOnly("flood");

    closed.clear();
    large.add(1);
    assertThat(closed).containsExactly("large");
  }
}
