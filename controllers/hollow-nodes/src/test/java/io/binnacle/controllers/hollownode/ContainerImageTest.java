package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerImageTest {

  @ParameterizedTest
  @CsvSource({
    "nginx, docker.io/library/nginx:latest",
    "nginx:1.27, docker.io/library/nginx:1.27",
    "team/app, docker.io/team/app:latest",
    "localhost/app:a, localhost/app:a",
    "host:5000/app, host:5000/app:latest",
    "quay.io/a/b:c@sha256:12, quay.io/a/b@sha256:12"
  })
  void imagesGetTheirFullNames(String image, String name) {
    assertThat(ContainerImage.parse(image).name()).isEqualTo(name);
  }
}
