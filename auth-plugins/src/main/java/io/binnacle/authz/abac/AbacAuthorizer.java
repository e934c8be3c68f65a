package io.binnacle.authz.abac;

import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Allows requests by the policies in a file (ABAC). Thread-safe.
public final class AbacAuthorizer implements Authorizer, Lifecycle, Checkable {

  /// @param policyFile the policy file, with one policy per line; required
  public record Configuration(Optional<Path> policyFile) {}

  private final PolicyFile file;
  private final PluginContext context;
  private volatile Supplier<List<Policy>> policies = List::of;

  AbacAuthorizer(Path file, PluginContext context) {
    this.file = new PolicyFile(file, context);
    this.context = context;
  }

  public static AbacAuthorizer of(Configuration configuration, PluginContext context)
      throws SpiException {
    Path file =
        configuration
            .policyFile()
            .orElseThrow(
                () ->
                    SpiException.misconfigured(
                        "authorization-mode ABAC's authorization policy file not passed; set"
                            + " --authorization-policy-file"));
    return new AbacAuthorizer(file, context);
  }

  @Override
  public void check() throws SpiException {
    file.read();
  }

  @Override
  public void start() throws SpiException {
    policies = context.watchFiles(List.of(file.file()), file::read);
  }

  @Override
  public Decision authorize(AccessRequest request) {
    return policies.get().stream().anyMatch(policy -> policy.allows(request))
        ? new Decision.Allow("")
        : new Decision.NoOpinion("No policy matched.");
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    List<RuleSet.ResourceRule> resources = new ArrayList<>();
    List<RuleSet.PathRule> paths = new ArrayList<>();
    for (Policy policy : policies.get()) {
      if (policy.matchesUser(user) && policy.matchesNamespace(namespace)) {
        if (!policy.resource().isEmpty()) {
          resources.add(
              new RuleSet.ResourceRule(
                  policy.verbs(),
                  List.of(policy.apiGroup()),
                  List.of(policy.resource()),
                  List.of()));
        }
        if (!policy.path().isEmpty()) {
          paths.add(new RuleSet.PathRule(policy.verbs(), List.of(policy.path())));
        }
      }
    }
    return new RuleSet(resources, paths, /* complete= */ true, "");
  }
}
