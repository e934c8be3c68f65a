package io.binnacle.etcd.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.crypto.Passwords;
import io.binnacle.etcd.message.EtcdError;
import io.etcd.jetcd.api.User;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class AccessControlTest {
  private static AccessControl at(AuthState state, String time) {
    return new AccessControl(state, Clock.fixed(Instant.parse(time), ZoneOffset.UTC));
  }

  @Test
  void aTokenExpiresButNotForTheStreamThatItOpened() throws Exception {
    RandomGenerator random = new SecureRandom();
    ByteString password = ByteString.copyFromUtf8("secret");
    User root =
        User.newBuilder()
            .setName(ByteString.copyFromUtf8("root"))
            .setPassword(Passwords.hash(password, random))
            .build();
    AuthState state = AuthState.EMPTY.addUser(root).grantRole("root", "root").enable(random);
    String token = at(state, "2030-01-01T10:00:00Z").authenticate("root", password);
    AccessControl later = at(state, "2030-01-01T12:00:00Z");

    assertThat(later.permissions(token, Duration.ofMinutes(61), "").isAdmin()).isTrue();
    assertThatThrownBy(() -> later.permissions(token, Duration.ofMinutes(59), ""))
        .hasMessage(EtcdError.INVALID_AUTH_TOKEN.text());
  }
}
