package io.binnacle.apis.networking;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.PortRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Validates NetworkPolicies, as `ValidateNetworkPolicy` of Kubernetes does.
final class NetworkPolicyRules implements KindRules {
  private static final List<String> TYPES = List.of("Ingress", "Egress");

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"), Set.of(), /* allowAnyLabelValue= */ false);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old).field("spec");
    boolean allowAnyLabelValue = !SelectorRules.isValid(before.field("podSelector"));
    if (!object.has(VersionChange.SINGLE_NETWORK_POLICY_VALIDATION)) {
      checkSpec(object.field("spec"), cidrs(before), allowAnyLabelValue);
    }
    checkSpec(object.field("spec"), cidrs(before), allowAnyLabelValue);
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    ipBlocks(object.field("spec")).forEach(block -> block.field("cidr").requireNonEmpty());
  }

  private static Set<String> cidrs(ValidatedField spec) {
    Set<String> cidrs = new HashSet<>();
    for (ValidatedField block : ipBlocks(spec)) {
      cidrs.add(block.field("cidr").text());
      cidrs.addAll(block.field("except").texts());
    }
    return cidrs;
  }

  static List<ValidatedField> ipBlocks(ValidatedField spec) {
    return Stream.concat(
            spec.field("ingress").items().stream().map(rule -> rule.field("from")),
            spec.field("egress").items().stream().map(rule -> rule.field("to")))
        .flatMap(peers -> peers.items().stream())
        .map(peer -> peer.field("ipBlock"))
        .filter(ValidatedField::isPresent)
        .toList();
  }

  private static void checkSpec(
      ValidatedField spec, Set<String> storedCidrs, boolean allowAnyLabelValue) {
    SelectorRules.check(spec.field("podSelector"), allowAnyLabelValue);
    for (ValidatedField rule : spec.field("ingress").items()) {
      rule.field("ports").items().forEach(NetworkPolicyRules::checkPort);
      rule.field("from").items().forEach(peer -> checkPeer(peer, storedCidrs, allowAnyLabelValue));
    }
    for (ValidatedField rule : spec.field("egress").items()) {
      rule.field("ports").items().forEach(NetworkPolicyRules::checkPort);
      rule.field("to").items().forEach(peer -> checkPeer(peer, storedCidrs, allowAnyLabelValue));
    }
    ValidatedField types = spec.field("policyTypes");
    if (types.size() > TYPES.size()) {
      types.reportInvalid("may not specify more than two policyTypes");
    } else {
      types.items().forEach(type -> type.requireOneOf(TYPES));
    }
  }

  private static void checkPort(ValidatedField policyPort) {
    policyPort.field("protocol").checkEnumIfPresent(List.of("TCP", "UDP", "SCTP"));
    ValidatedField port = policyPort.field("port");
    ValidatedField end = policyPort.field("endPort");
    if (!port.isPresent()) {
      if (end.isPresent()) {
        end.reportInvalid("may not be specified when `port` is not specified");
      }
    } else if (PortRules.isName(port)) {
      if (end.isPresent()) {
        end.reportInvalid("may not be specified when `port` is non-numeric");
      }
      port.check(Formats::portName);
    } else {
      PortRules.checkNumber(port);
      if (end.isPresent()) {
        if (end.integer().orElse(0) < port.integer().orElse(0)) {
          ValidatedField shown = end.has(VersionChange.END_PORT_IN_ERROR) ? end : port;
          end.reportInvalid("must be greater than or equal to `port`", shown.goText());
        }
        PortRules.checkNumber(end);
      }
    }
  }

  private static void checkPeer(
      ValidatedField peer, Set<String> storedCidrs, boolean allowAnyLabelValue) {
    int kinds = 0;
    for (String member : List.of("podSelector", "namespaceSelector")) {
      ValidatedField selector = peer.field(member);
      if (selector.isPresent()) {
        kinds++;
        SelectorRules.check(selector, allowAnyLabelValue);
      }
    }
    ValidatedField block = peer.field("ipBlock");
    if (block.isPresent()) {
      kinds++;
      checkIpBlock(block, storedCidrs);
    }
    if (kinds == 0) {
      peer.reportRequired("must specify a peer");
    } else if (kinds > 1 && block.isPresent()) {
      peer.reportForbidden("may not specify both ipBlock and another peer");
    }
  }

  private static void checkIpBlock(ValidatedField block, Set<String> storedCidrs) {
    ValidatedField network = block.field("cidr");
    if (!network.requireNonEmpty()) {
      return;
    }
    AddressRules.checkLegacyCidr(network, network.text(), storedCidrs);
    Optional<Cidr> cidr = Cidr.parse(network.text());
    if (cidr.isEmpty()) {
      return;
    }
    for (ValidatedField except : block.field("except").items()) {
      AddressRules.checkLegacyCidr(except, except.text(), storedCidrs);
      Optional<Cidr> inner = Cidr.parse(except.text());
      if (inner.isPresent() && !cidr.get().strictlyContains(inner.get())) {
        except.reportInvalidString("must be a strict subset of `cidr`");
      }
    }
  }
}
