package io.binnacle.apimachinery.storage;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/// Measures the files below a directory, while others come and go there.
public final class DirectorySize extends SimpleFileVisitor<Path> {
  private long bytes;
  private long largestFileBytes;

  private DirectorySize() {}

  /// Returns the bytes of all files.
  public static long of(Path directory) throws IOException {
    return walk(directory).bytes;
  }

  /// Returns the bytes of the largest file, or 0 without files.
  public static long ofLargestFile(Path directory) throws IOException {
    return walk(directory).largestFileBytes;
  }

  private static DirectorySize walk(Path directory) throws IOException {
    DirectorySize size = new DirectorySize();
    Files.walkFileTree(directory, size);
    return size;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    bytes += attributes.size();
    largestFileBytes = Math.max(largestFileBytes, attributes.size());
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
    return unlessGone(failure);
  }

  @Override
  public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure)
      throws IOException {
    return failure == null ? FileVisitResult.CONTINUE : unlessGone(failure);
  }

  private static FileVisitResult unlessGone(IOException failure) throws IOException {
    if (failure instanceof NoSuchFileException) {
      return FileVisitResult.CONTINUE;
    }
    throw failure;
  }
}
