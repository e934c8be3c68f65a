package io.binnacle.examples.backups;

import static io.binnacle.examples.backups.BackupPlugin.BACKUPS;
import static io.binnacle.examples.backups.BackupPlugin.COMPLETE;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.api.ApiRequest;
import io.binnacle.spi.api.ComputedResource;
import io.binnacle.spi.controller.Conditions;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// `backupreports`, with an object for each ConfigMap that has Backups. Thread-safe.
final class BackupReports implements ComputedResource.Lister {
  private final ObjectReader objects;

  BackupReports(ObjectReader objects) {
    this.objects = objects;
  }

  @Override
  public String definition() {
    return """
    group: example.com
    scope: Namespaced
    names: {kind: BackupReport, plural: backupreports}
    versions:
    - name: v1
      additionalPrinterColumns: [{name: Backups, type: integer, jsonPath: .backups}]
      schema:
        openAPIV3Schema:
          type: object
          description: Counts the Backups of the ConfigMap with the same name.
          properties:
            backups: {type: integer, description: The number of complete Backups.}
    """;
  }

  @Override
  public List<ObjectValue> list(ApiRequest request) throws SpiException {
    Map<ObjectKey, Integer> counts = new HashMap<>();
    for (ObjectValue backup : objects.list(BACKUPS, request.namespace())) {
      ObjectKey source =
          new ObjectKey(
              backup.text("metadata", "namespace").orElseThrow(),
              backup.text("spec", "source", "name").orElseThrow());
      counts.merge(source, Conditions.isTrue(backup, COMPLETE) ? 1 : 0, Integer::sum);
    }
    return counts.entrySet().stream().map(each -> report(each.getKey(), each.getValue())).toList();
  }

  private static ObjectValue report(ObjectKey source, int backups) {
    return ObjectValue.of("backups", Value.of(backups))
        .withAt(Value.of(source.namespace()), "metadata", "namespace")
        .withAt(Value.of(source.name()), "metadata", "name");
  }
}
