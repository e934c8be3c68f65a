package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Prefers nodes that already have the images of a pod.
public record ImageLocality(KubernetesVersion version) implements SchedulingPlugin {
  private static final long MEBIBYTE = 1024 * 1024;

  /// If the images are smaller in sum, the score is 0.
  private static final long SMALL = 23 * MEBIBYTE;

  /// An image that is larger counts as one of this size.
  private static final long LARGE = 1000 * MEBIBYTE;

  @Override
  public String name() {
    return "ImageLocality";
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    List<String> images = new ArrayList<>();
    PodSpec spec = pod.object().spec();
    spec.initContainers().forEach(container -> images.add(withTag(container.image())));
    spec.containers().forEach(container -> images.add(withTag(container.image())));
    int containers = images.size();
    for (Volume volume : spec.volumes()) {
      if (VersionChange.IMAGE_VOLUMES_SCORED.isIn(version)
          && !volume.image().reference().isEmpty()) {
        images.add(withTag(volume.image().reference()));
      }
    }
    int counted = VersionChange.IMAGE_VOLUMES_COUNTED.isIn(version) ? images.size() : containers;
    List<Image> present = new ArrayList<>();
    for (String image : images) {
      int nodesWithImage = cluster.nodesWithImage(image);
      if (nodesWithImage > 0) {
        present.add(new Image(image, nodesWithImage));
      }
    }
    return present.isEmpty()
        ? Optional.empty()
        : Optional.of(new PresentImages(present, counted, cluster.size()));
  }

  private static String withTag(String image) {
    return image.lastIndexOf(':') <= image.lastIndexOf('/') ? image + ":latest" : image;
  }

  /// @param nodes how many nodes have it
  private record Image(String name, int nodes) {}

  /// The more nodes have an image, the more it counts. Otherwise the first node with an image would
  /// get all pods that use it.
  ///
  /// @param counted how many large images give the highest score
  private record PresentImages(List<Image> images, int counted, int allNodes)
      implements NodeScorer.Local {
    @Override
    public long score(NodeInfo node) {
      long sum = 0;
      for (Image image : images) {
        long size = node.node().images().getOrDefault(image.name(), 0L);
        sum += (long) ((double) size * image.nodes() / allNodes);
      }
      long max = LARGE * counted;
      return MAX_SCORE * (Math.clamp(sum, SMALL, max) - SMALL) / (max - SMALL);
    }
  }
}
