// Package pieces encodes a protocol buffer without a copy of its long values.
package pieces
