package io.binnacle.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a page that a test generates in step with its copy in the checkout. */
public final class GeneratedPage {
  private GeneratedPage() {}

  /**
   * Fails if the page is missing or stale. The expected page is then written below {@code target/},
   * so that a test never changes the checkout, and the message has the command that installs it.
   *
   * @param pathInCheckout the page, relative to the top directory
   */
  public static void assertCurrent(String pathInCheckout, String expected) throws IOException {
    Path page = Checkout.resolve(pathInCheckout);
    if (Files.exists(page) && Files.readString(page).equals(expected)) {
      return;
    }
    Path current = Checkout.resolve("target/generated-pages").resolve(pathInCheckout);
    Files.createDirectories(current.getParent());
    Files.writeString(current, expected);
    throw new AssertionError(
        pathInCheckout + " is out of date. To update it, run: cp " + current + " " + page);
  }
}
