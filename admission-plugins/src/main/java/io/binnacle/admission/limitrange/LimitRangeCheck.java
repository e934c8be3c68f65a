package io.binnacle.admission.limitrange;

import io.binnacle.apimachinery.hash.HashTables;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks requests and limits against one item of a LimitRange. The messages are upstream's, which
/// have two spaces before "No request" and "No limit".
final class LimitRangeCheck {
  private final LimitRangeItem item;
  private final Predicate<String> isExempt;
  private final List<String> errors;

  /// @param noun `request` or `limit`
  private record Amounts(String noun, ResourceList values) {}

  private LimitRangeCheck(LimitRangeItem item, Predicate<String> isExempt, List<String> errors) {
    this.item = item;
    this.isExempt = isExempt;
    this.errors = errors;
  }

  /// Returns the pod's violations of a LimitRange's items of type Container and Pod.
  ///
  /// @param accepted the stored pod, whose amounts are not checked again
  static List<String> podErrors(LimitRange range, Pod pod, Optional<Pod> accepted) {
    Map<String, Container> stored =
        HashTables.firstBy(
            accepted.map(LimitRangeCheck::containers).orElse(List.of()), Container::name);
    List<String> errors = new ArrayList<>();
    for (LimitRangeItem item : range.spec().limits()) {
      if (item.type().equals("Container")) {
        for (Container each : containers(pod)) {
          Usage.of(each)
              .check(item, Optional.ofNullable(stored.get(each.name())).map(Usage::of), errors);
        }
      } else if (item.type().equals("Pod")) {
        Usage.of(pod).check(item, accepted.map(Usage::of), errors);
      }
    }
    return errors;
  }

  private static List<Container> containers(Pod pod) {
    return Stream.concat(pod.spec().containers().stream(), pod.spec().initContainers().stream())
        .toList();
  }

  private record Usage(ResourceList requests, ResourceList limits) {
    static Usage of(Container container) {
      return new Usage(
          ResourceList.of(container.resources().requests()),
          ResourceList.of(container.resources().limits()));
    }

    static Usage of(Pod pod) {
      PodResources resources = PodResources.of(pod.json());
      return new Usage(resources.requests(), resources.limits());
    }

    void check(LimitRangeItem item, Optional<Usage> accepted, List<String> errors) {
      Predicate<String> isUnchanged =
          name ->
              accepted
                  .filter(
                      old ->
                          isSame(name, requests, old.requests) && isSame(name, limits, old.limits))
                  .isPresent();
      new LimitRangeCheck(item, isUnchanged, errors).check(requests, limits);
    }
  }

  private static boolean isSame(String name, ResourceList now, ResourceList before) {
    return now.has(name) == before.has(name)
        && now.quantity(name).compareTo(before.quantity(name)) == 0;
  }

  /// Returns the violations of a PersistentVolumeClaim, which only has requests.
  ///
  /// @param accepted the stored claim, whose requests are not checked again
  static List<String> claimErrors(
      LimitRange range, PersistentVolumeClaim claim, Optional<PersistentVolumeClaim> accepted) {
    ResourceList requests = ResourceList.of(claim.spec().resources().requests());
    ResourceList stored =
        accepted
            .map(old -> ResourceList.of(old.spec().resources().requests()))
            .orElse(ResourceList.none());
    List<String> errors = new ArrayList<>();
    for (LimitRangeItem item : range.spec().limits()) {
      if (item.type().equals("PersistentVolumeClaim")) {
        new LimitRangeCheck(
                item, name -> stored.has(name) && isSame(name, requests, stored), errors)
            .checkBounds(List.of(new Amounts("request", requests)));
      }
    }
    return errors;
  }

  private SortedMap<String, Quantity> applying(Map<String, Quantity> bounds) {
    SortedMap<String, Quantity> sorted = new TreeMap<>(bounds);
    sorted.keySet().removeIf(isExempt);
    return sorted;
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
    for (Map.Entry<String, Quantity> entry : applying(bounds).entrySet()) {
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
    applying(item.maxLimitRequestRatio())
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
