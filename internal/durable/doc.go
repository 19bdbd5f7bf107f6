// Package durable writes files that must survive a crash. It replaces a file so that a crash leaves the old
// content or the new, and never a part of it. Its checksums show whether a file is as it was written, and its
// locks keep a file to one process.
package durable
