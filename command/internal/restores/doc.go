// Package restores has only tests. They hold each kind of program to one rule: a backup restores all
// acknowledged data, or is refused with a reason. The file table_test.go has the table of programs and
// ways to a backup. The file manual_long_test.go takes backups by the steps of docs/recovery.md.
//
//	go test -tags long ./command/internal/restores -v
package restores
