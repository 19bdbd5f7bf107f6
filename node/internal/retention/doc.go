// Package retention decides which part of its history a process drops.
//
// The history fills the disk, but readers, backups and processes that lag still need parts of it. So a
// process keeps the newest bytes, all that a backup in progress needs, and up to a limit what another process
// lacks. It warns before that limit leaves the other process behind.
package retention
