package io.binnacle.authz.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kinds.rbac.PolicyRule;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultRolesTest {
  @Test
  void everyDefaultRoleAndBindingIsRead() {
    List<ObjectValue> objects = DefaultRoles.objects();
    assertThat(objects).hasSizeGreaterThan(100);
    assertThat(objects)
        .allSatisfy(object -> assertThat(object.text("metadata", "name").orElse("")).isNotEmpty());
    ObjectValue admin =
        objects.stream()
            .filter(o -> o.text("metadata", "name").orElse("").equals("cluster-admin"))
            .findFirst()
            .orElseThrow();
    assertThat(PolicyRule.of(admin)).isNotEmpty();
  }

  @Test
  void reconcilingAddsWhatIsMissingAndKeepsWhatWasAdded() {
    ObjectValue wanted =
        DefaultRoles.objects().stream()
            .filter(o -> o.text("metadata", "name").orElse("").equals("system:basic-user"))
            .findFirst()
            .orElseThrow();
    ObjectValue bare = wanted.without("rules");
    assertThat(DefaultRoles.reconcile(wanted, bare).items("rules"))
        .containsAll(wanted.items("rules"));
    assertThat(DefaultRoles.reconcile(wanted, wanted)).isSameAs(wanted);
    ObjectValue off =
        bare.withAt(
            Value.of("false"),
            "metadata",
            "annotations",
            "rbac.authorization.kubernetes.io/autoupdate");
    assertThat(DefaultRoles.reconcile(wanted, off)).isSameAs(off);
  }
}
