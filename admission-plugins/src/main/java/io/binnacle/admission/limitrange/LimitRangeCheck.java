package io.binnacle.admission.limitrange;

import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.LimitRange;
import io.binnacle.views.core.v1.LimitRangeItem;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// Checks requests and limits against one item of a LimitRange. The messages are upstream's, which
/// have two spaces before "No request" and "No limit".
final class LimitRangeCheck {
  private final LimitRangeItem item;
  private final List<String> errors;

  /// @param noun `request` or `limit`
  private record Amounts(String noun, ResourceList values) {}

  private LimitRangeCheck(LimitRangeItem item, List<String> errors) {
    this.item = item;
    this.errors = errors;
  }

  /// Returns the pod's violations of a LimitRange's items of type Container and Pod.
  static List<String> podErrors(LimitRange range, Pod pod) {
    PodResources podResources = PodResources.of(pod.json());
    List<String> errors = new ArrayList<>();
    for (LimitRangeItem item : range.spec().limits()) {
      LimitRangeCheck check = new LimitRangeCheck(item, errors);
      if (item.type().equals("Container")) {
        Stream.concat(pod.spec().containers().stream(), pod.spec().initContainers().stream())
            .map(Container::resources)
            .forEach(
                each ->
                    check.check(ResourceList.of(each.requests()), ResourceList.of(each.limits())));
      } else if (item.type().equals("Pod")) {
        check.check(podResources.requests(), podResources.limits());
      }
    }
    return errors;
  }

  /// Returns the violations of a PersistentVolumeClaim, which only has requests.
  static List<String> claimErrors(LimitRange range, PersistentVolumeClaim claim) {
    ResourceList requests = ResourceList.of(claim.spec().resources().requests());
    List<String> errors = new ArrayList<>();
    for (LimitRangeItem item : range.spec().limits()) {
      if (item.type().equals("PersistentVolumeClaim")) {
        new LimitRangeCheck(item, errors).checkBounds(List.of(new Amounts("request", requests)));
      }
    }
    return errors;
  }

  private void check(ResourceList requests, ResourceList limits) {
    checkBounds(List.of(new Amounts("request", requests), new Amounts("limit", limits)));
    checkRatio(requests, limits);
  }

  /// All amounts must be within the bounds, and the one that is nearest to a bound must be set.
  ///
  /// @param ascending the amounts, from the one that is meant to be the lowest
  private void checkBounds(List<Amounts> ascending) {
    checkBound("minimum", item.min(), ascending, order -> order < 0);
    checkBound("maximum", item.max(), ascending.reversed(), order -> order > 0);
  }

  /// @param isBeyond tests the result of comparing an amount with its bound
  private void checkBound(
      String noun,
      Map<String, Quantity> bounds,
      List<Amounts> nearestFirst,
      IntPredicate isBeyond) {
    Amounts nearest = nearestFirst.getFirst();
    for (Map.Entry<String, Quantity> entry : new TreeMap<>(bounds).entrySet()) {
      String name = entry.getKey();
      Quantity bound = entry.getValue();
      Optional<String> violation =
          nearest.values().has(name)
              ? nearestFirst.stream()
                  .filter(each -> each.values().has(name))
                  .filter(each -> isBeyond.test(each.values().quantity(name).compareTo(bound)))
                  .findFirst()
                  .map(each -> ", but " + each.noun() + " is " + each.values().quantity(name))
              : Optional.of(".  No " + nearest.noun() + " is specified");
      violation.ifPresent(
          text ->
              errors.add(noun + " " + name + " usage per " + item.type() + " is " + bound + text));
    }
  }

  private void checkRatio(ResourceList requests, ResourceList limits) {
    new TreeMap<>(item.maxLimitRequestRatio())
        .forEach(
            (name, max) -> {
              String error = name + " max limit to request ratio per " + item.type() + " is " + max;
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
