// Package items reads the items of a running store, for a backup.
package items
