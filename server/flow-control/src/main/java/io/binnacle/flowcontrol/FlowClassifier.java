package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.FlowRule.Subject;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the FlowSchema of a request: the first that selects it. Rules are indexed by their
/// subjects, so that only those for the request's user are tried. Immutable and thread-safe.
final class FlowClassifier {
  private static final String ANY = "*";
  private static final String SERVICE_ACCOUNT = "system:serviceaccount:";

  private final FlowSchema fallback;

  /// The rules of all schemas, in the order in which they are tried.
  private final List<SchemaRule> rules = new ArrayList<>();

  // The positions in `rules` of the rules for some subjects.
  private final BitSet forEverybody = new BitSet();
  private final Map<String, BitSet> byUser = new HashMap<>();
  private final Map<String, BitSet> byGroup = new HashMap<>();

  /// The rules for all service accounts of a namespace, by how their users' names begin.
  private final Map<String, BitSet> byNamespace = new HashMap<>();

  private record SchemaRule(FlowSchema schema, FlowRule rule) {}

  /// @param schemas in the order in which they are tried
  /// @param fallback the schema for requests that none of them selects
  FlowClassifier(List<FlowSchema> schemas, FlowSchema fallback) {
    this.fallback = fallback;
    for (FlowSchema schema : schemas) {
      schema.rules().forEach(rule -> rules.add(new SchemaRule(schema, rule)));
    }
    for (int i = 0; i < rules.size(); i++) {
      for (Subject subject : rules.get(i).rule().subjects()) {
        rulesFor(subject).set(i);
      }
    }
  }

  private BitSet rulesFor(Subject subject) {
    return switch (subject) {
      case Subject.User(String name) when name.equals(ANY) -> forEverybody;
      case Subject.Group(String name) when name.equals(ANY) -> forEverybody;
      case Subject.User(String name) -> rulesOf(byUser, name);
      case Subject.Group(String name) -> rulesOf(byGroup, name);
      case Subject.ServiceAccount(String namespace, String name) ->
          name.equals(ANY)
              ? rulesOf(byNamespace, SERVICE_ACCOUNT + namespace + ":")
              : rulesOf(byUser, SERVICE_ACCOUNT + namespace + ":" + name);
    };
  }

  private BitSet rulesOf(Map<String, BitSet> index, String key) {
    return index.computeIfAbsent(key, _ -> new BitSet());
  }

  FlowSchema classify(AccessRequest request) {
    BitSet candidates = candidates(request.user());
    for (int i = candidates.nextSetBit(0); i >= 0; i = candidates.nextSetBit(i + 1)) {
      SchemaRule candidate = rules.get(i);
      if (candidate.rule().selects(request)) {
        return candidate.schema();
      }
    }
    return fallback;
  }

  private BitSet candidates(UserInfo user) {
    BitSet candidates = new BitSet(rules.size());
    candidates.or(forEverybody);
    add(byUser, user.name(), candidates);
    for (String group : user.groups()) {
      add(byGroup, group, candidates);
    }
    if (user.name().startsWith(SERVICE_ACCOUNT)) {
      String account = user.name();
      int namespaceEnd = account.indexOf(':', SERVICE_ACCOUNT.length());
      add(byNamespace, account.substring(0, namespaceEnd + 1), candidates);
    }
    return candidates;
  }

  private static void add(Map<String, BitSet> index, String key, BitSet candidates) {
    BitSet found = index.get(key);
    if (found != null) {
      candidates.or(found);
    }
  }
}
