/// The file format of backups, which wraps a snapshot of the store so that damage, truncation and
/// reordering are detected, and encrypts it if there is a key.
///
/// A backup has a header, frames, and a SHA-256 of both. All numbers are big-endian.
///
/// The header: `BNCLBKUP`, the format version (u16), the length of the rest of the header (u16),
/// the time in milliseconds (i64), a revision (i64), the type of seal (u8: 0 checksum, 1
/// AES-256-GCM), the store's name and the server's version (each a u16 length and UTF-8), if
/// encrypted a salt (32 bytes) and a check value for the key (16 bytes), optionally the ID of the
/// cluster (a u16 length and UTF-8), and a CRC-32C of all before it (u32).
///
/// A frame: its kind (u8: 0 data, 1 end), the length of what follows (u32), and the sealed content.
/// If not encrypted, a CRC-32C follows the content. The end frame contains the snapshot's revision
/// (i64) and the length of the data (i64). Seals cover, besides the content, the SHA-256 of the
/// header, the frame's number from 0 (i64) and its kind.
///
/// In format 1, the data is the snapshot. Format 2 is always encrypted, and its data begins with a
/// length (u32) and the JSON of [io.binnacle.cluster.backup.RecoveryFiles]: `files` has the
/// contents in base64 by name, and `server` the recorded settings.
@NullMarked
package io.binnacle.cluster.backup;

import org.jspecify.annotations.NullMarked;
