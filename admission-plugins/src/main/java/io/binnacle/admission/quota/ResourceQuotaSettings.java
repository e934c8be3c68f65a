package io.binnacle.admission.quota;

import io.binnacle.kinds.quota.QuotaScope;
import io.binnacle.spi.Default;
import java.util.List;

/// The configuration of ResourceQuota: kube-apiserver's `ResourceQuotaConfiguration`.
///
/// @param limitedResources what a namespace can use only if one of its quotas covers it
public record ResourceQuotaSettings(List<LimitedResource> limitedResources) {

  /// Usage that needs a quota.
  ///
  /// @param apiGroup the group of the objects; empty for the core group
  /// @param resource the resource of the objects, such as `pods`
  /// @param matchContains parts of the names of the quota resources, such as `requests.storage`
  /// @param matchScopes an object in one of these scopes needs a quota with that scope
  record LimitedResource(
      @Default("") String apiGroup,
      String resource,
      List<String> matchContains,
      List<Scope> matchScopes) {
    LimitedResource {
      if (resource.isEmpty()) {
        throw new IllegalArgumentException("resource: must not be empty");
      }
    }
  }

  /// An expression of a quota's `scopeSelector`.
  ///
  /// @param scopeName such as `PriorityClass`
  /// @param operator `Exists`, `DoesNotExist`, `In` or `NotIn`
  /// @param values the operands of `In` and `NotIn`
  record Scope(String scopeName, @Default("Exists") String operator, List<String> values) {
    Scope {
      if (!List.of("Exists", "DoesNotExist", "In", "NotIn").contains(operator)) {
        throw new IllegalArgumentException("operator: must be Exists, DoesNotExist, In or NotIn");
      }
    }

    QuotaScope toQuotaScope() {
      return new QuotaScope(scopeName, operator, values);
    }
  }
}
