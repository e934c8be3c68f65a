package io.binnacle.admission.limitrange;

import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Checks requests and limits against one item of a LimitRange. The messages are upstream's, which
/// have two spaces before "No request" and "No limit".
final class LimitRangeItem {
  private static final String POD = "Pod";
  private static final String CONTAINER = "Container";
  private static final String CLAIM = "PersistentVolumeClaim";

  private final String type;
  private final ObjectValue item;
  private final List<String> errors = new ArrayList<>();

  private LimitRangeItem(String type, ObjectValue item) {
    this.type = type;
    this.item = item;
  }

  /// Returns the pod's violations of a LimitRange's items of type Container and Pod.
  static List<String> podErrors(ObjectValue range, ObjectValue pod) {
    PodResources podResources = PodResources.of(pod);
    List<String> errors = new ArrayList<>();
    for (LimitRangeItem item : itemsOf(range)) {
      if (item.type.equals(CONTAINER)) {
        for (String list : List.of("containers", "initContainers")) {
          for (ObjectValue container : pod.objects("spec", list)) {
            item.check(
                ResourceList.at(container, "resources", "requests"),
                ResourceList.at(container, "resources", "limits"));
          }
        }
      } else if (item.type.equals(POD)) {
        item.check(podResources.requests(), podResources.limits());
      }
      errors.addAll(item.errors);
    }
    return errors;
  }

  /// Returns the violations of a PersistentVolumeClaim, which only has requests.
  static List<String> claimErrors(ObjectValue range, ObjectValue claim) {
    ResourceList requests = ResourceList.at(claim, "spec", "resources", "requests");
    List<String> errors = new ArrayList<>();
    for (LimitRangeItem item : itemsOf(range)) {
      if (item.type.equals(CLAIM)) {
        item.checkMinimum(requests, ResourceList.none());
        item.checkRequestMaximum(requests);
      }
      errors.addAll(item.errors);
    }
    return errors;
  }

  private static List<LimitRangeItem> itemsOf(ObjectValue range) {
    List<LimitRangeItem> items = new ArrayList<>();
    for (ObjectValue item : range.objects("spec", "limits")) {
      items.add(new LimitRangeItem(item.text("type").orElse(""), item));
    }
    return items;
  }

  private void check(ResourceList requests, ResourceList limits) {
    checkMinimum(requests, limits);
    checkMaximum(requests, limits);
    checkRatio(requests, limits);
  }

  private void checkMinimum(ResourceList requests, ResourceList limits) {
    ResourceList.at(item, "min")
        .byName()
        .forEach(
            (name, min) -> {
              String error = "minimum " + name + " usage per " + type + " is " + min;
              if (!requests.has(name)) {
                errors.add(error + ".  No request is specified");
              } else if (requests.quantity(name).compareTo(min) < 0) {
                errors.add(error + ", but request is " + requests.quantity(name));
              } else if (limits.has(name) && limits.quantity(name).compareTo(min) < 0) {
                errors.add(error + ", but limit is " + limits.quantity(name));
              }
            });
  }

  private void checkMaximum(ResourceList requests, ResourceList limits) {
    ResourceList.at(item, "max")
        .byName()
        .forEach(
            (name, max) -> {
              String error = "maximum " + name + " usage per " + type + " is " + max;
              if (!limits.has(name)) {
                errors.add(error + ".  No limit is specified");
              } else if (limits.quantity(name).compareTo(max) > 0) {
                errors.add(error + ", but limit is " + limits.quantity(name));
              } else if (requests.has(name) && requests.quantity(name).compareTo(max) > 0) {
                errors.add(error + ", but request is " + requests.quantity(name));
              }
            });
  }

  private void checkRequestMaximum(ResourceList requests) {
    ResourceList.at(item, "max")
        .byName()
        .forEach(
            (name, max) -> {
              String error = "maximum " + name + " usage per " + type + " is " + max;
              if (!requests.has(name)) {
                errors.add(error + ".  No request is specified");
              } else if (requests.quantity(name).compareTo(max) > 0) {
                errors.add(error + ", but request is " + requests.quantity(name));
              }
            });
  }

  private void checkRatio(ResourceList requests, ResourceList limits) {
    ResourceList.at(item, "maxLimitRequestRatio")
        .byName()
        .forEach(
            (name, max) -> {
              String error = name + " max limit to request ratio per " + type + " is " + max;
              Quantity request = requests.quantity(name);
              Quantity limit = limits.quantity(name);
              if (request.isZero()) {
                errors.add(error + ", but no request is specified or request is 0");
              } else if (limit.isZero()) {
                errors.add(error + ", but no limit is specified or limit is 0");
              } else {
                double ratio = thousandths(limit) / thousandths(request);
                if (ratio > max.amount().doubleValue()) {
                  errors.add(
                      error + ", but provided ratio is " + String.format(Locale.ROOT, "%f", ratio));
                }
              }
            });
  }

  /// Returns the quantity in thousandths, rounded up, as upstream's `MilliValue` does.
  private static double thousandths(Quantity quantity) {
    return quantity
        .amount()
        .multiply(BigDecimal.valueOf(1000))
        .setScale(0, RoundingMode.UP)
        .doubleValue();
  }
}
