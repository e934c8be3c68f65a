package io.binnacle.authz.rbac;

import static io.binnacle.authz.rbac.FakeObjects.binding;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import org.junit.jupiter.api.Test;

class BindingIndexTest {
  private final BindingIndex index = new BindingIndex();

  private void bind(String namespace, String role, String subject) {
    index.put(new ObjectKey(namespace, role), binding(namespace, role, "Role/" + role, subject));
  }

  /// Otherwise each request would be slower the more bindings others have.
  @Test
  void skipsBindingsOfOtherSubjects() {
    bind("team", "own", "User/alice");
    bind("team", "shared", "Group/devs");
    bind("team", "of-another-user", "User/bob");
    bind("team", "of-another-group", "Group/ops");
    bind("other", "of-another-namespace", "User/alice");
    assertThat(index.of(UserInfo.of("alice", "devs"), "team"))
        .extracting(RoleBinding::role)
        .containsExactly("own", "shared");
  }
}
