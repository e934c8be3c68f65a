package io.binnacle.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.List;

/**
 * Recognizes a user private group: one that has the name of a user and no other member. Systems
 * that create such groups use the umask 002, so all of the user's files are group-writable.
 */
final class UserPrivateGroup {
  private static final int NAME = 0;
  private static final int GROUP_ID = 2;
  private static final int GROUP_MEMBERS = 3;
  private static final int USER_GROUP_ID = 3;

  private UserPrivateGroup() {}

  /** Groups of a directory service do not count, since their members cannot be listed here. */
  static boolean isOfCurrentUser(int gid) {
    try {
      return isOf(
          System.getProperty("user.name", ""),
          gid,
          Files.readAllLines(Paths.get("/etc/passwd"), StandardCharsets.ISO_8859_1),
          Files.readAllLines(Paths.get("/etc/group"), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns whether a group is the private group of a user.
   *
   * @param users the lines of {@code /etc/passwd}
   * @param groups the lines of {@code /etc/group}
   */
  static boolean isOf(String user, int gid, List<String> users, List<String> groups) {
    // Container platforms run arbitrary users in group 0 without listing them.
    if (gid == 0) {
      return false;
    }
    String id = Integer.toUnsignedString(gid);
    boolean isPrimary = false;
    for (String line : users) {
      String[] fields = line.split(":", -1);
      if (fields.length > USER_GROUP_ID && fields[USER_GROUP_ID].equals(id)) {
        if (!fields[NAME].equals(user)) {
          return false;
        }
        isPrimary = true;
      }
    }
    boolean isListed = false;
    for (String line : groups) {
      String[] fields = line.split(":", -1);
      if (fields.length > GROUP_MEMBERS && fields[GROUP_ID].equals(id)) {
        String members = fields[GROUP_MEMBERS];
        if (!fields[NAME].equals(user) || !(members.isEmpty() || members.equals(user))) {
          return false;
        }
        isListed = true;
      }
    }
    return isPrimary && isListed;
  }
}
