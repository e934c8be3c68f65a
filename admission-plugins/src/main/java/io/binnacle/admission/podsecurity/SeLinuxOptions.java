package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Violation.named;

import io.binnacle.views.core.v1.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The control of SELinux: containers may choose between some types, but neither user nor role.
///
/// @param types the allowed types; the empty one means that none is chosen
record SeLinuxOptions(Set<String> types) implements Check {
  static final SeLinuxOptions ORIGINAL =
      new SeLinuxOptions(Set.of("", "container_t", "container_init_t", "container_kvm_t"));
  static final SeLinuxOptions WITH_CONTAINER_ENGINE =
      new SeLinuxOptions(
          Set.of("", "container_t", "container_init_t", "container_kvm_t", "container_engine_t"));

  @Override
  public Optional<Violation> apply(PodTemplate pod) {
    List<String> offenders =
        Offenders.of(
            pod, context -> !types.contains(type(context)) || hasUser(context) || hasRole(context));
    return Violation.unlessEmpty(
        offenders,
        "seLinuxOptions",
        () ->
            Offenders.joined(offenders)
                + " set forbidden securityContext.seLinuxOptions: "
                + String.join("; ", forbiddenOptions(pod)));
  }

  private List<String> forbiddenOptions(PodTemplate pod) {
    List<String> options = new ArrayList<>();
    Set<String> forbiddenTypes =
        BaselineControls.sorted(
            pod.securityContexts().map(SeLinuxOptions::type).filter(type -> !types.contains(type)));
    if (!forbiddenTypes.isEmpty()) {
      options.add(named("type", forbiddenTypes));
    }
    if (pod.securityContexts().anyMatch(SeLinuxOptions::hasUser)) {
      options.add("user may not be set");
    }
    if (pod.securityContexts().anyMatch(SeLinuxOptions::hasRole)) {
      options.add("role may not be set");
    }
    return options;
  }

  private static String type(SecurityContext context) {
    return context.seLinuxOptions().type();
  }

  private static boolean hasUser(SecurityContext context) {
    return !context.seLinuxOptions().user().isEmpty();
  }

  private static boolean hasRole(SecurityContext context) {
    return !context.seLinuxOptions().role().isEmpty();
  }
}
