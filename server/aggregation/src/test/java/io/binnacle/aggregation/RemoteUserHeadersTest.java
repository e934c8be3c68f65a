package io.binnacle.aggregation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteUserHeadersTest {
  @Test
  void removesIdentityHeadersOfClient() {
    Headers sent =
        new Headers(
            Map.of(
                "X-Remote-User", List.of("admin"),
                "x-remote-group", List.of("system:masters"),
                "X-Remote-Extra-Scopes", List.of("all"),
                "Accept", List.of("a/b")));
    assertThat(RemoteUserHeaders.removeFrom(sent).byName())
        .containsOnly(Map.entry("accept", List.of("a/b")));
  }

  @Test
  void theWholeUserIsForwarded() {
    UserInfo user =
        new UserInfo(
            "bob", "u-1", List.of("a", "b"), Map.of("example.com/scopes", List.of("x", "y")));
    assertThat(RemoteUserHeaders.of(user))
        .containsExactly(
            new Header("X-Remote-User", "bob"),
            new Header("X-Remote-Uid", "u-1"),
            new Header("X-Remote-Group", "a"),
            new Header("X-Remote-Group", "b"),
            new Header("X-Remote-Extra-example.com%2Fscopes", "x"),
            new Header("X-Remote-Extra-example.com%2Fscopes", "y"));
  }

  @Test
  void aNameIsWrittenInUtf8() {
    String written = RemoteUserHeaders.of(UserInfo.of("josé")).getFirst().value();
    assertThat(new String(written.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
        .isEqualTo("josé");
  }
}
