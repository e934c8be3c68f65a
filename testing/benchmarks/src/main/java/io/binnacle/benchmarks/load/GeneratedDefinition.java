package io.binnacle.benchmarks.load;

import java.util.List;
import java.util.SplittableRandom;

/// A generated CustomResourceDefinition of 20 to 200 KiB, built like those that operators install:
/// mostly descriptions, with nested objects, enums, patterns, maps, list maps and a few CEL rules.
/// The same number always gives the same definition.
final class GeneratedDefinition {
  private static final int MIN_KIB = 20;

  /// The number of different sizes: a prime, so that consecutive definitions differ much in size
  /// and all sizes are equally frequent.
  private static final int SIZES = 181;

  private static final int SIZE_STEP = 37;
  private static final int KINDS_PER_GROUP = 10;

  /// Every fifth definition has two versions.
  private static final int TWO_VERSIONS_EVERY = 5;

  /// Every eighth part of the schema has a CEL rule.
  private static final int RULE_EVERY = 8;

  private static final List<String> WORDS =
      List.of(
          "the",
          "a",
          "number",
          "of",
          "replicas",
          "that",
          "this",
          "component",
          "runs",
          "when",
          "its",
          "node",
          "is",
          "not",
          "ready",
          "and",
          "defaults",
          "to",
          "name",
          "selects",
          "pods",
          "by",
          "label",
          "in",
          "same",
          "namespace",
          "must",
          "be",
          "set",
          "if",
          "controller",
          "restarts",
          "container",
          "after",
          "volume",
          "was",
          "mounted",
          "or",
          "ignored",
          "for",
          "certificates",
          "issued",
          "more",
          "information",
          "see",
          "documentation");

  private final int number;
  private final SplittableRandom random;

  private GeneratedDefinition(int number) {
    this.number = number;
    this.random = new SplittableRandom(number);
  }

  static String json(int number) {
    return new GeneratedDefinition(number).json();
  }

  /// Returns the path of the objects in the default namespace.
  static String path(int number) {
    return "/apis/%s/v1/namespaces/default/%s".formatted(group(number), plural(number));
  }

  private static String group(int number) {
    return "operator-%d.example.com".formatted(number / KINDS_PER_GROUP);
  }

  private static String plural(int number) {
    return "components%d".formatted(number);
  }

  private String json() {
    int bytes = (MIN_KIB + number * SIZE_STEP % SIZES) << 10;
    String versions =
        number % TWO_VERSIONS_EVERY == 0
            ? version("v1", true, bytes / 2) + "," + version("v1beta1", false, bytes / 2)
            : version("v1", true, bytes);
    return """
    {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",\
    "metadata":{"name":"%2$s.%1$s"},"spec":{"group":"%1$s","scope":"Namespaced",\
    "names":{"plural":"%2$s","singular":"component%3$d","kind":"Component%3$d",\
    "listKind":"Component%3$dList"},"versions":[%4$s]}}\
    """
        .formatted(group(number), plural(number), number, versions);
  }

  private String version(String name, boolean storage, int bytes) {
    StringBuilder parts = new StringBuilder();
    for (int i = 0; parts.length() < bytes; i++) {
      parts.append(i == 0 ? "" : ",").append(part(i));
    }
    return """
    {"name":"%s","served":true,"storage":%b,"subresources":{"status":{}},\
    "additionalPrinterColumns":[{"name":"Age","type":"date",\
    "jsonPath":".metadata.creationTimestamp"}],\
    "schema":{"openAPIV3Schema":{"type":"object","description":"%s","properties":{\
    "apiVersion":{"type":"string"},"kind":{"type":"string"},"metadata":{"type":"object"},\
    "spec":{"type":"object","properties":{%s}},\
    "status":{"type":"object","properties":{"phase":{"type":"string"}}}}}}}\
    """
        .formatted(name, storage, text(), parts);
  }

  private String part(int index) {
    String rules =
        index % RULE_EVERY == 0
            ? """
            ,"x-kubernetes-validations":[{"rule":"!has(self.minReplicas) || \
            !has(self.maxReplicas) || self.minReplicas <= self.maxReplicas",\
            "message":"minReplicas must not be greater than maxReplicas"}]\
            """
            : "";
    return """
    "part%d":{"type":"object","description":"%s","required":["mode"],"properties":{\
    "mode":{"type":"string","description":"%s","enum":["Disabled","Preferred","Required"]},\
    "image":{"type":"string","description":"%s","maxLength":253,\
    "pattern":"^[a-z0-9]([-a-z0-9./:]*[a-z0-9])?$"},\
    "minReplicas":{"type":"integer","format":"int32","minimum":0,"description":"%s"},\
    "maxReplicas":{"type":"integer","format":"int32","minimum":1,"default":1,\
    "description":"%s"},\
    "memory":{"anyOf":[{"type":"integer"},{"type":"string"}],"x-kubernetes-int-or-string":true,\
    "pattern":"^[0-9]+(Ki|Mi|Gi)?$","description":"%s"},\
    "labels":{"type":"object","additionalProperties":{"type":"string"},"description":"%s"},\
    "ports":{"type":"array","description":"%s","x-kubernetes-list-type":"map",\
    "x-kubernetes-list-map-keys":["name"],"items":{"type":"object","required":["name","port"],\
    "properties":{"name":{"type":"string","description":"%s"},\
    "port":{"type":"integer","format":"int32","minimum":1,"maximum":65535},\
    "protocol":{"type":"string","enum":["TCP","UDP","SCTP"],"default":"TCP"}}}},\
    "selector":{"type":"object","properties":{"matchExpressions":{"type":"array",\
    "description":"%s","items":{"type":"object","required":["key","operator"],"properties":{\
    "key":{"type":"string","description":"%s"},"operator":{"type":"string"},\
    "values":{"type":"array","items":{"type":"string"},"x-kubernetes-list-type":"atomic"}}}}}}}\
    %s}\
    """
        .formatted(
            index, text(), text(), text(), text(), text(), text(), text(), text(), text(), text(),
            text(), rules);
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int words = random.nextInt(5, 40); words > 0; words--) {
      text.append(WORDS.get(random.nextInt(WORDS.size()))).append(words == 1 ? "." : " ");
    }
    return text.toString();
  }
}
